import { completeDraft } from './cluster/import/index.ts';
import { cluster } from './cluster/index.ts';
import type { KindImporter } from './contract/kindImporter.ts';
import { importDot as importDrbd } from './drbd/import/index.ts';
import { drbd } from './drbd/index.ts';
import { importDot as importGluster } from './gluster/import/index.ts';
import { gluster } from './gluster/index.ts';

/** The kinds that take part in the DOT import, in the order of the kinds. */
export const importers: readonly KindImporter[] = [
  { title: cluster.title, completeDraft },
  { title: drbd.title, importDot: importDrbd },
  { title: gluster.title, importDot: importGluster },
];
