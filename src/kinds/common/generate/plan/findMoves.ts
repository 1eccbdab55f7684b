import type { ElementBase, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { volumeOf } from '../../model/storage/volumeOf.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** Mounts, an export or the raw volume of a service that come to serve other storage. */
export interface Move {
  /** As the current design has them. */
  readonly holders: readonly [ElementBase, ...ElementBase[]];
  readonly fromId: ElementId;
  readonly toId: ElementId;
}

export function findMoves(context: ChangeContext): readonly Move[] {
  const { before, after } = context;
  const exports = before.index.elements.filter(
    ({ id, type }) => type === 'export' && after.index.get(id) && isOtherVolume(id, id, context),
  );
  const ofMounts = before.index.all(Mount).flatMap((holder) => {
    const [fromId, toId] = [holder.sourceId, successorOf(holder, context)?.sourceId];
    const isClient = fromId === toId && exports.some(({ id }) => id === fromId);
    return fromId && toId && !isClient && isOtherVolume(fromId, toId, context) ? { holder, fromId, toId } : [];
  });
  const ofExports = exports.flatMap((holder) => {
    const { id } = holder;
    const isCarried = ofMounts.some(
      ({ fromId, toId }) => before.paths.restsOn(id).includes(fromId) && after.paths.restsOn(id).includes(toId),
    );
    return isCarried ? [] : { holder, fromId: id, toId: id };
  });
  const ofServices = configuredServices(before.index).flatMap((holder) => {
    const [old, now] = [rawStorageOf(holder), rawStorageOf(after.index.find(Service, holder.id) ?? holder)];
    const added = now.filter((id) => !old.includes(id));
    return old
      .filter((id) => !now.includes(id))
      .flatMap((fromId, at) => added.slice(at, at + 1).map((toId) => ({ holder, fromId, toId })));
  });
  const alike = groupBy([...ofMounts, ...ofExports, ...ofServices], ({ fromId, toId }) => `${fromId} ${toId}`);
  return [...alike.values()].map(([{ holder, fromId, toId }, ...others]) => ({
    holders: [holder, ...others.map((one) => one.holder)],
    fromId,
    toId,
  }));
}

/** The same mount in the target, or the one that takes its place. */
export function successorOf(mount: Mount, { after }: ChangeContext): Mount | undefined {
  return (
    after.index.find(Mount, mount.id) ??
    after.index
      .all(Mount)
      .find(
        (one) =>
          one.path === mount.path && candidateServersOf(one).some((id) => candidateServersOf(mount).includes(id)),
      )
  );
}

export function isOtherVolume(
  fromId: ElementId | undefined,
  toId: ElementId | undefined,
  { before, after }: ChangeContext,
): boolean {
  return volumeOf(fromId, before.paths).join() !== volumeOf(toId, after.paths).join();
}
