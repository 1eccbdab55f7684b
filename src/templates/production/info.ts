import type { TemplateInfo } from '../template.ts';

/** A production example as the gallery lists it. */
export interface ExampleInfo extends TemplateInfo {
  readonly servers: number;
}

/** The titles and summaries of the production examples, in order. The page lists them without loading their code. */
export const exampleInfo = {
  quorumThreeNodes: {
    id: 'drbd-tie-breaker',
    title: 'Three nodes with a tie-breaker',
    summary:
      'Two replicas and a diskless third node in three racks. DRBD and Pacemaker both retain quorum with two of three votes.',
    servers: 3,
  },
  twoSites: {
    id: 'drbd-two-sites',
    title: 'Two sites and a quorum device',
    summary:
      'One replica at each of two sites. If they lose contact, a quorum device at a third site without data decides which one continues.',
    servers: 3,
  },
  recoverySite: {
    id: 'drbd-recovery-site',
    title: 'DRBD pair with a recovery site',
    summary:
      'A clustered database with an asynchronous third copy behind a routed link. If the site is lost, an operator takes over there.',
    servers: 3,
  },
  glusterArbiters: {
    id: 'gluster-arbiters',
    title: 'Distributed GlusterFS, 2 × (2 + 1)',
    summary:
      'Three nodes in three racks store two copies of each file and three of its metadata. Web servers share the attachments.',
    servers: 5,
  },
  haNfs: {
    id: 'ha-nfs',
    title: 'HA-NFS on DRBD',
    summary:
      'An active/passive pair exports a replicated volume over NFS. Failover is transparent to the three web servers that mount it.',
    servers: 5,
  },
  sanFabrics: {
    id: 'san-fabrics',
    title: 'Fibre Channel SAN, two fabrics',
    summary: 'Three servers access mail and database LUNs over four paths each. SBD on a small LUN provides fencing.',
    servers: 3,
  },
  groupware: {
    id: 'groupware',
    title: 'Kolab on all of them',
    summary:
      'Mail and database on cross-linked DRBD, attachments on three GlusterFS nodes, and the archive on a NAS filer.',
    servers: 5,
  },
  postgresql: {
    id: 'postgresql-drbd',
    title: 'PostgreSQL on DRBD',
    summary: 'An active/passive pair with synchronous replication. Clients connect to a virtual IP address.',
    servers: 2,
  },
  sanGuests: {
    id: 'san-guests',
    title: 'Virtual machines on a SAN',
    summary: 'Three KVM hosts share a volume group on a LUN. Each guest has a raw logical volume and can migrate live.',
    servers: 3,
  },
  iscsi: {
    id: 'drbd-iscsi',
    title: 'iSCSI target on DRBD',
    summary: 'An active/passive pair exports a replicated volume as a LUN. Initiators log in at a virtual IP address.',
    servers: 2,
  },
  kolabTiers: {
    id: 'kolab-tiers',
    title: 'Kolab on several tiers',
    summary:
      'Users reach webmail and mail exchangers in a DMZ. These depend on a pair of LDAP replicas and on a mail store on DRBD.',
    servers: 8,
  },
  webApplication: {
    id: 'web-application',
    title: 'Web application with a backup site',
    summary:
      'Two load balancers and three web servers that share a NAS export, with PostgreSQL on DRBD and backups at a second site.',
    servers: 7,
  },
} as const satisfies Record<string, ExampleInfo>;

export const productionExampleList: readonly ExampleInfo[] = Object.values(exampleInfo);
