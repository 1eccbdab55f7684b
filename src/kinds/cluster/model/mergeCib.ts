import type { ElementId } from '#core/model/element.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import {
  INFINITY,
  isNo,
  printAgent,
  singleSet,
  lastOptionValue,
  type Cib,
  type CibConstraint,
  type CibLocation,
  type CibResource,
} from '#formats/pacemaker/cib.ts';
import { uniqueNames } from '#kinds/common/index.ts';
import { bridgeConstraints } from './bridgeConstraints.ts';
import { primitiveOf } from './cibStatements.ts';
import { followAddresses } from './followAddresses.ts';
import type { Baseline, ImportedCib, ImportedPrimitive } from './importedCib.ts';
import { matchBaselines } from './matchBaselines.ts';
import { mergePrimitive } from './mergePrimitive.ts';
import { softwareOf } from './softwareOf.ts';
import type { Unit } from './units.ts';

export { mergeOptions } from './mergePrimitive.ts';

/** A managed resource with what the design generates for it now. */
export interface Generated {
  readonly resource: ManagedResource;
  readonly unit: Unit;
  readonly baseline: Baseline;
}

/** Keys each managed resource by its element and kind, so that it is still recognized after a rename. */
export function describeUnits(units: readonly Unit[]): readonly Generated[] {
  const counts = new Map<string, number>();
  const all = units.flatMap((unit, position) => unit.resources.map((resource) => ({ unit, position, resource })));
  const keys = new Map(
    all.map(({ resource }) => {
      const kind = resource.part ?? (resource.isAuxiliary ? 'auxiliary' : kindOf(resource));
      const base = /^(?:dlm|lock-daemon)$/.test(kind) ? kind : `${resource.elementIds[0]} ${kind}`;
      counts.set(base, (counts.get(base) ?? 0) + 1);
      return [resource.id, `${base} ${counts.get(base)}`];
    }),
  );
  return all.map(({ unit, position, resource }) => {
    const { agent, parameters, meta } = primitiveOf(resource);
    const { needs, relations = [], serverIds, preference, requiredAttribute, form } = resource;
    const mount =
      kindOf(resource) === 'service'
        ? unit.resources.find((one) => kindOf(one) === 'filesystem' && !one.isAuxiliary)
        : undefined;
    const dependencies = [
      form.type === 'promotable'
        ? `${form.promotedMax} of ${form.cloneMax}`
        : form.type === 'clone'
          ? 'clone'
          : 'single',
      ...needs.map(({ action, managedId }) => `${action} ${keys.get(managedId)}`),
      ...relations.map(({ type, managedId }) => `${type} ${keys.get(managedId)}`),
      ...(mount ? [`on ${keys.get(mount.id)}`] : []),
    ];
    const locations = [...serverIds, preference ?? '', requiredAttribute === undefined ? '' : 'monitored'].join(' ');
    return {
      unit,
      resource,
      baseline: {
        key: keys.get(resource.id) ?? '',
        agent,
        parameters,
        meta,
        timeouts: Object.fromEntries(resource.operations.map(({ name, timeout }) => [name, timeout])),
        onFail: resource.operations.find(({ name }) => name === 'monitor')?.onFail ?? '',
        unit: position,
        locations,
        dependencies: dependencies.join(', '),
      },
    };
  });
}

/** The configuration that is in effect, and the primitive of each managed resource in it. */
export interface MergedCib {
  readonly cib: Cib;
  readonly primitiveIds: ReadonlyMap<string, string>;
}

export interface MergeInput {
  readonly imported: ImportedCib;
  /** What the design generates for `units`. */
  readonly generated: Cib;
  readonly units: readonly Unit[];
  /** The name that a server has in `generated`. Undefined if it has left the cluster. */
  hostOf(serverId: ElementId): string | undefined;
  /** Whether to add units that the imported cluster did not manage at all, such as DRBD started at boot. */
  readonly withAbsentUnits: boolean;
  /** The ids of the fence devices whose element has been deleted. */
  readonly deleted?: ReadonlySet<string>;
}

