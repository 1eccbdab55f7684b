import { memoize } from '#core/lazy.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { PathContext } from '#core/storage/offer.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Subject } from '#kinds/contract/kindResilience.ts';
import { candidateServersOf, dataMountOf, mountsOfService } from '../model/storage/dataMount.ts';
import { dependenciesOf, tiersOf, type Dependent } from '../model/services/dependencies.ts';
import { Subnet, Box, Mount, Service, Tier } from '../model/elements/index.ts';
import { wiringOf } from '../model/servers/isConnected.ts';
import { ANY_CLIENT, isSeparated } from '../model/servers/isSeparated.ts';
import { rawStorageOf } from '../model/storage/rawVolumes.ts';
import { activeHosts } from './currentHost.ts';
import { isMountCutOff, movedWithoutAddress, serviceEndpoints } from './serviceEndpoints.ts';
import { spreadOutages, type Outages, type SeparationTest } from './spreadOutages.ts';
import { hasStorage } from './standby.ts';
import { isServedByStandby } from '../model/services/standbys.ts';

type State = Pick<ViewContext, 'index' | 'managed' | 'simulation' | 'offerOf'>;

export interface ServiceSubject extends Subject {
  readonly element: Service | Mount;
}

/** What availability is analyzed for: the services of a group, and the mounts whose storage no service uses. */
export const subjectsOf = memoize((paths: PathContext): readonly ServiceSubject[] => {
  const { index } = paths;
  const services = index.all(Service).map((service) => subjectOf(service, paths));
  const used = new Set([
    ...services.flatMap(({ stack }) => stack.map(({ id }) => id)),
    ...index
      .all(Service)
      .flatMap((service) => service.standbyIds.flatMap((id) => mountsOfService(service, id, index)))
      .map(({ sourceId }) => sourceId),
  ]);
  const mounts = index.all(Mount).filter(({ sourceId }) => sourceId === undefined || !used.has(sourceId));
  return [...services, ...mounts.map((mount) => subjectOf(mount, paths))];
});

function subjectOf(element: Service | Mount, paths: PathContext): ServiceSubject {
  const { index } = paths;
  const mounts = isA(Service, element) ? mountsOfService(element, element.serverId, index) : [element];
  const sourceIds = mounts.flatMap(({ sourceId }) => sourceId ?? []);
  const storageIds = [...sourceIds, ...(isA(Service, element) ? rawStorageOf(element) : [])];
  return { element, serverIds: candidateServersOf(element), storageIds, stack: stackOf(storageIds, paths) };
}

/** The storage and everything below it. */
export function stackOf(storageIds: readonly ElementId[], paths: PathContext): readonly ElementBase[] {
  const ids = new Set<ElementId>(storageIds);
  // The loop also visits the ids that it adds.
  for (const id of ids) for (const below of paths.restsOn(id)) ids.add(below);
  return [...ids].flatMap((id) => paths.index.get(id) ?? []);
}

/** True if the element runs, has its storage and is reachable by clients, and its dependencies work. */
export function isAvailable(element: Dependent | Mount, state: State): boolean {
  const isAlone =
    isA(Mount, element) ||
    (!isA(Tier, element) && dependenciesOf(element, state.index).length + tiersOf(element, state.index).length === 0);
  return isAlone ? worksByItself(element, state) : !outagesOf(state).has(element.id);
}

/** The services, tiers and boxes that do not work in a simulated state. */
export const outagesOf = memoize((state: State): Outages =>
  spreadOutages(state.index, (one) => worksByItself(one, state) && !isSplit(one, state), separationTest(state)),
);

/** Undefined unless two places are cut off from each other. What is cut off from everything does not work by itself. */
export function separationTest(state: State): SeparationTest | undefined {
  const { index, simulation } = state;
  const hasCutLink = index.all(Subnet).some(({ id }) => simulation.failed.has(id));
  if (!hasCutLink && !simulation.isolations.some(({ fromId }) => fromId !== undefined)) return undefined;
  const wiring = wiringOf(index, simulation);
  const placesOf = (one: Service | Box): readonly ElementId[] => (isA(Box, one) ? [one.id] : activeHosts(one, state));
  return (a, b) => placesOf(a).every((here) => placesOf(b).every((there) => isSeparated(wiring, here, there)));
}

/** Nothing can rely on a service whose data is being written in two places. */
function isSplit(element: Dependent, state: State): boolean {
  return (
    isA(Service, element) &&
    dataMountOf(element, element.serverId, state.index) !== undefined &&
    runsInSeveralPartitions(element, state)
  );
}

/** Like `isAvailable`, but regardless of dependencies and members. */
export function worksByItself(element: Dependent | Mount, state: State): boolean {
  if (isCorrupted(element, state)) return false;
  if (isA(Tier, element) || isServedByStandby(element, state)) return true;
  if (isA(Box, element)) return !state.simulation.failed.has(element.id) && !isCutOff(element, element.id, state);
  return (
    activeHosts(element, state).some((id) => hasStorage(element, id, state) && !isCutOff(element, id, state)) &&
    !(isA(Service, element) ? unreachableIn(state).has(element.id) : isMountCutOff(element, state))
  );
}

/** True if a defect of the design corrupts the data of a storage element, mount or service. */
export function isCorrupted({ id }: ElementBase, { simulation }: Pick<State, 'simulation'>): boolean {
  return simulation.effects['corrupts-data'].has(id);
}

/** True if clients cannot reach a box, or a service on its server. Never true for a mount, which serves only its own server. */
function isCutOff(element: Service | Box | Mount, placeId: ElementId, { index, simulation }: State): boolean {
  return !isA(Mount, element) && isSeparated(wiringOf(index, simulation), placeId, ANY_CLIENT);
}

/** True if the service or mount is running in more than one cluster partition. */
export function runsInSeveralPartitions({ id }: Service | Mount, state: State): boolean {
  // Other software has its placements under the id of the service.
  return (
    inSeveralPartitions(state).has(id) ||
    (state.index.find(Service, id)?.failoverBy !== undefined && placementOf(state.simulation, id).apart === true)
  );
}

const inSeveralPartitions = memoize(({ managed, simulation }: State): ReadonlySet<ElementId> => {
  const apart = managed.filter(({ id, form }) => form.type !== 'clone' && placementOf(simulation, id).apart === true);
  return new Set(apart.flatMap(({ elementIds }) => elementIds));
});

/** The services whose addresses are all cut off or left behind. */
const unreachableIn = memoize((state: State): ReadonlySet<ElementId> => {
  const endpoints = serviceEndpoints(state);
  const open = new Set(endpoints.filter(({ closedWhile }) => closedWhile === undefined).map(({ service }) => service));
  const closed = endpoints.flatMap(({ service }) => (open.has(service) ? [] : service));
  return new Set([...closed, ...movedWithoutAddress(state)].map(({ id }) => id));
});

/** True for storage that only fences servers, and so holds nobody's data. SBD and SCSI reservations list their disks in `diskIds`. */
export function isFencingDisk(id: ElementId, paths: PathContext): boolean {
  return (
    paths.index.referrers(id).some(({ path }) => path[0] === 'diskIds') &&
    !paths.index.elements.some((one) => paths.restsOn(one.id).includes(id)) &&
    !subjectsOf(paths).some(({ storageIds }) => storageIds.includes(id))
  );
}
