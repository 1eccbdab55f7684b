import { isA } from '#core/model/element.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import { logicalVolumeAt } from '#kinds/common/import/config/devices.ts';
import type { FstabMount } from '#kinds/common/import/config/storageProviders.ts';
import { Lun } from '../../index.ts';
import { sanComparisons } from './comparisons.ts';
import { importSan } from './importSan.ts';
import { createPathDevices } from './pathDevices.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => {
    const paths = createPathDevices(context);
    return {
      storage: () =>
        void context.storage.providers.push({
          ...importSan(context, paths),
          mounted: (fact) => checkNetdev(context, fact),
        }),
      finish: () => {
        paths.checkPaths();
        paths.checkUsers();
      },
    };
  },
  comparisons: { storage: sanComparisons },
};

function checkNetdev(context: ImportContext, fact: FstabMount): void {
  const { source, options, at } = fact.entry;
  if (options.includes('_netdev') || options.includes('noauto') || !mayBeIscsi(context, fact)) return;
  context.draft.mistake(
    fact.mount,
    'san/mount-without-netdev',
    at,
    `${fact.server.name} has an iSCSI initiator and mounts ${source} without _netdev. If that is an iSCSI device, the boot waits for it before the network is up.`,
  );
}

/** True for a device-mapper device on a host with an initiator, unless it is in the root volume group or lsblk lists it as local. */
function mayBeIscsi({ documents, devices }: ImportContext, { document, entry, server, storage }: FstabMount): boolean {
  if (!documents('initiator').some(({ machine }) => machine === document.machine)) return false;
  const { source } = entry;
  const root = logicalVolumeAt(document.content.find(({ target }) => target === '/')?.source ?? '');
  const isUnlisted = devices.listedOn(server).length === 0;
  return (
    isA(Lun, storage) ||
    (isUnlisted && source.startsWith('/dev/mapper/') && logicalVolumeAt(source)?.group !== root?.group)
  );
}
