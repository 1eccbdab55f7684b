import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { placementOf, type Placement, type SimulationState } from '#core/model/simulationState.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { INFINITY, readScore } from '#formats/pacemaker/cib.ts';
import { effectiveCib } from '../model/effectiveCib.ts';
import type { Cluster } from '../model/elements.ts';
import { importedCibOf } from '../model/importedCib.ts';
import type { MergedCib } from '../model/mergeCib.ts';
import type { Unit } from '../model/units.ts';
import { clusterState } from './facts.ts';
import { nodesOf } from './scheduler/nodesOf.ts';
import { NOWHERE, schedule, type Assignment, type SchedulerInput } from './scheduler/schedule.ts';

/** One partition of a cluster, and what it has to place. */
export interface PlacementTask {
  readonly cluster: Cluster;
  readonly index: DesignIndex;
  /** The simulated state, which still has the previous placements. */
  readonly simulation: SimulationState;
  readonly units: readonly Unit[];
  readonly memberIds: readonly ElementId[];
  readonly serverIds: readonly ElementId[];
  /** True while a lost server is not yet fenced. Running resources stay, and nothing is started or promoted. */
  readonly frozen: boolean;
  /** True before the first event. */
  readonly isStart: boolean;
}

export interface Placements {
  /** The placements by managed resource id. */
  readonly managed: ReadonlyMap<string, Placement>;
  /** The placements of the imported primitives that have no design element, by primitive id. */
  readonly unlinked: ReadonlyMap<string, Placement>;
  /** True if the loads of the nodes have decided where a managed resource runs. */
  readonly isBalanced: boolean;
}

/** Places the resources of a cluster on the servers of one partition. */
export function placeUnits(task: PlacementTask): Placements {
  const { cluster, units, memberIds } = task;
  const merged = effectiveCib(cluster, units, memberIds);
  const linked = linkedResources(merged, units);
  const input = schedulerInput(task, merged, linked);
  // Unmanaged resources stay put. Without a CIB status, assume they run where Pacemaker would have started them.
  const assignments = schedule(
    task.isStart && importedCibOf(cluster) && !merged.cib.status ? asManaged(merged).cib : merged.cib,
    input,
  );
  const toPlacement = ({ started, promoted }: Assignment = NOWHERE): Placement => ({
    startedOn: started.map((at) => memberIds[at]).filter((id) => id !== undefined),
    promotedOn: promoted.map((at) => memberIds[at]).filter((id) => id !== undefined),
  });
  const managed = new Map<string, Placement>();
  for (const { resources, serverIds } of units) {
    const present = resources.filter(({ id }) => merged.primitiveIds.has(id));
    const inOrder = (ids: readonly ElementId[]): readonly ElementId[] => [
      ...new Set([...serverIds.filter((id) => ids.includes(id)), ...ids]),
    ];
    for (const resource of resources) {
      // A resource missing from the imported cluster, such as a bind mount, is placed with another resource of its element or group.
      const own = present.includes(resource)
        ? resource
        : (present.find(({ elementIds }) => elementIds[0] === resource.elementIds[0]) ?? present[0]);
      const { startedOn, promotedOn } = toPlacement(assignments.get(merged.primitiveIds.get(own?.id ?? '') ?? ''));
      managed.set(resource.id, { startedOn: inOrder(startedOn), promotedOn: inOrder(promotedOn) });
    }
  }
  return {
    managed,
    isBalanced: [...assignments].some(([id, { isBalanced }]) => isBalanced && linked.has(id)),
    unlinked: new Map([...assignments].flatMap(([id, one]) => (linked.has(id) ? [] : [[id, toPlacement(one)]]))),
  };
}

const linksOf = memoize((_merged: MergedCib) => new Map<string, ManagedResource>());

/** The managed resources by the id of their primitive. */
export function linkedResources(merged: MergedCib, units: readonly Unit[]): ReadonlyMap<string, ManagedResource> {
  const links = linksOf(merged);
  for (const resource of links.size > 0 ? [] : units.flatMap(({ resources }) => resources)) {
    const id = merged.primitiveIds.get(resource.id);
    if (id !== undefined) links.set(id, resource);
  }
  return links;
}

const asManaged = memoize(({ cib }: MergedCib) => {
  const isKept = ({ name }: { readonly name: string }): boolean =>
    !/^(?:is[-_]managed|maintenance(?:-mode)?)$/.test(name);
  return {
    cib: {
      ...cib,
      properties: cib.properties.filter(isKept),
      resourceDefaults: cib.resourceDefaults.filter(isKept),
      resources: cib.resources.map((one) => ({ ...one, meta: one.meta.filter(isKept) })),
    },
  };
});

