export const PACEMAKER_CONFIGURATION = ['cib', 'crmsh', 'pcs', 'pcs-commands', 'crm-commands'] as const;
/** The Pacemaker configuration formats, plus the formats that give only a cluster's nodes and status. */
export const PACEMAKER_FORMATS = [...PACEMAKER_CONFIGURATION, 'crm-mon', 'crm-mon-xml'] as const;
