// The exceptions of `lessIsNotBetter.law.ts`.
import type { Design } from '../../src/core/model/design.ts';
import { countedPoints } from '../../src/core/resilience/countedCutSets.ts';
import { NO_DATA } from '../../src/core/resilience/report.ts';
import { diffFindings } from '../../src/core/rules/diffFindings.ts';
import { engine } from '../../src/engine/engine.ts';
import { dataMountOf, floatingAddressesOf, groupOf, presetOf, Service } from '../../src/kinds/common/index.ts';
import { reportOf } from './reportOf.ts';

/** A service, tier or box is work or a dependency, and a location or failure domain states a shared risk. With less of them, any gain is real. */
export function isNoSafeguard(element, design: Design, less: Design): boolean {
  const isWork = ({ id, type }) => ['service', 'tier', 'box'].includes(type) && !less.elements[id];
  return (
    (['site', 'failure-domain'].includes(element.type) && element.sort !== 'switch') ||
    Object.values(design.elements).some(isWork)
  );
}

/**
 * Why a gain is real, if it is: what was taken away is neither a safeguard nor needed, or it has a price. `was` and `is` are the results of one
 * subject in `design` and in `less`, from which `element` or its `field` was taken.
 */
export function whyReal({ figure, was, is, element, field, design, less }): string | undefined {
  const lostTypes = Object.values(design.elements).flatMap(({ id, type }) => (less.elements[id] ? [] : type));
  const lost = (...types: string[]) => types.some((type) => lostTypes.includes(type));
  const isRto = /rto/i.test(figure);
  const isPause =
    isRto || (figure.startsWith('unavailability') && is.staticUnavailability > was.staticUnavailability * 0.99);
  const left = Object.values(less.elements);
  const isInFabric = (id?: string) =>
    id && Object.values(design.elements).some((one) => one.type === 'san-switch' && one.networkId === id);
  const newPoints = is.singlePointsOfFailure.filter((id) => !was.singlePointsOfFailure.includes(id));
  const reasons = {
    'A design with an error meets no goal.': () => /^(rtoGoal|survives)/.test(figure) && hasErrors(less),
    'A service that leaves a group no longer delays the others.': () =>
      (element.type === 'service' && was.id !== element.id && (was.role === 'service' || isRto)) ||
      (isRto && companionsOf(was.id, less) < companionsOf(was.id, design)),
    'A service without data needs no storage, and static content can be on each server.': () =>
      lost('mount', 'drbd-volume', 'lun') &&
      (is.reasons.rpoSeconds === NO_DATA || (is.role !== 'service' && hasLocalContent(less))),
    'A mount without an address has no clients.': () =>
      design.elements[was.id].type === 'mount' && addressesOf(was.id, less) < addressesOf(was.id, design),
    'Storage that is in no site counts as remote from servers that are in one.': () =>
      lost('export', 'mount', 'lun') && isPartlyInSites(design),
    'A redundant part costs a pause: for its failure, its share of the token timeout, its vote, or its attempt to fence.':
      () =>
        (lost('member', 'quorum-device', 'fence-device', 'san-path', 'san-initiator') ||
          isInFabric(element.networkId)) &&
        isPause,
    'Without multipath, each server is left with one path, and another one can happen to be better.': () =>
      lost('san-path') && left.some(({ multipath }) => multipath === 'off'),
    'Where nothing fences, a further replica, or a Corosync link that outlasts the replication, is one more chance of a split brain.':
      () => lost('drbd-replica', 'disk', 'network') && unfencedIn(is) < unfencedIn(was),
    'A resource whose data is corrupted anyway can only do harm to its neighbors.': () =>
      reportOf(design).defects.some(({ effect }) => effect?.type === 'corrupts-data'),
    'A volume that nothing mounts has no writes to protect.': () =>
      element.type === 'drbd-resource' && field === 'fencing' && was.role === 'storage' && isPause,
    'Two instances of a service without data do no harm.': () =>
      field === 'failoverBy' && is.reasons.rpoSeconds === NO_DATA && isPause,
    'A server in several client networks can be reached in any of them.': () =>
      figure === 'survives-switch' &&
      left.filter(({ type, purpose }) => type === 'network' && purpose === 'client').length > 1,
    'A quorum of more than a majority adds no safety.': () =>
      field === 'quorumType' &&
      element.quorumType === 'fixed' &&
      (element.quorumCount ?? element.setSize) > element.setSize / 2 + 1,
    'The longest pause was that for the failure of the element itself.': () =>
      isRto && figure !== 'rtoSeconds' && design.elements[was.worstRtoCauseId] && !less.elements[was.worstRtoCauseId],
    'Protocol A does not wait for the peer, and has no RPO.': () =>
      element.type === 'drbd-resource' && field === 'protocol' && is.rpoSeconds === null && isPause,
    'Two safeguards prevent a split brain, and one remains.': () =>
      (element.type === 'drbd-resource' &&
        ['fencing', 'quorum'].includes(field) &&
        element.fencing !== 'dont-care' &&
        element.quorum !== 'off') ||
      (['noQuorumPolicy', 'waitForAll'].includes(field) && element.fencing === 'on') ||
      field === 'serverQuorum',
    'With two replicas, client quorum makes the first one indispensable. Without it, the volume has an error and meets no goal.':
      () => field === 'quorumType' && element.setSize === 2,
    'The switch of an iSCSI fabric still counts without its network.': () => isInFabric(element.id),
    'A location can be cut off only from something outside it.': () =>
      lost('server') &&
      was.failures.some(
        ({ elementId }) =>
          elementId.startsWith('isolate:') &&
          design.elements[elementId.slice(8)]?.type === 'site' &&
          !is.failures.some((one) => one.elementId === elementId),
      ),
    'The RTO covers the failures that are survived, and fewer are. A goal may ignore only those that no failover could cover.':
      () => isRto && newPoints.length > 0,
    'The typical failure is that of a server which is already out of use.': () =>
      isRto && was.status === 'available' && is.status === 'degraded',
    'One copy, server or writer cannot have a split brain. The downtime rises instead, or a client is down.': () =>
      was.failures.some(({ status }) => status === 'split-brain') &&
      ((figure === 'rpoSeconds' && is.unavailability > was.unavailability) || clientsIn(less) < clientsIn(design)),
    'If the only Corosync link is in a client network, the loss of a link causes a failover.': () =>
      lost('network') &&
      left.some(
        ({ ringNetworkIds: [id, other] = [] }) =>
          id &&
          !other &&
          (less.elements[id].purpose === 'client' ||
            left.filter(({ type, purpose }) => type === 'network' && purpose !== 'management').length === 1),
      ),
    'So does the only SAN path, if it is in a client network.': () =>
      lost('san-path') &&
      was.missedFailovers.length > is.missedFailovers.length &&
      left.some(({ id, purpose }) => purpose === 'client' && isInFabric(id)),
    'Without a failover, there is none that could lose data.': () =>
      figure === 'rpoSeconds' && stopsWithServer(is, less) && !stopsWithServer(was, design),
    'What stops with a server either way gains nothing from a cluster, further storage or an unfenced standby.': () =>
      stopsWithServer(was, design) &&
      stopsWithServer(is, less) &&
      (linksOf(is, less) >= linksOf(was, design) ||
        !['network', 'address'].includes(element.type) ||
        was.failures.some(({ isUnfenced }) => isUnfenced)),
    'It removes the cause of an error or warning, and is no safeguard against a split brain.': () =>
      !(field === 'fencing' || (field === 'quorumType' && !hasErrors(design))) &&
      (isRepair(design, less) || (was.status === 'degraded' && is.status === 'available')),
  };
  return Object.entries(reasons).find(([, applies]) => applies())?.[0];
}

