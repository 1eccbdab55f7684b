import { memoize } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { SubjectRole } from '#core/resilience/report.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { isolationId } from '#core/simulation/isolations.ts';
import type { PathContext } from '#core/storage/offer.ts';
import {
  belongsToEnd,
  Box,
  currentHost,
  isEntryPoint,
  membersOf,
  Mount,
  Site,
  stackOf,
  Standby,
  subjectsOf,
  Tier,
  tiersOf,
  withRequired,
  type ServiceSubject,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ServedStorage, Subject } from '#kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';

export interface StorageSubject extends Subject {
  readonly served: ServedStorage;
}

/** A tier, or a box at which dependencies start. It has no storage of its own, and `serverIds` are those of everything that it relies on. */
export interface CompositeSubject extends Subject {
  readonly element: Tier | Box;
  /** The services that it can rely on. */
  readonly required: readonly ServiceSubject[];
}

export type ReportSubject = ServiceSubject | StorageSubject | CompositeSubject;

/** The services and mounts of a group, followed by the storage that clients use directly, the tiers and the users. */
export const reportSubjectsOf = memoize((paths: PathContext): readonly ReportSubject[] => {
  const { index } = paths;
  const services = subjectsOf(paths);
  const storage = index.elements.flatMap((element): StorageSubject[] => {
    const served = servedStorageOf(element, paths);
    if (!served) return [];
    const storageIds = [element.id];
    return [{ element, served, serverIds: served.serverIds, storageIds, stack: stackOf(storageIds, paths) }];
  });
  const below = storage.flatMap(({ stack }) => stack.slice(1));
  const mounted = stackOf(
    index.all(Mount).flatMap(({ sourceId }) => sourceId ?? []),
    paths,
  );
  const used = new Set([...services.flatMap(({ stack }) => stack), ...below, ...mounted]);
  const ofClients = new Set(services.filter((one) => isClient(one, paths)).flatMap(({ stack }) => stack));
  // SBD and SCSI reservation fence devices list their disks in the `diskIds` field.
  const isFenceDisk = ({ id }: ElementBase): boolean => index.referrers(id).some(({ path }) => path[0] === 'diskIds');
  const isSubject = ({ element, served }: StorageSubject): boolean =>
    used.has(element) ? served.access === 'network' && ofClients.has(element) : !isFenceDisk(element);
  const composites = [...index.all(Tier), ...index.all(Box).filter((box) => isEntryPoint(box, index))].map(
    (element): CompositeSubject => {
      const needed: ReadonlySet<ElementBase> = withRequired(element, index);
      const required = services.filter((one) => needed.has(one.element));
      const serverIds = [...new Set(required.flatMap((one) => one.serverIds))];
      return { element, required, serverIds, storageIds: [], stack: [] };
    },
  );
  return [...services, ...storage.filter(isSubject), ...composites];
});

export function servedStorageOf(element: ElementBase, paths: PathContext): ServedStorage | undefined {
  return resilienceOfKinds.flatMap((kind) => kind.servedStorage?.(element, paths) ?? [])[0];
}

export function roleOf(subject: ReportSubject, paths: PathContext): SubjectRole {
  if ('served' in subject) return 'storage';
  if ('required' in subject) return isA(Tier, subject.element) ? 'tier' : 'users';
  if (tiersOf(subject.element, paths.index).length > 0) return 'member';
  return isClient(subject, paths) ? 'client' : 'service';
}

/** True for a subject at the standby end of a link, unless it is also production, as with two that stand by for each other. */
export function isStandby(id: ElementId, index: DesignIndex): boolean {
  const links = index.all(Standby);
  const line = links.length === 0 ? [] : ancestorsOf(index, id);
  // The index of a group may lack the other end of a link.
  const isAt = (end: ElementBase | undefined): boolean =>
    Boolean(end && line[0] && (belongsToEnd(line[0], end, index) || (!isA(Site, end) && line.includes(end))));
  return links.some((one) => isAt(index.get(one.standbyId))) && !links.some((one) => isAt(index.get(one.productionId)));
}

function isClient({ stack, serverIds }: ServiceSubject, paths: PathContext): boolean {
  return serverIds.length === 1 && stack.some((storage) => servedStorageOf(storage, paths)?.access === 'network');
}

export function nameOfSubject({ element }: ReportSubject, { index }: PathContext): string {
  const hasNamesake = tiersOf(element, index).some((tier) =>
    membersOf(tier, index).some((one) => one !== element && one.name === element.name),
  );
  return isA(Mount, element) || hasNamesake ? formatQualifiedName(element, index) : element.name;
}

/** The server, filer or controller that runs a subject. Undefined for storage that nothing serves. */
export function hostOf(subject: ServiceSubject | StorageSubject, view: ViewContext): ElementId | undefined {
  return 'served' in subject ? subject.served.hostsIn(view)[0] : currentHost(subject.element, view).serverId;
}

/** The isolations of servers that a finding makes a split brain for a subject, whichever side wins in the simulation. */
export function unfencedIsolationsOf(subject: ReportSubject, { simulation }: ViewContext): readonly string[] {
  return ('required' in subject ? subject.required : [subject])
    .filter(({ element }) => simulation.effects['risks-split-brain'].has(element.id))
    .flatMap(({ serverIds }) => serverIds.map((elementId) => isolationId({ elementId })));
}
