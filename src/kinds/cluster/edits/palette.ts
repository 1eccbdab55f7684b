import type { PaletteItem } from '#core/edits/verdict.ts';

/** The palette items for clusters, fencing and quorum. */
export const palette: readonly PaletteItem[] = [
  {
    id: 'cluster',
    label: 'Cluster',
    icon: 'cluster',
    section: 'Servers and disks',
    hint: 'A group of servers that monitor each other and fail over services (Pacemaker and Corosync). Drop it onto a server, then drag the others into it.',
    words: 'promoted unpromoted active/passive active/active',
  },
  {
    id: 'fence-device',
    label: 'Fence device',
    icon: 'fence-device',
    section: 'Network and power',
    hint: 'Powers off an unresponsive node before its resources fail over. Drop it onto a cluster or a node.',
  },
  {
    id: 'quorum-device',
    label: 'Quorum device',
    icon: 'quorum-device',
    section: 'Network and power',
    hint: 'Provides a third vote from outside the cluster. Drop it onto a cluster, or onto the site where it should be located.',
  },
  {
    id: 'floating-address',
    label: 'Virtual IP address',
    icon: 'floating-address',
    section: 'Network and power',
    hint: 'An IP address that fails over with a mount or a service. Drop it onto a mount, a service or a cluster.',
  },
];