const unfencedIn = ({ failures }): number => failures.filter(({ isUnfenced }) => isUnfenced).length;

function stopsWithServer(service, design: Design): boolean {
  return countedPoints(service).some((id) => design.elements[id]?.type === 'server');
}

function hasErrors(design: Design): boolean {
  return engine.analyze(design).findings.some(({ severity }) => severity === 'error');
}

/** How many links and networks, drawn or implied, are single points of failure. */
function linksOf({ singlePointsOfFailure }, design: Design): number {
  const { components } = reportOf(design);
  return components.filter((one) => ['link', 'network'].includes(one.class!) && singlePointsOfFailure.includes(one.id))
    .length;
}

function clientsIn(design: Design): number {
  return reportOf(design).services.filter(({ role, availability }) => role === 'client' && availability !== null)
    .length;
}

function hasLocalContent(design: Design): boolean {
  const { index } = engine.analyze(design);
  return index.all(Service).some((one) => presetOf(one).data === 'static' && !dataMountOf(one, one.serverId, index));
}

function addressesOf(id: string, design: Design): number {
  const { index } = engine.analyze(design);
  const group = groupOf(id, index);
  return group ? floatingAddressesOf(group, index).length : 0;
}

function companionsOf(id: string, design: Design): number {
  return groupOf(id, engine.analyze(design).index)?.services.length ?? 0;
}

function isPartlyInSites(design: Design): boolean {
  const { implied, components } = reportOf(design);
  return implied.length > 0 && components.some((one) => one.class === 'site');
}

function isRepair(design: Design, less: Design): boolean {
  const { gone } = diffFindings(engine.analyze(design).findings, engine.analyze(less).findings);
  return gone.some(({ severity }) => severity !== 'info');
}
