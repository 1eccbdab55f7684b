import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import type { Caveat } from '#core/simulation/caveat.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import {
  INFINITY,
  isYes,
  lastOptionValue,
  type Cib,
  type CibLocation,
  type Statement,
} from '#formats/pacemaker/cib.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { effectiveCib } from '../model/effectiveCib.ts';
import { Cluster, Member } from '../model/elements.ts';
import { importedCibOf } from '../model/importedCib.ts';
import type { MergedCib } from '../model/mergeCib.ts';
import { arrangeUnits } from '../model/units.ts';
import { linkedResources } from './placeUnits.ts';
import { compileCib } from './scheduler/compileCib.ts';
import { nodesOf } from './scheduler/nodesOf.ts';
import { runTrials, type Trials } from './scheduler/runTrials.ts';
import { scoreOn } from './scheduler/scores.ts';

/** An imported statement that is not simulated, and the resources whose placement it can change. */
interface Doubt {
  readonly message: string;
  readonly at: Statement['at'];
  readonly resourceIds: readonly string[];
}

export function findCaveats(context: ViewContext): readonly Caveat[] {
  return [...unsimulatedStatements(context), ...context.index.elements.flatMap(lockManagerCaveats)];
}

/** The files of a cluster do not show whether the hosts start DLM at boot. */
function lockManagerCaveats({ id, imported }: ElementBase): readonly Caveat[] {
  const message = 'The simulation assumes that no lock manager runs outside the cluster.';
  return (imported?.mistakes ?? []).flatMap(({ ruleId, effect, file, line }) =>
    ruleId === 'cluster/lock-manager-missing' && effect ? { message, elementIds: [id], origin: { file, line } } : [],
  );
}

/** Warns of imported statements that are not simulated but are tied by constraints to a mount, a service or other storage. */
function unsimulatedStatements({ index, managed }: ViewContext): readonly Caveat[] {
  return index.all(Cluster).flatMap((cluster) => {
    if (!importedCibOf(cluster)) return [];
    const memberIds = index
      .by(Member, 'clusterId', cluster.id)
      .toSorted((a, b) => a.nodeId - b.nodeId)
      .map(({ serverId }) => serverId);
    const units = arrangeUnits(managed, memberIds);
    const merged = effectiveCib(cluster, units, memberIds);
    const { cib } = merged;
    const sets = createDisjointSets();
    for (const one of cib.resources)
      for (const id of one.form === 'primitive' ? [] : one.memberIds) sets.join(one.id, id);
    for (const constraint of cib.constraints) {
      const ids = constraint.sets.flatMap(({ members }) => members.map(({ id }) => id));
      for (const id of constraint.score === 0 ? [] : ids) sets.join(ids[0] ?? id, id);
    }
    const linked = [...linkedResources(merged, units)];
    const connected = groupBy(linked, ([id]) => sets.find(id));
    return [
      otherStatements,
      remoteNodes,
      unknownState,
      unknownAttributes,
      () => placementDoubts(merged, linkedResources(merged, units), memberIds),
    ]
      .flatMap((find) => find(cib))
      .flatMap(({ message, at, resourceIds }) => {
        const affected = resourceIds.includes('*')
          ? linked
          : [...new Set(resourceIds.map((id) => sets.find(id)))].flatMap((id) => connected.get(id) ?? []);
        const elementIds = [...new Set(affected.flatMap(([, resource]) => resource.elementIds))];
        return elementIds.length > 0 ? [{ message, elementIds, ...(at && { origin: at }) }] : [];
      });
  });
}

function otherStatements({ others }: Cib): readonly Doubt[] {
  return others.map(({ kind, id, at, resourceIds }) => ({
    message: `The ${[kind, id].join(' ').trim()} is not simulated.`,
    at,
    resourceIds,
  }));
}

/** Caveats for Pacemaker Remote nodes, on which resources can run unless a constraint keeps them away. */
function remoteNodes(cib: Cib): readonly Doubt[] {
  const { items, isOptIn } = compileCib(cib);
  const remotes = cib.resources.flatMap((one) => {
    const name =
      one.form === 'primitive' && kindOf(one) === 'remote' ? one.id : lastOptionValue(one.meta, 'remote-node');
    return name === undefined ? [] : [{ name, at: one.at, kind: name === one.id ? 'remote' : 'container' }];
  });
  return remotes.slice(0, MAX_REMOTE_NODES).map(({ name, at, kind }) => {
    const node = {
      name,
      isOnline: true,
      attributes: new Map([
        ['#uname', name],
        ['#kind', kind],
      ]),
      capacity: new Map<string, number>(),
    };
    const allowed = items.filter(({ locations }) => {
      const scores = locations.flatMap(({ location }) => scoreOn(node, location) ?? []);
      return scores.every((score) => score > -INFINITY) && (!isOptIn || scores.length > 0);
    });
    return {
      message: `Resources can run on the Pacemaker Remote node ${name}, which is not simulated.`,
      at,
      resourceIds: allowed.map(({ id }) => id),
    };
  });
}

