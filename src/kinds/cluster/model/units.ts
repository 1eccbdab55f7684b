import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ManagedResource, Relation } from '#core/resources/managedResource.ts';
import type { Need } from '#core/storage/offer.ts';

/** What Pacemaker places as a whole: a clone, a promotable clone, a group or a single resource. Not a systemd unit. */
export interface Unit {
  /** The id of the group or single resource, as used in constraints. */
  readonly id: string;
  readonly type: 'promotable' | 'clone' | 'group' | 'primitive';
  /** In the order in which they start. */
  readonly resources: readonly [ManagedResource, ...ManagedResource[]];
  /** Members of the cluster that may run it, preferred one first. */
  readonly serverIds: readonly ElementId[];
  readonly prefersFirst: boolean;
  /** Other units that must be active on the same server, without repeats. */
  readonly needs: readonly UnitNeed[];
  /** The user's constraints toward other units, without those that would close a cycle. */
  readonly relations: readonly UnitRelation[];
}

export interface UnitRelation {
  readonly type: Relation['type'];
  readonly unitId: string;
}

/** A dependency, with the unit that satisfies it. */
export interface UnitNeed {
  readonly unitId: string;
  readonly action: Need['action'];
}

/**
 * Arranges the managed resources of a cluster into units. A resource that only one group needs, such as a volume group, becomes
 * the first member of that group. Units come after their dependencies, and unsatisfied dependencies are dropped.
 */
export function arrangeUnits(managed: readonly ManagedResource[], memberIds: readonly ElementId[]): readonly Unit[] {
  const known = unitsByMembers(managed);
  const key = memberIds.join(' ');
  const units = known.get(key) ?? buildUnits(managed, memberIds);
  known.set(key, units);
  return units;
}

/** Cached because every simulation round asks for the same units. */
const unitsByMembers = memoize((_managed: readonly ManagedResource[]) => new Map<string, readonly Unit[]>());

function buildUnits(managed: readonly ManagedResource[], memberIds: readonly ElementId[]): readonly Unit[] {
  const here = managedOnAny(memberIds, managed);
  const homes = new Map(here.map((resource) => [resource.id, preferredServerOf(resource, here)] as const));
  const byUnit = groupBy(here, ({ id }) => homes.get(id) ?? id);
  const units = [...byUnit].map(([id, resources]) => makeUnit(id, resources, homes, memberIds));
  return sortByNeeds(withRelations(units, homes));
}

/** For each array of managed resources, maps a server to the positions of its resources. Cached because all clusters share one array. */
const positionsIn = memoize(positionsByServer);

/** Resources that may run on one of the servers, in the order of the list. */
export function managedOnAny(serverIds: readonly ElementId[], managed: readonly ManagedResource[]): ManagedResource[] {
  const known = positionsIn(managed);
  const found = new Set<number>();
  for (const id of serverIds) for (const at of known.get(id) ?? []) found.add(at);
  return [...found].sort((a, b) => a - b).map((at) => managed[at] as ManagedResource);
}

function positionsByServer(managed: readonly ManagedResource[]): ReadonlyMap<ElementId, readonly number[]> {
  const known = new Map<ElementId, number[]>();
  managed.forEach(({ serverIds }, at) => {
    for (const id of new Set(serverIds)) {
      const list = known.get(id);
      if (list) list.push(at);
      else known.set(id, [at]);
    }
  });
  return known;
}

/** The id of the unit that a resource belongs to. */
function preferredServerOf(resource: ManagedResource, all: readonly ManagedResource[]): string {
  if (resource.form.type === 'member') return resource.form.group;
  if (resource.form.type !== 'primitive') return resource.id;
  const users = all.filter((other) => other.needs.some((need) => need.managedId === resource.id));
  const groups = new Set(users.map((user) => (user.form.type === 'member' ? user.form.group : '')));
  const [only] = groups;
  return groups.size === 1 && only ? only : resource.id;
}

function makeUnit(
  id: string,
  own: readonly ManagedResource[],
  homes: ReadonlyMap<string, string>,
  memberIds: readonly ElementId[],
): Unit {
  const resources = own.toSorted((a, b) => rankOf(a) - rankOf(b));
  const [first, ...rest] = resources;
  if (!first) throw new Error(`Unit ${id} has no resource.`);
  const leader = resources.find((resource) => resource.form.type === 'member') ?? first;
  const allowed = leader.serverIds.filter(
    (serverId) => memberIds.includes(serverId) && resources.every((resource) => resource.serverIds.includes(serverId)),
  );
  return {
    id,
    type: leader.form.type === 'member' ? 'group' : leader.form.type,
    resources: [first, ...rest],
    serverIds: allowed,
    prefersFirst: resources.some((resource) => resource.prefersFirst),
    needs: unitNeeds(id, resources, homes),
    relations: [],
  };
}