/**
 * Applies later edits to the imported configuration. A resource keeps its id, operations and constraints, but gets changed parameters, new
 * locations if its servers changed, and new colocations and orders if its dependencies changed. Resources are added or removed with their elements,
 * and the neighbors of a removed one stay tied to each other.
 */
export function mergeCib({ imported, generated, units, hostOf, withAbsentUnits, deleted }: MergeInput): MergedCib {
  const described = describeUnits(units);
  const successors = matchBaselines(
    imported.resources.flatMap((one) => (one.form === 'primitive' && one.baseline) || []),
    described,
  );
  const pairs = new Map<Generated, ImportedPrimitive>();
  const removed = new Set(deleted);
  const detached = new Set<string>();
  const replaced = new Set<ElementId | undefined>();
  const resources: CibResource[] = imported.resources.flatMap((resource): CibResource[] => {
    if (resource.form !== 'primitive' || !resource.baseline) return removed.has(resource.id) ? [] : [resource];
    const { baseline } = resource;
    const now = successors.get(baseline);
    if (!now) {
      removed.add(resource.id);
      return [];
    }
    pairs.set(now, resource);
    if (baseline.dependencies !== now.baseline.dependencies) detached.add(resource.id);
    if (printAgent(baseline.agent) === printAgent(now.baseline.agent))
      return [mergePrimitive(resource, baseline, primitiveOf(now.resource))];
    if (softwareOf(baseline) !== softwareOf(now.baseline)) replaced.add(now.resource.elementIds[0]);
    return [{ ...primitiveOf(now.resource), id: resource.id }];
  });
  // An element that now runs other software gets all its resources.
  const absent = new Set(imported.absentKeys.filter((key) => !replaced.has(key.split(' ', 1)[0])));
  const linkedUnits = new Set([...pairs.keys()].map(({ unit }) => unit));
  const added = new Set(
    described.filter(
      (one) => !pairs.has(one) && (!absent.has(one.baseline.key) || (withAbsentUnits && !linkedUnits.has(one.unit))),
    ),
  );
  const unique = uniqueNames(
    [...imported.resources, ...imported.locations, ...imported.constraints, ...imported.others].map(({ id }) => id),
  );
  const primitiveIds = new Map([...pairs].map(([{ resource }, { id }]) => [resource.id, id]));
  for (const { resource } of added) {
    primitiveIds.set(resource.id, unique(resource.id));
    resources.push({ ...primitiveOf(resource), id: primitiveIds.get(resource.id) ?? '' });
  }
  const hasChanged = (one: Generated, part: 'locations' | 'dependencies'): boolean =>
    added.has(one) || (pairs.has(one) && pairs.get(one)?.baseline?.[part] !== one.baseline[part]);
  const relinked = described.filter((one) => hasChanged(one, 'dependencies'));
  const arranged = rearrange(resources, { removed, detached, relinked, primitiveIds, generated, unique });
  const parents = new Map(
    arranged.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds.map((id) => [id, one] as const))),
  );
  const topOf = (id: string): string => parents.get(parents.get(id)?.id ?? '')?.id ?? parents.get(id)?.id ?? id;
  const names = new Map(imported.nodes.map(({ name, serverId }) => [name, hostOf(serverId)]));
  const translation = { units, primitiveIds, topOf, unique };
  // A resource that joins an imported group runs where that does.
  const isPlaced = (one: Generated): boolean =>
    added.has(one) &&
    imported.resources.some(({ id }) => id === topOf(primitiveIds.get(one.resource.id) ?? '')) &&
    !one.resource.requiredAttribute;
  // Resources that have left their group together no longer have its locations.
  const grouped = new Set(imported.resources.flatMap((one) => (one.form === 'group' ? one.memberIds : [])));
  const anchored = new Set(
    [...pairs].flatMap(([{ unit }, { id }]) => (detached.has(id) && grouped.has(id) ? [] : unit)),
  );
  const relocated = new Set(
    described
      .filter((one) => (hasChanged(one, 'locations') || (pairs.has(one) && !anchored.has(one.unit))) && !isPlaced(one))
      .map(({ resource }) => topOf(primitiveIds.get(resource.id) ?? '')),
  );
  const gone = new Set(imported.resources.map(({ id }) => id));
  for (const { id } of arranged) gone.delete(id);
  // A node that was added after the import is banned from the resources that it cannot run.
  const bans = generated.locations.filter(
    ({ node, score }) => node !== undefined && score === -INFINITY && ![...names.values()].includes(node),
  );
  const staying = new Set([...primitiveIds.values()].map(topOf).filter((id) => !relocated.has(id)));
  const wanted = [
    ...generatedLocations(generated, relocated, translation),
    ...generatedLocations({ ...generated, locations: bans }, staying, translation),
  ];
  const isAlike = (old: CibLocation, now: CibLocation): boolean =>
    !gone.has(old.resourceId) &&
    !isTemporary(old) &&
    isSameValue(renameNodes(old, names)[0], now, ['id', 'at', 'rank', 'elementIds']);
  // A location that is generated again keeps its id.
  const isReplaced = (location: CibLocation): boolean =>
    relocated.has(topOf(location.resourceId)) &&
    !location.rule &&
    !isTemporary(location) &&
    !wanted.some((one) => isAlike(location, one));
  // In an opt-in cluster, a resource needs a location constraint for each of its servers.
  const isOptIn = isNo(lastOptionValue(imported.properties, 'symmetric-cluster', 'symmetric_cluster'));
  const serversOf = new Map(
    described.map(({ resource, unit }) => [topOf(primitiveIds.get(resource.id) ?? ''), unit.serverIds]),
  );
  const optInLocations = [...(isOptIn ? relocated : [])].flatMap((resourceId) =>
    (serversOf.get(resourceId) ?? []).map((serverId) => ({
      id: unique(`location-${resourceId}-allowed`),
      resourceId,
      node: hostOf(serverId),
      score: 0,
    })),
  );
  const hasLeft = (id: string): boolean => gone.has(id) || detached.has(id);
  const constraints = [
    ...imported.constraints.flatMap((one) => withoutResources(one, hasLeft)),
    ...generatedConstraints(generated, imported, new Set(relinked.map(({ resource }) => resource.id)), translation),
  ];
  const bridges = bridgeConstraints(imported, { resources: arranged, constraints }, hasLeft).map((one) => ({
    ...one,
    id: unique([one.type, ...one.sets.map(({ members }) => members[0]?.id)].join('-')),
  }));
  return {
    primitiveIds,
    cib: {
      ...imported,
      nodes: generated.nodes.map((node) => ({
        ...node,
        ...imported.nodes.find(({ name }) => names.get(name) === node.name),
        id: node.id,
        name: node.name,
      })),
      resources: followAddresses(imported.resources, arranged),
      locations: [
        ...imported.locations.flatMap((one) =>
          gone.has(one.resourceId) || isReplaced(one) ? [] : renameNodes(one, names),
        ),
        ...wanted.filter((one) => !imported.locations.some((old) => isAlike(old, one))),
        ...optInLocations,
      ],
      constraints: [...constraints, ...bridges],
      levels: imported.levels.map((level) => ({ ...level, target: names.get(level.target) ?? level.target })),
    },
  };
}

