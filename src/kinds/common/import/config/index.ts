import type { ConfigImporter } from '../../../contract/configImporter.ts';
import type { ImportContext } from './context.ts';
import { hostComparisons } from './hostComparisons.ts';
import { importDisks } from './importDisks.ts';
import { importFstab } from './importFstab.ts';
import { filesystemComparison, workloadComparisons } from './workloadComparisons.ts';

export { createContext, type ImportContext } from './context.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => ({
    mounts: () => {
      importFstab(context);
      importDisks(context);
    },
    finish: () => context.networks.finish(),
  }),
  comparisons: { hosts: hostComparisons, managers: [filesystemComparison], mounts: workloadComparisons },
};
