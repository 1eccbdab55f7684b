import { completeDraft, importClusters } from './cluster/import/index.ts';
import { cluster } from './cluster/index.ts';
import { importMachines, importMountsAndServices } from './common/import/index.ts';
import { common } from './common/index.ts';
import type { KindImporter } from './contract/kindImporter.ts';
import { importDot as importDrbd, importReplication } from './drbd/import/index.ts';
import { drbd } from './drbd/index.ts';
import { importDot as importGluster, importPools } from './gluster/import/index.ts';
import { gluster } from './gluster/index.ts';
import { connectNfsHosts, importExports } from './nas/import/index.ts';
import { nas } from './nas/index.ts';
import { importArrays } from './san/import/index.ts';
import { san } from './san/index.ts';

export { createNetworkPlanner } from './common/import/index.ts';

/** The kinds that take part in the DOT import. Each can build on the storage of those before it. */
export const importers: readonly KindImporter[] = [
  { title: common.title, importProviders: importMachines, importUsers: importMountsAndServices },
  { title: cluster.title, completeDraft, importUsers: importClusters },
  { title: san.title, importProviders: importArrays },
  { title: drbd.title, importDot: importDrbd, importProviders: importReplication },
  { title: gluster.title, importDot: importGluster, importProviders: importPools },
  { title: nas.title, importProviders: importExports, importUsers: connectNfsHosts },
];