/** Whether `crm_resource --move` or the fence handler of DRBD has set a constraint. */
export function isTemporary({ id }: CibLocation): boolean {
  return /^(?:cli-(?:prefer|ban|standby)-|drbd-fence-by-)/.test(id);
}

interface Rearrangement {
  readonly removed: ReadonlySet<string>;
  readonly detached: ReadonlySet<string>;
  readonly relinked: readonly Generated[];
  readonly primitiveIds: ReadonlyMap<string, string>;
  readonly generated: Cib;
  unique(id: string): string;
}

/** Takes removed and detached resources out of their groups, and wraps resources in the generated clone where needed. */
function rearrange(
  resources: readonly CibResource[],
  { removed, detached, relinked, primitiveIds, generated, unique }: Rearrangement,
): readonly CibResource[] {
  if (removed.size + relinked.length === 0) return resources;
  const clones = new Map(
    relinked.flatMap(({ resource, unit }) => {
      const clone = generated.resources.find(({ id }) => id === `${unit.id}-clone`);
      return clone?.form === 'clone' ? [[primitiveIds.get(resource.id) ?? '', clone] as const] : [];
    }),
  );
  const leaving = new Set([...removed, ...detached]);
  const empty = new Set(
    resources.flatMap((one) => (one.form === 'group' && one.memberIds.every((id) => leaving.has(id)) ? one.id : [])),
  );
  const kept = resources.flatMap((one): CibResource[] => {
    if (one.form === 'primitive') return [one];
    const own = one.form === 'clone' ? clones.get(one.memberIds[0] ?? '') : undefined;
    if (own) return [{ ...one, meta: [...one.meta.filter(({ name }) => !name.startsWith('master-')), ...own.meta] }];
    const memberIds = one.memberIds.filter((id) => !leaving.has(id) && !empty.has(id));
    return memberIds.length > 0 ? [{ ...one, memberIds }] : [];
  });
  const nested = new Set(kept.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds)));
  // A resource that starts before a member of a group joins that group. Constraints around the group would form a cycle.
  for (const { resource, unit } of relinked.toReversed()) {
    const [id = '', next] = unit.resources
      .slice(unit.resources.indexOf(resource))
      .flatMap((one) => primitiveIds.get(one.id) ?? []);
    const at = nested.has(id)
      ? -1
      : kept.findIndex((one) => one.form === 'group' && one.memberIds.includes(next ?? ''));
    const group = kept[at];
    if (group?.form !== 'group') continue;
    // An imported group can have another order, such as the address before the target of a new LUN.
    const earlier = unit.resources
      .slice(0, unit.resources.indexOf(resource))
      .map((one) => group.memberIds.indexOf(primitiveIds.get(one.id) ?? '') + 1);
    const place = Math.max(group.memberIds.indexOf(next ?? ''), ...earlier);
    kept[at] = { ...group, memberIds: group.memberIds.toSpliced(place, 0, id) };
    nested.add(id);
  }
  return [
    ...kept,
    ...[...clones].flatMap(([id, clone]) =>
      nested.has(id) ? [] : { ...clone, id: unique(`${id}-clone`), memberIds: [id] },
    ),
  ];
}

