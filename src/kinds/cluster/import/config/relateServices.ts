import type { Primitive } from '../../../../formats/pacemaker/pacemakerConfig.ts';
import { isBelow, type Mount, type Service } from '../../../common/index.ts';
import { kindOf } from '../../../../formats/pacemaker/agents.ts';
import { INFINITY } from '../../../../formats/pacemaker/cib.ts';
import type { ClusterScope } from './clusterScope.ts';
import type { Family, Pair } from './resourceGraph.ts';

type Relation = 'runsWithIds' | 'apartFromIds' | 'startAfterIds';

/** Sets the colocations and orders between services that do not follow from their storage, and reports the others. */
export function relateServices(
  scope: ClusterScope,
  services: ReadonlyMap<Primitive, Service>,
  mountsOf: (family: Family) => readonly Mount[],
): void {
  const { draft, graph } = scope;
  const relate = (service: Service, field: Relation, other: Service, at: Pair['at']): void => {
    const ids = service[field] ?? [];
    if (service === other || ids.includes(other.id)) return;
    if (ids.length < MAX_RELATIONS) draft.set(service, field, [...ids, other.id], at);
    else draft.report(at, `${service.name} has too many constraints. This one was not imported.`);
  };
  for (const family of graph.families) {
    const mounts = mountsOf(family);
    const own = family.primitives.flatMap((primitive) => (services.has(primitive) ? [primitive] : []));
    // Services on one mount are a group already.
    for (const [index, primitive] of mounts.length === 1 ? [] : own.entries()) {
      const earlier = own[index - 1];
      const [service, other] = [services.get(primitive), earlier && services.get(earlier)];
      if (!earlier || !service || !other || (service.dataPath !== '' && service.dataPath === other.dataPath)) continue;
      relate(service, 'runsWithIds', other, primitive.at);
      const group = graph.parentOf(primitive.id);
      if (group && group === graph.parentOf(earlier.id)) relate(service, 'startAfterIds', other, primitive.at);
    }
    const [first, ...rest] = family.clone ? [] : mounts;
    const apart = first && rest.find(({ path }) => !isBelow(path, first.path) && !isBelow(first.path, path));
    const filesystem = family.primitives.find((one) => kindOf(one) === 'filesystem');
    if (first && apart && filesystem) {
      draft.report(
        filesystem.at,
        `${first.path} and ${apart.path} fail over together. A design ties mounts together only if they are nested or share a volume group.`,
      );
    }
  }
  const known = new Map<string, readonly Service[]>();
  const servicesIn = (id: string): readonly Service[] => {
    const found = known.get(id) ?? graph.primitivesOf(id).flatMap((primitive) => services.get(primitive) ?? []);
    known.set(id, found);
    return found;
  };
  for (const pair of graph.pairs) {
    const { type, score, at } = pair;
    const [first, second] = [servicesIn(pair.first.id).at(-1), servicesIn(pair.second.id)[0]];
    const isTogether = graph.familyOf(pair.first.id) === graph.familyOf(pair.second.id);
    const isMandatory = type === 'order' ? score > 0 : Math.abs(score) >= INFINITY;
    if (!isMandatory)
      draft.report(
        at,
        type === 'colocation' && score > 0
          ? 'An optional colocation was imported as a mandatory one.'
          : `An optional ${type} was not imported.`,
      );
    else if (first && second && type === 'order') relate(second, 'startAfterIds', first, at);
    else if (first && second && score < 0) relate(first, 'apartFromIds', second, at);
    else if (first && second && !isTogether) relate(first, 'runsWithIds', second, at);
    else if (!isTogether && (score < 0 || (type === 'order' && !followsFromStorage(scope, pair)))) {
      draft.report(
        at,
        `A design has no ${type} between ${pair.first.id} and ${pair.second.id}, because one of them is not a service.`,
      );
    }
  }
}

const MAX_RELATIONS = 50;

function followsFromStorage({ graph }: ClusterScope, { first }: Pair): boolean {
  return graph.familyOf(first.id)?.clone !== undefined;
}
