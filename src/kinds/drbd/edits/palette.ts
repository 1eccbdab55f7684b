import type { PaletteItem } from '#core/edits/verdict.ts';

export const palette: readonly PaletteItem[] = [
  {
    id: 'drbd-resource',
    label: 'DRBD resource',
    icon: 'drbd-resource',
    section: 'Replication',
    hint: 'Replicates a data disk from a primary server to a secondary. Drop it onto a data disk, or drag one data disk to another.',
  },
];