/** The maximum number of remote nodes that get a caveat. Further ones would only repeat it. */
const MAX_REMOTE_NODES = 10;

/** Caveats for state that only the CIB status section shows: where unmanaged resources run, and what a non-DRBD agent would promote. */
function unknownState(cib: Cib): readonly Doubt[] {
  const byId = new Map(cib.resources.map((one) => [one.id, one]));
  const [nodes, { items }] = [nodesOf(cib), compileCib(cib)];
  const isInMaintenance = isYes(lastOptionValue(cib.properties, 'maintenance-mode'));
  const unmanaged = cib.status ? [] : items.filter(({ isManaged }) => !isManaged);
  const guessed = items.filter(
    ({ clone, primitiveIds, enabled }) =>
      clone?.isPromotable &&
      enabled > 0 &&
      primitiveIds.every((id) => {
        const primitive = byId.get(id);
        return (
          primitive?.form === 'primitive' &&
          kindOf(primitive) !== 'drbd' &&
          !nodes.some(({ attributes }) => attributes.has(`master-${id}`))
        );
      }),
  );
  const doubt = (id: string, message: string): Doubt => ({ message, at: byId.get(id)?.at, resourceIds: [id] });
  return [
    ...(isInMaintenance && !cib.status
      ? [
          {
            message: 'The cluster is in maintenance mode, and no status shows where its resources run.',
            at: undefined,
            resourceIds: ['*'],
          },
        ]
      : unmanaged.map(({ id }) => doubt(id, `${id} is not managed, and no status shows where it runs.`))),
    ...guessed.map(({ id }) =>
      doubt(id, `The agent of ${id} decides which instance is promoted, and is not simulated.`),
    ),
  ];
}

/** Caveats for attributes that no node defines. They may be transient, and so appear only in the CIB status section. */
function unknownAttributes(cib: Cib): readonly Doubt[] {
  const nodes = nodesOf(cib);
  const attributesOf = ({ rule, scoreAttribute }: CibLocation): readonly string[] => [
    ...(rule?.expressions ?? []).map(({ attribute }) => attribute),
    ...(scoreAttribute === undefined ? [] : [scoreAttribute]),
  ];
  return (cib.status ? [] : cib.locations).flatMap((location) => {
    const unknown = attributesOf(location).find((name) => !nodes.some(({ attributes }) => attributes.has(name)));
    const message = `The location constraint ${location.id} tests the node attribute ${unknown}, which no given file sets.`;
    return unknown === undefined ? [] : [{ message, at: location.at, resourceIds: [location.resourceId] }];
  });
}

const trialsByCib = new WeakMap<MergedCib, Trials>();

/** Caveats for placements that Pacemaker may decide otherwise: close decisions, and nodes that the design does not connect to a resource. */
function placementDoubts(
  merged: MergedCib,
  linked: ReadonlyMap<string, ManagedResource>,
  memberIds: readonly ElementId[],
): readonly Doubt[] {
  const { cib } = merged;
  const allows = (id: string, at: number): boolean => linked.get(id)?.serverIds.includes(memberIds[at] ?? '') ?? true;
  const trials = trialsByCib.get(merged) ?? runTrials(cib, allows);
  trialsByCib.set(merged, trials);
  const byId = new Map(cib.resources.map((one) => [one.id, one]));
  const doubt = (ids: readonly string[], describe: (names: string) => string): readonly Doubt[] => {
    const names = joinFirstNames(ids);
    return ids.length === 0 ? [] : [{ message: describe(names), at: byId.get(ids[0] ?? '')?.at, resourceIds: ids }];
  };
  const cause =
    compileCib(cib).strategy === 'default' ? 'colocations compete' : 'resources compete for the capacity of the nodes';
  const elsewhere = [...trials.used].flatMap(([id, nodes]) =>
    linked.get(id)?.form.type === 'member' && [...nodes].some((at) => !allows(id, at)) ? id : [],
  );
  return [
    ...doubt(
      trials.uncertain.filter((id) => linked.has(id)),
      (names) =>
        `Pacemaker may place or stop ${names} differently, because ${cause}. The result depends on details of its scheduler that are only approximated.`,
    ),
    ...doubt(
      elsewhere,
      (names) => `Pacemaker can run ${names} on a node that the design excludes, which is not simulated.`,
    ),
  ];
}
