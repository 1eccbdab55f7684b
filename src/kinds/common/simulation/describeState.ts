import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatAllNames, formatName, joinNames } from '#core/rules/formatNames.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isClusterMount } from '../model/storage/dataMount.ts';
import { Mount, Server, Service } from '../model/elements/index.ts';
import { formatMountSource } from '../model/storage/formatStorageName.ts';
import { isCloned } from '../model/services/servicePlacement.ts';
import { activeHosts, currentHost } from './currentHost.ts';
import { isCorrupted } from './availability.ts';
import { describeDependencies } from './describeDependencies.ts';
import { describeMoved, describeUnreachable } from './describeReachability.ts';
import { isExternal, sourceOffer } from './externalStorage.ts';
import { movedWithoutAddress, serviceEndpoints } from './serviceEndpoints.ts';
import { hasStorage, standbyOf } from './standby.ts';
import { describeAssumedFailovers } from '../model/services/otherFailover.ts';

/** Describes which servers are up, what is mounted where, where services run, and which are unreachable. */
export function describeState(context: ViewContext): readonly string[] {
  const unreached = [...describeUnreachable(serviceEndpoints(context)), ...describeMoved(movedWithoutAddress(context))];
  return [
    ...describeIsolations(context),
    ...describeServers(context),
    ...describeMounts(context),
    ...describeServices(context),
    ...describeAssumedFailovers(context.index),
    ...unreached.map(({ text }) => text),
    ...describeDependencies(context).map(({ text }) => text),
  ];
}

function describeIsolations({ index, simulation }: ViewContext): readonly string[] {
  return simulation.isolations.map(({ elementId, fromId }) => {
    const other = fromId === undefined ? '' : ` from ${formatName(index, fromId)}`;
    return `${formatName(index, elementId)} is cut off${other}.`;
  });
}

function describeServers({ index, simulation }: ViewContext): readonly string[] {
  const stateOf = ({ id }: Server): string =>
    simulation.fenced.has(id) ? 'fenced' : simulation.failed.has(id) ? 'down' : 'up';
  return describeTogether(index.all(Server), stateOf, ({ name }) => name);
}

/** Mounts of the same storage at the same path share a sentence. */
function describeMounts(context: ViewContext): readonly string[] {
  const { index } = context;
  const mounts = index.all(Mount).filter((mount) => index.get(mount.sourceId) ?? isExternal(mount));
  return [...groupBy(mounts, ({ sourceId, path }) => `${sourceId} ${path}`).values()].map((alike) => {
    const source = index.get(alike[0].sourceId);
    const what = source ? formatMountSource(source, index) : 'External storage';
    const places = alike.map((mount) => ({ mount, ...currentHost(mount, context) })).filter(({ runs }) => runs);
    if (places.length === 0) return `${what} is not mounted${source ? '' : ` at ${alike[0].path}`}.`;
    const hosts = [...new Set(alike.flatMap((mount) => activeHosts(mount, context)))];
    const cutOff = hosts.filter((id) => sourceOffer(alike[0], id, context).access === 'none');
    const clauses = [
      `${what} is mounted at ${alike[0].path} on ${formatAllNames(index, hosts)}`,
      ...(alike.some((mount) => isActiveTwice(mount, context))
        ? ['these servers write independently (split brain)']
        : []),
      ...(cutOff.length > 0 ? [`${formatAllNames(index, cutOff)} cannot access it`] : []),
      ...(isCorrupted(alike[0], context) ? ['its data is corrupted'] : []),
      ...new Set(places.flatMap(({ mount }) => formatStandIn(mount, hosts, context))),
    ];
    return `${clauses.join('; ')}.`;
  });
}

function isActiveTwice(mount: Mount, context: ViewContext): boolean {
  return !isClusterMount(mount, context.index) && activeHosts(mount, context).length > 1;
}

function describeServices(context: ViewContext): readonly string[] {
  const placeOfService = (service: Service): string => {
    const { serverId, runs } = currentHost(service, context);
    if (!runs) return 'stopped';
    const hosts = activeHosts(service, context);
    if (isCorrupted(service, context))
      return `unusable on ${formatAllNames(context.index, hosts)}, because of corrupted data`;
    if (hosts.length > 1 || isCloned(service, context.index)) {
      const waiting = hosts.filter((id) => !hasStorage(service, id, context));
      const twice = isCloned(service, context.index) ? '' : ' at the same time (split brain)';
      const cutOff = waiting.length > 0 ? `; waiting for storage on ${formatAllNames(context.index, waiting)}` : '';
      return `running on ${formatAllNames(context.index, hosts)}${twice}${cutOff}`;
    }
    const does = hasStorage(service, serverId, context) ? 'running' : 'waiting for storage';
    const place = `${does} on ${formatName(context.index, serverId)}`;
    return [place, ...formatStandIn(service, [serverId], context)].join('; ');
  };
  return describeTogether(context.index.all(Service), placeOfService, ({ name }) => name);
}

/** Combines elements in the same state into one sentence: "alice and bob are up." */
function describeTogether<T>(
  items: readonly T[],
  stateOf: (item: T) => string,
  nameOf: (item: T) => string,
): readonly string[] {
  return [...groupBy(items, stateOf)].map(
    ([state, alike]) => `${joinNames([...new Set(alike.map(nameOf))])} ${alike.length === 1 ? 'is' : 'are'} ${state}.`,
  );
}

/** Names the server that would take over after the next failure, unless it is one of the current `hosts`. */
function formatStandIn(element: Mount | Service, hosts: readonly ElementId[], context: ViewContext): readonly string[] {
  const next = standbyOf(element, context);
  if (next === undefined || isCorrupted(element, context) || hosts.includes(next)) return [];
  const host = formatName(context.index, currentHost(element, context).serverId);
  return [`${formatName(context.index, next)} takes over if ${host} fails`];
}
