import { isA } from '#core/model/element.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import { GlusterVolume } from '../../index.ts';
import { checkBootOrder } from './checkBootOrder.ts';
import { checkStatus } from './checkStatus.ts';
import { glusterComparisons } from './comparisons.ts';
import { importGluster } from './importGluster.ts';

/** The mount options that the volume determines. */
const IMPLIED_OPTION = /^(?:_netdev$|backup-volfile-servers=|backupvolfile-server=)/;

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => ({
    storage: () => {
      const { mount, brickMounts } = importGluster(context);
      context.storage.providers.push({
        findRemote: (fsType, request, clients) =>
          /^(?:fuse\.)?glusterfs$/.test(fsType) ? mount(request, clients) : undefined,
        mountOptions: (source, options) =>
          isA(GlusterVolume, source) ? options.filter((one) => !IMPLIED_OPTION.test(one)) : undefined,
        isTaken: (_, entry) => entry !== undefined && brickMounts.has(entry),
      });
    },
    finish: () => {
      checkBootOrder(context);
      checkStatus(context);
    },
  }),
  comparisons: { storage: glusterComparisons },
  mainType: GlusterVolume,
  uniqueFields: [[GlusterVolume, 'volumeName']],
};
