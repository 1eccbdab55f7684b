import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { lastOptionValue } from '#formats/pacemaker/cib.ts';
import { primitivesOf } from '#formats/pacemaker/relations.ts';
import { candidateServersOf, dataMountOf, Mount, Service, volumeOf } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import type { RunningCluster } from '#kinds/contract/runningState.ts';
import { activeIn } from './clusterServices.ts';
import { itemsOf } from './hostItems.ts';
import type { SystemState } from './systemState.ts';

export interface Running {
  readonly hosts: SystemState;
  readonly clusters: ReadonlyMap<ElementId, RunningCluster>;
}

/** Follows the data of the services, mounts and exports whose volume changes. Its functions return what is wrong, as sentences. */
export interface DataReplay {
  after(step: ChangeStep, now: Running): readonly string[];
  finish(): readonly string[];
}

export function replayData({ before, after }: ChangeContext, start: Running): DataReplay {
  const moved = before.index.elements.flatMap((user) => {
    const [from, to] = [volumesOf(user.id, before), volumesOf(user.id, after)];
    const isMoved = from.some((id) => !to.includes(id)) && to.some((id) => !from.includes(id));
    // The resources that lead the user to its data.
    const ownerIds = [
      user.id,
      ...[before, after]
        .flatMap(({ index }) => [...from, ...to].flatMap((id) => index.by(Mount, 'sourceId', id)))
        .map(({ id }) => id),
    ];
    return isMoved ? { user, from, to, ownerIds } : [];
  });
  const pending = new Set(moved);
  return {
    after: ({ copies }, now) =>
      moved.flatMap((one) => {
        const { user, from, to, ownerIds } = one;
        const isCopy =
          copies !== undefined &&
          from.includes(copies.fromId) &&
          to.includes(copies.toId) &&
          (copies.userId ?? user.id) === user.id;
        if (isCopy) pending.delete(one);
        // A mount writes nothing by itself, but the handles of a client that keeps its export become stale.
        const isClient = before.index.get(from[0])?.type === 'export' && from[0] === to[0];
        if ((isA(Mount, user) && !isClient) || !isRunning(user, now)) return [];
        if (isCopy) return `${user.name} would be in use during the copy of its data.`;
        const isSwitched = devicesOf(ownerIds, now) !== devicesOf(ownerIds, start);
        return isSwitched && pending.has(one) ? `${user.name} would use other storage before its data is copied.` : [];
      }),
    finish: () => [...pending].map(({ user }) => `${user.name} would use other storage, and no step copies its data.`),
  };
}

function volumesOf(id: ElementId, { index, paths }: ChangeSide): readonly ElementId[] {
  const user = index.get(id);
  if (isA(Mount, user)) return volumeOf(user.sourceId, paths);
  if (!isA(Service, user)) return user?.type === 'export' ? volumeOf(id, paths) : [];
  return [
    ...volumeOf(dataMountOf(user, user.serverId, index)?.sourceId, paths),
    ...(user.rawVolumes ?? []).map(({ storageId }) => storageId),
  ];
}

function isRunning(user: ElementBase, { hosts, clusters }: Running): boolean {
  const { id, type } = user;
  const own = isA(Mount, user) || isA(Service, user) ? candidateServersOf(user).map((one) => hosts.get(one)) : [];
  const items = own.flatMap((host) => [...itemsOf(host, type === Mount.type ? 'mount' : 'unit').values()]);
  return (
    items.some(({ ownerIds }) => ownerIds.includes(id)) ||
    [...clusters.values()].flatMap(activeIn).some(({ elementIds }) => elementIds?.[0] === id)
  );
}

function devicesOf(ownerIds: readonly ElementId[], { clusters }: Running): string {
  return [...clusters.values()]
    .flatMap(({ cib }) => primitivesOf(cib))
    .flatMap(({ elementIds = [], parameters }) =>
      ownerIds.includes(elementIds[0] ?? '') ? (lastOptionValue(parameters, 'device', 'path') ?? []) : [],
    )
    .sort()
    .join();
}
