import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import { Cluster } from '../../index.ts';
import { checkOwnHost } from './checkOwnHost.ts';
import { checkStatus } from './checkStatus.ts';
import { nameClusterNodes } from './clusterFiles.ts';
import { clusterComparisons } from './comparisons.ts';
import { importClusters } from './importClusters.ts';
import { reportUnusedSbd } from './importFencing.ts';
import { importReactor } from './importReactor.ts';
import { linkConfigurations } from './keepConfiguration.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => ({
    hosts: () => nameClusterNodes(context),
    managers: () => {
      importClusters(context);
      importReactor(context);
      reportUnusedSbd(context);
      context.managers.push(...context.draft.all(Cluster));
    },
    finish: () => {
      checkOwnHost(context);
      checkStatus(context);
    },
  }),
  complete: linkConfigurations,
  comparisons: { managers: clusterComparisons },
  mainType: Cluster,
  uniqueFields: [[Cluster, 'clusterName']],
};
