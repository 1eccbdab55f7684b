/** Software other than the cluster manager that fails over a service or a virtual IP address. */
export interface OtherSoftware {
  readonly name: string;
  /** Its entry in a list, if that differs from its name in a sentence. */
  readonly label?: string;
  /** The assumed time from a failure until it acts. */
  readonly takeoverSeconds: number;
  /** True if it can move an address by changing routes, so that the address need not be in the subnet of its servers. */
  readonly changesRoutes?: true;
  /** True if a server takes over as soon as it hears nothing from the active one, which may still run (RFC 5798, 6.4.2). */
  readonly lacksFencing?: true;
  /** True if clients follow only through a virtual IP address. A hypervisor moves the addresses of a guest with it. */
  readonly needsAddress?: true;
}

export const OTHER_SOFTWARE_IDS = ['ovirt', 'vsphere', 'proxmox', 'keepalived', 'cloud', 'other'] as const;

export const OTHER_SOFTWARE: Readonly<Record<(typeof OTHER_SOFTWARE_IDS)[number], OtherSoftware>> = {
  ovirt: { name: 'oVirt', takeoverSeconds: 120 },
  vsphere: { name: 'vSphere', takeoverSeconds: 120 },
  proxmox: { name: 'Proxmox VE', takeoverSeconds: 120 },
  keepalived: { name: 'keepalived', takeoverSeconds: 5, lacksFencing: true, needsAddress: true },
  cloud: { name: 'the cloud platform', label: 'Cloud platform', takeoverSeconds: 60, changesRoutes: true },
  other: { name: 'other software', label: 'Other software', takeoverSeconds: 60, changesRoutes: true },
};
