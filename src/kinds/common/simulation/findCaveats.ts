import { groupBy } from '#core/model/groupBy.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import type { Caveat } from '#core/simulation/caveat.ts';
import type { PathContext } from '#core/storage/offer.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isFloating } from '../model/storage/dataMount.ts';
import { Mount, Service } from '../model/elements/index.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { staleLocksOf } from '../model/services/staleLocks.ts';
import { isExternal } from './externalStorage.ts';

/** The caveats about imported mounts and services. */
export function findCaveats(context: ViewContext): readonly Caveat[] {
  return [...externalStorage(context), ...staleLocks(context)];
}

/** A caveat for each mount point whose source is not in the design. */
function externalStorage({ index }: ViewContext): readonly Caveat[] {
  const mounts = index.all(Mount).filter(isExternal);
  return [...groupBy(mounts, ({ path }) => path).values()].map((alike) => {
    const [{ path, imported }] = alike;
    return {
      message: `The storage of ${path} is not modeled. It is assumed to work, and its failures are not simulated.`,
      elementIds: alike.map(({ id }) => id),
      ...(imported && { origin: { file: imported.file, line: imported.line } }),
    };
  });
}

/** Warns of imported services that may not get past the locks of a dead host. */
function staleLocks({ index, paths }: ViewContext): readonly Caveat[] {
  const doubts = index.all(Service).flatMap((service) => {
    const doubt = service.imported && doubtAbout(service, paths);
    return doubt ? { service, doubt } : [];
  });
  return [...groupBy(doubts, ({ doubt }) => doubt)].map(([doubt, same]) => {
    const services = same.map(({ service }) => service);
    return {
      message: `The locks of a dead host can prevent the start of ${formatNames(services)}. ${doubt} See "Upgrading" in the manual.`,
      elementIds: services.map(({ id }) => id),
    };
  });
}

/** What the files leave open. They are sufficient only for an agent with a failure-timeout. */
function doubtAbout(service: Service, paths: PathContext): string | undefined {
  const locks = staleLocksOf(service, paths);
  if (locks) {
    if (!locks.wait && locks.ownRetrySeconds !== undefined) return undefined;
    return `The results assume that the start ${locks.wait ? 'waits for them' : 'is repeated'}, which the imported files do not show.`;
  }
  if (service.dataPath !== '' || !isFloating(service) || presetOf(service).lockedFiles.length === 0) return undefined;
  const share = paths.index
    .by(Mount, 'serverId', service.serverId)
    .find(({ sourceId, serverId }) => paths.systemPath(sourceId, serverId)?.share);
  return share && `The results assume that the data is not on ${share.path}, which the imported files do not show.`;
}
