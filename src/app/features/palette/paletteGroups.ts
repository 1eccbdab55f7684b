import type { PaletteItem } from '#core/edits/verdict.ts';

export interface PaletteGroup {
  readonly title: string;
  /** The name under which the browser remembers that the group was opened. A group without one is always open. */
  readonly fold?: string;
  readonly items: readonly PaletteItem[];
}

/** What most designs are made of. */
const FIRST: Readonly<Record<string, readonly string[]>> = {
  Servers: ['server', 'cluster', 'disk-data', 'disk-os', 'mount', 'service-database'],
  Storage: ['drbd-resource', 'gluster-volume', 'san-array', 'filer', 'nfs-server', 'service-iscsi'],
};

const FOLD_TITLES = {
  storage: 'Storage parts',
  services: 'More services',
  network: 'Network, fencing, sites',
  boxes: 'Boxes and frames',
} as const;

const FOLD_OF: Readonly<Record<PaletteItem['section'], keyof typeof FOLD_TITLES>> = {
  'Servers and disks': 'storage',
  Replication: 'storage',
  'Shared storage': 'storage',
  Services: 'services',
  'Network and power': 'network',
  'Failure domains': 'network',
  'Boxes and frames': 'boxes',
};

export const FOLDS: readonly string[] = Object.keys(FOLD_TITLES);

/** The groups of the palette. Each item is in one. */
export function paletteGroups(items: readonly PaletteItem[]): readonly PaletteGroup[] {
  const first = Object.values(FIRST).flat();
  return [
    ...Object.entries(FIRST).map(([title, ids]) => ({
      title,
      items: ids.flatMap((id) => items.filter((item) => item.id === id)),
    })),
    ...Object.entries(FOLD_TITLES).map(([fold, title]) => ({
      title,
      fold,
      items: items.filter(({ id, section }) => FOLD_OF[section] === fold && !first.includes(id)),
    })),
  ];
}
