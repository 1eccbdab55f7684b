import { memoize } from '../../../core/lazy.ts';
import { isA, type ElementId } from '../../../core/model/element.ts';
import { placementOf } from '../../../core/model/simulationState.ts';
import type { PathContext } from '../../../core/storage/offer.ts';
import type { ViewContext } from '../../contract/kind.ts';
import type { Subject } from '../../contract/kindResilience.ts';
import { candidateServersOf, dataMountOf } from '../model/dataMount.ts';
import { Mount, Service } from '../model/elements/index.ts';
import { rawStorageOf } from '../model/rawVolumes.ts';
import { currentHost } from './currentHost.ts';
import { serviceEndpoints } from './serviceEndpoints.ts';
import { hasStorage } from './standby.ts';

type State = Pick<ViewContext, 'index' | 'managed' | 'simulation' | 'offerOf'>;

export interface ServiceSubject extends Subject {
  readonly element: Service | Mount;
}

/** The services of a group, or its mounts if it has no service. */
export const subjectsOf = memoize((paths: PathContext): readonly ServiceSubject[] => {
  const { index } = paths;
  const services = index.all(Service);
  return (services.length > 0 ? services : index.all(Mount)).map((element) => {
    const mount = isA(Service, element) ? dataMountOf(element, element.serverId, index) : element;
    const storageIds = [mount?.sourceId ?? [], isA(Service, element) ? rawStorageOf(element) : []].flat();
    const ids = new Set<ElementId>(storageIds);
    // The loop also visits the ids that it adds.
    for (const id of ids) for (const below of paths.restsOn(id)) ids.add(below);
    return {
      element,
      serverIds: candidateServersOf(element),
      storageIds,
      stack: [...ids].flatMap((id) => index.get(id) ?? []),
    };
  });
});

/** True if it runs, has its storage, can be reached by clients, and the same holds for the services that it requires. */
export function isAvailable(element: Service | Mount, state: State): boolean {
  const needed = new Set([element]);
  for (const one of needed) {
    const { serverId, runs } = currentHost(one, state);
    if (!runs || !hasStorage(one, serverId, state) || unreachableIn(state).has(one.id)) return false;
    for (const id of isA(Service, one) ? (one.callsIds ?? []) : []) needed.add(state.index.find(Service, id) ?? one);
  }
  return true;
}

/** True if partitions that cannot see each other have each started it. */
export function runsInSeveralPartitions({ id }: Service | Mount, { managed, simulation }: State): boolean {
  return managed.some(
    (resource) =>
      resource.form.type !== 'clone' &&
      resource.elementIds.includes(id) &&
      placementOf(simulation, resource.id).apart === true,
  );
}

/** The services whose addresses are all cut off. One without any address counts as reachable. */
const unreachableIn = memoize((state: State): ReadonlySet<ElementId> => {
  const endpoints = serviceEndpoints(state);
  const open = new Set(endpoints.filter(({ closedWhile }) => closedWhile === undefined).map(({ service }) => service));
  return new Set(endpoints.filter(({ service }) => !open.has(service)).map(({ service }) => service.id));
});