function rankOf(resource: ManagedResource): number {
  return resource.form.type === 'member' ? resource.form.rank : -1;
}

function unitNeeds(
  id: string,
  resources: readonly ManagedResource[],
  homes: ReadonlyMap<string, string>,
): readonly UnitNeed[] {
  const needs = new Map<string, UnitNeed>();
  for (const need of resources.flatMap((resource) => resource.needs)) {
    const unitId = homes.get(need.managedId);
    if (unitId !== undefined && unitId !== id) needs.set(`${unitId} ${need.action}`, { unitId, action: need.action });
  }
  return [...needs.values()];
}

/**
 * Adds the user's constraints, except any that would close a colocation or order cycle, which Pacemaker cannot resolve. A unit's colocations are
 * passed on to the promoted resource it needs, because promotion would ignore them. For the same reason, the promoted resources that one
 * unit needs are colocated with each other.
 */
function withRelations(units: readonly Unit[], homes: ReadonlyMap<string, string>): readonly Unit[] {
  const primariesOf = (unit: Unit): readonly string[] =>
    unit.needs.flatMap(({ unitId, action }) => (action === 'promote' && isSinglePrimary(unitId, units) ? unitId : []));
  if (!units.some((unit) => unit.resources.some(({ relations }) => relations) || primariesOf(unit).length > 1))
    return units;
  const kept = new Map(units.map(({ id }) => [id, [] as UnitRelation[]]));
  const needs = new Map(units.map((unit) => [unit.id, unit.needs]));
  const leadsTo = (from: string, to: string, isOrder: boolean): boolean => {
    const reached = new Set([from]);
    for (const id of reached) {
      const alike = (kept.get(id) ?? []).filter(({ type }) => (type === 'after') === isOrder);
      for (const { unitId } of [...(needs.get(id) ?? []), ...alike]) reached.add(unitId);
    }
    return reached.has(to);
  };
  const add = (id: string, relation: UnitRelation): boolean => {
    const isOrder = relation.type === 'after';
    const own = kept.get(id) ?? [];
    const isRepeated = own.some(({ type, unitId }) => unitId === relation.unitId && (type === 'after') === isOrder);
    if (isRepeated || leadsTo(relation.unitId, id, isOrder)) return false;
    own.push(relation);
    return true;
  };
  for (const unit of units) {
    const [first = '', ...others] = primariesOf(unit);
    for (const id of others) add(id, { type: 'with', unitId: first });
    for (const { type, managedId } of unit.resources.flatMap(({ relations = [] }) => relations)) {
      const unitId = homes.get(managedId);
      if (unitId === undefined || !add(unit.id, { type, unitId }) || type === 'after') continue;
      for (const id of primariesOf(unit)) add(id, { type, unitId });
    }
  }
  return units.map((unit) => ({ ...unit, relations: kept.get(unit.id) ?? [] }));
}

function isSinglePrimary(unitId: string, units: readonly Unit[]): boolean {
  const form = units.find(({ id }) => id === unitId)?.resources[0].form;
  return form?.type === 'promotable' && form.promotedMax === 1;
}

/** Sorts each unit after the units it depends on or is constrained to, and otherwise keeps the given order. */
function sortByNeeds(units: readonly Unit[]): readonly Unit[] {
  const sorted: Unit[] = [];
  const visited = new Set<string>();
  const visit = (unit: Unit): void => {
    if (visited.has(unit.id)) return;
    visited.add(unit.id);
    for (const need of [...unit.needs, ...unit.relations.filter(({ type }) => type !== 'after')]) {
      const needed = units.find((candidate) => candidate.id === need.unitId);
      if (needed) visit(needed);
    }
    sorted.push(unit);
  };
  units.forEach(visit);
  return sorted;
}

/**
 * A group's location score for a server: 100 for the first, halved for each next one, and none for the last. It is set on the
 * group, because a preference for the promoted role could promote outdated data.
 */
export function preferenceFor(unit: Unit, serverId: ElementId, first = 100): number {
  if (!unit.prefersFirst || (unit.type !== 'group' && unit.type !== 'primitive')) return 0;
  const rank = unit.serverIds.indexOf(serverId);
  if (rank < 0 || rank === unit.serverIds.length - 1) return 0;
  return Math.max(1, Math.floor(first / 2 ** rank));
}

/** Like `preferenceFor`, but starts from the highest score that the user has set on any resource in the unit. */
export function locationScore(unit: Unit, serverId: ElementId): number {
  const scores = unit.resources.flatMap(({ preference }) => preference ?? []);
  return preferenceFor(unit, serverId, scores.length > 0 ? Math.max(...scores) : undefined);
}
