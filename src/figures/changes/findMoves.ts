import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isAssumed } from '#core/model/unknownFields.ts';
import { formatNames, formatTypedName, joinFirstNames } from '#core/rules/formatNames.ts';
import type { StorageLayers } from '#core/storage/offer.ts';
import { candidateServersOf, Disk, Filesystem, Mount } from '#kinds/common/index.ts';
import type { Change, ChangeSide, ComparedDesigns } from './comparedDesigns.ts';

/** A sentence of a summary, and the changes that it accounts for. */
export interface Statement {
  readonly text: string;
  readonly covers: (change: Change) => boolean;
}

/** A path that a server mounts. */
interface Place {
  readonly mount: Mount;
  readonly server: ElementBase;
  /** The storage under it that has a technology, from the top. */
  readonly stack: readonly ElementBase[];
}

/** Finds the paths that a server mounts in both designs, but from other storage: "/data moves from DRBD to a SAN." */
export function findMoves({ before, after, changes }: ComparedDesigns, layers: StorageLayers): Statement[] {
  const technologyOf = ({ type }: ElementBase): string | undefined => layers[type]?.technology;
  const placesIn = ({ analysis: { index, paths } }: ChangeSide): Place[] => {
    const below = (id: ElementId | undefined): ElementBase[] => {
      const element = index.get(id);
      return element ? [element, ...below(paths.restsOn(id)[0])] : [];
    };
    return index.all(Mount).flatMap((mount) => {
      const stack = below(mount.sourceId).filter(technologyOf);
      return candidateServersOf(mount)
        .flatMap((id) => index.get(id) ?? [])
        .map((server) => ({ mount, server, stack }));
    });
  };
  const isPartial = before.isConfig || after.isConfig;
  const isAbout = ({ element, field = 'sourceId' }: Change, mounts: readonly Mount[]): boolean =>
    field === 'sourceId' && isA(Mount, element) && mounts.includes(element);
  // To configuration files, any device that they do not explain is a disk.
  const isGuess = ({ isConfig, analysis }: ChangeSide, top: ElementBase): boolean =>
    isConfig && (isA(Disk, top) || isAssumed(top, analysis.design));
  const describe = (old: Place, now: Place): string | undefined => {
    const [from, to] = [old.stack[0], now.stack[0]];
    if (!from || !to || isGuess(before, from) || isGuess(after, to)) return undefined;
    if (isPartial && !changes.some((change) => isAbout(change, [old.mount, now.mount]))) return undefined;
    const [olds = [], nows = []] = [old, now].map(({ stack }) =>
      stack.slice(0, isPartial ? 1 : undefined).map(technologyOf),
    );
    if (olds.join() !== nows.join()) {
      const depth =
        1 +
        Math.max(
          olds.findIndex((one, at) => one !== nows[at]),
          nows.findIndex((one, at) => one !== olds[at]),
        );
      return `from ${olds.slice(0, depth).join(' on ')} to ${nows.slice(0, depth).join(' on ')}`;
    }
    const names = [formatTypedName(from, before.analysis.index), formatTypedName(to, after.analysis.index)];
    return before.partners.get(from.id) === to.id || names[0] === names[1]
      ? undefined
      : `from ${names[0]} to ${names[1]}`;
  };
  const earlier = new Map(
    placesIn(before).map((old) => [`${before.partners.get(old.server.id)} ${old.mount.path}`, old]),
  );
  const pairs = placesIn(after).flatMap((now) => {
    const old = earlier.get(`${now.server.id} ${now.mount.path}`);
    return old ? { old, now, way: describe(old, now) } : [];
  });
  const moves = [...groupBy(pairs, ({ now }) => now.mount.path)].flatMap(([path, all]) =>
    [...groupBy(all, ({ way }) => way)].map(([way, own]) => ({
      way,
      subject: own.length === all.length ? path : `${path} on ${formatNames(own.map(({ now }) => now.server))}`,
      mounts: own.flatMap(({ old, now }) => [old.mount, now.mount]),
    })),
  );
  return [...groupBy(moves, ({ way }) => way)].flatMap(([way, own]): Statement[] => {
    if (way === undefined) return [];
    const mounts = own.flatMap((move) => move.mounts);
    const isSource = ({ side, element, change }: Change): boolean =>
      change !== 'changed' &&
      isA(Filesystem, element) &&
      side.analysis.index.by(Mount, 'sourceId', element.id).some((one) => mounts.includes(one));
    return [
      {
        text: `${joinFirstNames(own.map(({ subject }) => subject))} ${own.length === 1 ? 'moves' : 'move'} ${way}.`,
        covers: (change) => isAbout(change, mounts) || isSource(change),
      },
    ];
  });
}
