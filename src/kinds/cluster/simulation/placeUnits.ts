import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ElementId } from '../../../core/model/element.ts';
import { placementOf, type Placement, type SimulationState } from '../../../core/model/simulationState.ts';
import type { ManagedResource } from '../../../core/resources/managedResource.ts';
import { locationScore, type Unit } from '../model/units.ts';

/** One partition of a cluster, and what it has to place. */
export interface PlacementTask {
  readonly index: DesignIndex;
  /** The world as it is; its placements are the previous ones. */
  readonly simulation: SimulationState;
  readonly units: readonly Unit[];
  /** Servers of the partition. */
  readonly serverIds: readonly ElementId[];
  readonly stickiness: number;
  /** True while a lost server is not safely off: what runs stays, nothing is started or promoted. */
  readonly frozen: boolean;
}

type Placements = Map<string, Placement>;

/** Places all units on the servers of one partition as Pacemaker's scheduler does; keyed by managed resource. */
export function placeUnits(task: PlacementTask): ReadonlyMap<string, Placement> {
  const placed: Placements = new Map();
  for (const unit of task.units) {
    const candidates = candidatesFor(unit, placed, task);
    const placement = PLACERS[unit.type](unit, candidates, placed, task);
    for (const resource of unit.resources) placed.set(resource.id, placement);
  }
  stopUnordered(placed, task);
  return placed;
}

/** Stops what starts after something that runs nowhere, and what is colocated with that. The other placements stay. */
function stopUnordered(placed: Placements, { units }: PlacementTask): void {
  if (!units.some(({ relations }) => relations.some(({ type }) => type === 'after'))) return;
  const runs = (unitId: string): boolean => serversOf(unitId, 'start', { placed, units }).length > 0;
  const isBlocked = ({ id, type, needs, relations }: Unit): boolean =>
    type !== 'promotable' &&
    runs(id) &&
    [...needs, ...relations.filter((relation) => relation.type !== 'apart')].some(({ unitId }) => !runs(unitId));
  for (let unit = units.find(isBlocked); unit; unit = units.find(isBlocked)) {
    for (const { id } of unit.resources) placed.set(id, { startedOn: [], promotedOn: [] });
  }
}

/** Why something that runs on a server cannot be stopped there; undefined if it can, or runs elsewhere. */
export function whyStuck(
  resource: ManagedResource,
  serverId: ElementId,
  simulation: SimulationState,
): string | undefined {
  return placementOf(simulation, resource.id).startedOn.includes(serverId)
    ? resource.whyStuck?.(serverId, simulation)
    : undefined;
}

type Placer = (unit: Unit, candidates: readonly ElementId[], placed: Placements, task: PlacementTask) => Placement;

const placeOne: Placer = (unit, candidates, placed, task) => {
  const stuckOn = task.serverIds.find((serverId) =>
    unit.resources.some((one) => whyStuck(one, serverId, task.simulation)),
  );
  if (stuckOn !== undefined) return { startedOn: [stuckOn], promotedOn: [] };
  const load = (serverId: ElementId): number =>
    [...placed.values()].filter((placement) => placement.startedOn.includes(serverId)).length;
  const scores = scoresOf(unit, candidates, placed, task);
  const scored = candidates.map((serverId) => ({
    serverId,
    score: scores.get(serverId) ?? 0,
    load: load(serverId),
  }));
  const [best] = scored.sort((a, b) => b.score - a.score || a.load - b.load);
  return { startedOn: best ? [best.serverId] : [], promotedOn: [] };
};

const placeClone: Placer = (_unit, candidates) => ({ startedOn: candidates, promotedOn: [] });

const placePromotable: Placer = (unit, candidates, placed, task) => {
  const { resources, id } = unit;
  const [resource] = resources;
  const most = resource.form.type === 'promotable' ? resource.form.promotedMax : 1;
  const dependents = task.units.filter((other) =>
    other.needs.some((need) => need.unitId === id && need.action === 'promote'),
  );
  const movable = dependents.filter((other) => !candidates.every((id) => lacksAttribute(other, id, task)));
  const before = placementOf(task.simulation, resource.id).promotedOn;
  const scored = candidates.flatMap((serverId) => {
    // A node that cannot stop the resource cannot demote it either.
    if (before.includes(serverId) && whyStuck(resource, serverId, task.simulation) !== undefined)
      return [{ serverId, score: Number.MAX_SAFE_INTEGER }];
    const score = resource.eligible?.(serverId, task.simulation, task.index).score ?? null;
    if (score === null || (task.frozen && !before.includes(serverId))) return [];
    if (!meetsRelations(unit.relations, serverId, { placed, units: task.units })) return [];
    // A ban of a dependent resource leaves the lowest score that still allows promotion.
    if (movable.some((other) => lacksAttribute(other, serverId, task))) return [{ serverId, score: 1 }];
    return [{ serverId, score: movable.reduce((sum, other) => sum + ownScore(other, serverId, task), score) }];
  });
  const wasPromoted = ({ serverId }: { readonly serverId: ElementId }): number => Number(before.includes(serverId));
  const best = scored.sort((a, b) => b.score - a.score || wasPromoted(b) - wasPromoted(a)).slice(0, most);
  return { startedOn: candidates, promotedOn: best.map(({ serverId }) => serverId) };
};