/** For each resource, the members of its group that need a monitored link. The rule of a link monitor applies to the whole group. */
const monitoredMembers = memoize(
  (units: readonly Unit[]) =>
    new Map(
      units.flatMap(({ resources }) => {
        const monitored = resources.filter(({ requiredAttribute }) => requiredAttribute !== undefined);
        return resources.map((resource) => [resource, monitored] as const);
      }),
    ),
);

const runningById = memoize(({ cib }: MergedCib) => groupBy(cib.status?.running ?? [], ({ id }) => id));

function schedulerInput(
  task: PlacementTask,
  merged: MergedCib,
  linked: ReadonlyMap<string, ManagedResource>,
): SchedulerInput {
  const { cluster, index, simulation, memberIds, serverIds, isStart } = task;
  const { cib } = merged;
  const nodes = nodesOf(cib).map((node, at) => ({ ...node, isOnline: serverIds.includes(memberIds[at] ?? '') }));
  const isImported = importedCibOf(cluster) !== undefined;
  const online = memberIds.map((_, at) => at).filter((at) => nodes[at]?.isOnline);
  const positions = (ids: readonly ElementId[]): readonly number[] =>
    online.filter((at) => ids.includes(memberIds[at] ?? ''));
  const current = (id: string): Assignment => {
    if (isStart && cib.status) {
      const running = runningById(merged).get(id) ?? [];
      const on = (list: readonly { readonly node: string }[]): readonly number[] =>
        nodes.flatMap(({ name }, at) => (list.some(({ node }) => node === name) ? at : []));
      return { started: on(running), promoted: on(running.filter(({ isPromoted }) => isPromoted)) };
    }
    const resource = linked.get(id);
    const before = resource
      ? placementOf(simulation, resource.id)
      : clusterState(simulation, cluster.id)?.unlinked?.get(id);
    return before ? { started: positions(before.startedOn), promoted: positions(before.promotedOn) } : NOWHERE;
  };
  const scoreOf = (resource: ManagedResource | undefined, at: number): number | null | undefined =>
    resource?.eligible?.(memberIds[at] ?? '', simulation, index).score;
  return {
    nodes,
    isFrozen: task.frozen,
    current,
    canRun: (id, at) => {
      const resource = linked.get(id);
      if (!resource || resource.form.type === 'promotable') return true;
      return [resource, ...(monitoredMembers(task.units).get(resource) ?? [])].every(
        (one) => scoreOf(one, at) !== null,
      );
    },
    canStop: (id, at) => {
      const resource = linked.get(id);
      return !resource || whyCannotStop(resource, memberIds[at] ?? '', simulation) === undefined;
    },
    promotionScore: (id, at) => {
      const resource = linked.get(id);
      const simulated = resource?.form.type === 'promotable' ? (scoreOf(resource, at) ?? -INFINITY) : undefined;
      if (!isImported || simulated === -INFINITY) return simulated;
      const stated = nodes[at]?.attributes.get(`master-${id}`);
      if (stated !== undefined)
        return Math.min(readScore(stated), simulated !== undefined && simulated < UP_TO_DATE ? simulated : INFINITY);
      // An agent that is running and has set no score does not allow a promotion.
      const isRunning =
        runningById(merged)
          .get(id)
          ?.some(({ node }) => node === nodes[at]?.name) === true;
      if (isRunning && nodes.some(({ attributes }) => attributes.has(`master-${id}`))) return undefined;
      // In a running cluster, the role specified in the design only breaks ties; it decides only the first start.
      if (simulated !== undefined)
        return isStart && simulated >= UP_TO_DATE ? IN_SYNC + Number(simulated > IN_SYNC) : simulated;
      return cib.status && !isRunning ? undefined : 1;
    },
  };
}

/** DRBD's promotion scores for up-to-date data, and for up-to-date data with all peers connected (ocf_linbit_drbd(7)). */
const UP_TO_DATE = 1_000;
const IN_SYNC = 10_000;

/** Why a resource cannot be stopped on a server. Undefined if it can be stopped or does not run there. */
export function whyCannotStop(
  resource: ManagedResource,
  serverId: ElementId,
  simulation: SimulationState,
): string | undefined {
  return placementOf(simulation, resource.id).startedOn.includes(serverId)
    ? resource.whyStuck?.(serverId, simulation)
    : undefined;
}
