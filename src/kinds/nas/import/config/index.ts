import { leaveOut } from '#formats/config/source.ts';
import { isA } from '#core/model/element.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import { Export } from '../../index.ts';
import { nasComparisons } from './comparisons.ts';
import { createNasImport } from './importNas.ts';
import { importNfsServer } from './importNfsServer.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => {
    const { draft, documents, storage } = context;
    const nas = createNasImport(context);
    storage.providers.push({
      findRemote: (fsType, request, clients) => (/^nfs4?$/.test(fsType) ? nas.mount(request, clients) : undefined),
      mountOptions: (source, options) => (isA(Export, source) ? nfsOptions(options, source) : undefined),
      isTaken: (document) => nas.isFiler(document),
      importExports: (primitives, mounts, address) => importNfsServer({ ...context, nas }, primitives, mounts, address),
    });
    return {
      exports: () => nas.importFiles(),
      finish: () => {
        for (const document of documents('fstab', 'lsblk')) {
          if (nas.isFiler(document))
            leaveOut(
              draft.report,
              document,
              'This host was imported as a filer, which has no disks or mounts in a design.',
            );
        }
      },
    };
  },
  comparisons: { storage: nasComparisons },
};

/** Removes the mount options that the export implies. A design adds `noatime` and `nosuid` unless the mount overrides them. */
function nfsOptions(options: readonly string[], { recovery, version, security, transport }: Export): readonly string[] {
  const implied = [
    '_netdev',
    'noatime',
    'nosuid',
    recovery,
    `nfsvers=${version}`,
    `vers=${version}`,
    `sec=${security}`,
    `proto=${transport}`,
    transport,
  ];
  return [
    ...options.filter((option) => !implied.includes(option)),
    ...(options.some((option) => /^(?:no)?atime$/.test(option)) ? [] : ['atime']),
    ...(options.some((option) => /^(?:no)?suid$/.test(option)) ? [] : ['suid']),
  ];
}