const PLACERS: Readonly<Record<Unit['type'], Placer>> = {
  group: placeOne,
  primitive: placeOne,
  clone: placeClone,
  promotable: placePromotable,
};

/** Servers of the partition that may run the unit and where all that it needs is active. */
function candidatesFor(unit: Unit, placed: Placements, task: PlacementTask): readonly ElementId[] {
  const before = placementOf(task.simulation, unit.resources[0].id).startedOn;
  return unit.serverIds.filter(
    (serverId) =>
      task.serverIds.includes(serverId) &&
      (!task.frozen || before.includes(serverId)) &&
      unit.needs.every((need) =>
        serversOf(need.unitId, need.action, { placed, units: task.units }).includes(serverId),
      ) &&
      (unit.type === 'promotable' ||
        (meetsRelations(unit.relations, serverId, { placed, units: task.units }) && isEligible(unit, serverId, task))),
  );
}

function isEligible({ resources }: Unit, serverId: ElementId, { simulation, index }: PlacementTask): boolean {
  return resources.every((resource) => resource.eligible?.(serverId, simulation, index).score !== null);
}

function lacksAttribute({ resources }: Unit, serverId: ElementId, { simulation, index }: PlacementTask): boolean {
  return resources.some(
    (resource) =>
      resource.requiredAttribute !== undefined && resource.eligible?.(serverId, simulation, index).score === null,
  );
}

interface Progress {
  readonly placed: Placements;
  readonly units: readonly Unit[];
}

function serversOf(unitId: string, action: 'start' | 'promote', { placed, units }: Progress): readonly ElementId[] {
  const unit = units.find(({ id }) => id === unitId);
  const placement = unit && placed.get(unit.resources[0].id);
  return (action === 'promote' ? placement?.promotedOn : placement?.startedOn) ?? [];
}

function meetsRelations(relations: Unit['relations'], serverId: ElementId, progress: Progress): boolean {
  return relations.every(
    ({ type, unitId }) =>
      type === 'after' || serversOf(unitId, 'start', progress).includes(serverId) === (type === 'with'),
  );
}

/**
 * Location score and stickiness, with those of the units that are directly placed relative to this one. Pacemaker ignores a
 * dependent unit whose scores would leave none of the `candidates` usable.
 */
function scoresOf(
  unit: Unit,
  candidates: readonly ElementId[],
  placed: Placements,
  task: PlacementTask,
): ReadonlyMap<ElementId, number> {
  let scores = new Map(candidates.map((id) => [id, ownScore(unit, id, task)]));
  for (const other of task.units) {
    const relation = other.relations.find(({ type, unitId }) => unitId === unit.id && type !== 'after');
    if (!relation || other.type === 'promotable') continue;
    const decided = other.relations.filter(
      ({ unitId }) => serversOf(unitId, 'start', { placed, units: task.units }).length > 0,
    );
    const added = (id: ElementId): number => {
      const mayRun =
        other.serverIds.includes(id) &&
        isEligible(other, id, task) &&
        meetsRelations(decided, id, { placed, units: task.units });
      if (relation.type === 'with') return mayRun ? ownScore(other, id, task) : -Infinity;
      return mayRun ? -ownScore(other, id, task) : 0;
    };
    const merged = new Map([...scores].map(([id, score]) => [id, score + added(id)]));
    if ([...merged.values()].some((score) => score >= 0)) scores = merged;
  }
  return scores;
}

function ownScore(unit: Unit, serverId: ElementId, task: PlacementTask): number {
  return locationScore(unit, serverId) + stickinessOf(unit, serverId, task);
}

function stickinessOf(unit: Unit, serverId: ElementId, { simulation, stickiness }: PlacementTask): number {
  if (unit.type !== 'group' && unit.type !== 'primitive') return 0;
  const running = unit.resources.filter((resource) =>
    placementOf(simulation, resource.id).startedOn.includes(serverId),
  );
  return running.filter(({ isAuxiliary }) => !isAuxiliary).length * stickiness;
}