function renameNodes(location: CibLocation, names: ReadonlyMap<string, string | undefined>): readonly CibLocation[] {
  const { node, rule } = location;
  if (node !== undefined)
    return names.has(node) && names.get(node) === undefined ? [] : [{ ...location, node: names.get(node) ?? node }];
  const expressions = (rule?.expressions ?? []).map((one) =>
    one.attribute === '#uname' ? { ...one, value: names.get(one.value ?? '') ?? one.value } : one,
  );
  return [{ ...location, rule: rule && { ...rule, expressions } }];
}

function withoutResources(constraint: CibConstraint, isGone: (id: string) => boolean): readonly CibConstraint[] {
  if (!constraint.sets.some(({ members }) => members.some(({ id }) => isGone(id)))) return [constraint];
  const sets = constraint.sets
    .map((set) => ({ ...set, members: set.members.filter(({ id }) => !isGone(id)) }))
    .filter(({ members }) => members.length > 0);
  return sets.flatMap(({ members }) => members).length > 1 ? [{ ...constraint, sets }] : [];
}

interface Translation {
  readonly units: readonly Unit[];
  readonly primitiveIds: ReadonlyMap<string, string>;
  topOf(id: string): string;
  unique(id: string): string;
}

/** The managed resources that a generated id stands for, limited to those in the merged configuration. */
function membersOf(id: string, { units, primitiveIds }: Translation): readonly string[] {
  const unit = units.find((one) => one.id === id || `${one.id}-clone` === id);
  return (unit?.resources ?? []).flatMap((resource) => (primitiveIds.has(resource.id) ? resource.id : []));
}

