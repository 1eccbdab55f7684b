import type { NewId } from '../core/edits/edit.ts';
import type { TargetOs } from '../core/model/design.ts';
import type { ElementBase } from '../core/model/element.ts';
import type { DesignOrigin } from '../core/model/imported.ts';
import { FORMAT_NAMES, type Format } from '../import/config/formats.ts';
import type { ConfigDocument } from '../import/config/readConfig.ts';
import type { Remark } from '../formats/config/source.ts';
import { Cluster } from '../kinds/cluster/index.ts';
import { Filesystem } from '../kinds/common/index.ts';
import { Resource, Volume } from '../kinds/drbd/index.ts';
import { GlusterVolume } from '../kinds/gluster/index.ts';
import { nameClusterNodes } from '../kinds/cluster/import/config/clusterFiles.ts';
import { importClusters } from '../kinds/cluster/import/config/importClusters.ts';
import { importReactor } from '../kinds/cluster/import/config/importReactor.ts';
import { createContext } from '../kinds/common/import/config/context.ts';
import { importDrbd } from '../kinds/drbd/import/config/importDrbd.ts';
import { makeNamesUnique } from '../import/config/makeNamesUnique.ts';
import { importDisks } from '../kinds/common/import/config/importDisks.ts';
import { importFstab } from '../kinds/common/import/config/importFstab.ts';
import { createRemoteStorage } from '../kinds/common/import/config/remoteStorage.ts';
import { importGluster } from '../kinds/gluster/import/config/importGluster.ts';
import { createNasImport } from '../kinds/nas/import/config/importNas.ts';
import { importSan } from '../kinds/san/import/config/importSan.ts';

/** The parts of a design that configuration files describe. */
export interface MergedConfig {
  readonly title: string;
  readonly targetOs: TargetOs;
  readonly imported: DesignOrigin;
  readonly elements: readonly ElementBase[];
  readonly remarks: readonly Remark[];
}

/**
 * Merges parsed files into elements: first the hosts, then the storage, then what uses it.
 *
 * @throws ConfigError
 */
export function mergeConfig(
  parsed: readonly ConfigDocument[],
  newId: NewId,
  targetOs: TargetOs | undefined,
): MergedConfig {
  const context = createContext(parsed, newId, targetOs);
  const { draft, documents, hosts } = context;
  nameClusterNodes(context);
  const san = importSan(context);
  const drbd = importDrbd(context);
  const gluster = importGluster(context);
  const nas = createNasImport(context);
  const remote = createRemoteStorage(san, nas, gluster);
  importClusters(context, drbd, remote);
  importReactor(context, drbd, remote);
  nas.importFiles();
  importFstab({
    ...context,
    remote,
    drbd,
    isTaken: (document, entry) => gluster.brickMounts.has(entry) || nas.isFiler(document),
  });
  importDisks(context, (document) => nas.isFiler(document));
  context.networks.finish();
  const used = new Set(draft.all(Filesystem).map(({ backingId }) => backingId));
  for (const volume of draft.all(Volume))
    if (!used.has(volume.id) && volume.volumeGroup === undefined) draft.markUnknown(volume, 'volumeGroup');
  const [undecided] =
    draft.all(Cluster).length === 0 ? documents('drbd').flatMap(({ content }) => content.resources) : [];
  if (undecided)
    draft.report(
      undecided.at,
      'No cluster configuration was given, so DRBD was imported as switched manually. If a cluster runs it, add its files.',
    );
  makeNamesUnique(draft);
  for (const document of documents('fstab', 'lsblk')) {
    if (nas.isFiler(document))
      draft.report(document.at, 'This host was imported as a filer, which has no disks or mounts in a design.');
  }
  const sources = documents(...(Object.keys(FORMAT_NAMES) as Format[])).flatMap((document) => {
    const host = hosts.findOf(document)?.hostName ?? document.host;
    return host ? [document.format, `${document.format}@${host.slice(0, 300)}`] : [document.format];
  });
  const [main] = [...draft.all(Cluster), ...draft.all(Resource), ...draft.all(GlusterVolume)];
  return {
    ...draft.finish(),
    title: main && main.name !== 'Cluster' ? main.name : 'Imported configuration',
    targetOs: context.targetOs,
    imported: { sources: [...new Set(sources)], ...(!context.isTargetOsKnown && { targetOsUnknown: true }) },
  };
}