function generatedLocations(
  { locations }: Cib,
  relocated: ReadonlySet<string>,
  translation: Translation,
): readonly CibLocation[] {
  const { primitiveIds, topOf, unique } = translation;
  return (relocated.size === 0 ? [] : locations).flatMap((location) => {
    const tops = [
      ...new Set(membersOf(location.resourceId, translation).map((id) => topOf(primitiveIds.get(id) ?? ''))),
    ];
    // Resources that move together get a location score only once. A link monitor's rule can go on any of them.
    return (location.rule ? tops.filter((id) => relocated.has(id)) : tops).slice(0, 1).flatMap((resourceId) => {
      const rule = location.rule && {
        ...location.rule,
        expressions: location.rule.expressions.map((one) => ({ ...one, id: undefined })),
      };
      return relocated.has(resourceId)
        ? { ...location, id: unique(location.id), resourceId, rule, rank: undefined }
        : [];
    });
  });
}

/** The generated colocations and orders that involve the given resources. A group becomes a chain of constraints. */
function generatedConstraints(
  { constraints }: Cib,
  imported: Cib,
  relinked: ReadonlySet<string>,
  translation: Translation,
): readonly CibConstraint[] {
  if (relinked.size === 0) return [];
  const { units, primitiveIds, topOf, unique } = translation;
  const chains = units.flatMap(({ id }) =>
    membersOf(id, translation).flatMap((second, at, members) => {
      const first = members[at - 1];
      if (first === undefined) return [];
      // A new resource is placed with an imported resource, never the reverse.
      const together = relinked.has(second) || at === 1 ? [second, first] : [first, second];
      return [
        { type: 'colocation' as const, score: INFINITY, sets: together.map((one) => singleSet(one)) },
        { type: 'order' as const, score: INFINITY, sets: [singleSet(first), singleSet(second)] },
      ];
    }),
  );
  const between = constraints.map(({ type, score, sets }) => ({
    type,
    score,
    sets: sets.map(({ members: [side] }, at) => {
      const members = membersOf(side?.id ?? '', translation);
      // The dependent side is the member that has the dependency.
      const isDependent = at === Number(type === 'order');
      const own = units
        .flatMap(({ resources }) => resources)
        .find(({ id, relations }) => relations && members.includes(id) && relinked.has(id));
      return singleSet((isDependent ? (own?.id ?? members[0]) : members.at(-1)) ?? '', side?.qualifier);
    }),
  }));
  // The promoted role of replicated storage inherits the relations of the services on it.
  const heirs = new Set(
    units.flatMap(({ resources, needs }) =>
      resources.some(({ id, relations }) => relations?.length && relinked.has(id))
        ? needs.flatMap(({ unitId }) => membersOf(unitId, translation))
        : [],
    ),
  );
  return [...chains, ...between].flatMap(({ type, score, sets }) => {
    const sides = sets.flatMap(({ members }) => members);
    if (!sides.every(({ id }) => primitiveIds.has(id))) return [];
    const tops = sides.map(({ id }) => topOf(primitiveIds.get(id) ?? ''));
    const isKept = (old: CibConstraint): boolean =>
      old.type === type && old.score === score && old.sets.every(({ members }, at) => members[0]?.id === tops[at]);
    const isInherited =
      sides[0]?.qualifier === 'Promoted' && heirs.has(sides[0].id) && !imported.constraints.some(isKept);
    if (tops[0] === tops[1] || !(isInherited || sides.some(({ id }) => relinked.has(id)))) return [];
    return [
      {
        id: unique(`${type}-${tops.join('-')}`),
        type,
        score,
        sets: tops.map((id, at) => singleSet(id, sides[at]?.qualifier)),
      },
    ];
  });
}
