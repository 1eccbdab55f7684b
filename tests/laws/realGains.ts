// The exceptions of `lessIsNotBetter.law.ts`.
import type { Design } from '../../src/core/model/design.ts';
import { countedPoints } from '../../src/core/resilience/countedCutSets.ts';
import { NO_DATA } from '../../src/core/resilience/report.ts';
import { MINUTES_PER_YEAR } from '../../src/core/resilience/shortfalls.ts';
import { diffFindings } from '../../src/core/rules/diffFindings.ts';
import { engine } from '../../src/engine/engine.ts';
import { dataMountOf, presetOf, Service } from '../../src/kinds/common/index.ts';
import { reportOf } from './reportOf.ts';

/**
 * True if a gain is real, because what was taken away is neither a safeguard nor needed, or because it has a price. `was` and `is` are the results
 * of one subject in `design` and in `less`, from which `element` or its `field` was taken.
 */
export function isRealGain({ figure, was, is, element, field, design, less }): boolean {
  const lostTypes = Object.values(design.elements).flatMap(({ id, type }) => (less.elements[id] ? [] : type));
  const lost = (...types: string[]) => types.some((type) => lostTypes.includes(type));
  const isRto = /rtoSeconds/i.test(figure);
  const minutes = figure.startsWith('unavailability') ? (was[figure] - is[figure]) * MINUTES_PER_YEAR : Infinity;
  const left = Object.values(less.elements);
  return (
    // There is less to do. A service, tier or box is work or a dependency, and a service that leaves a group no longer delays the others.
    lost('service', 'tier', 'box') ||
    (element.type === 'service' && was.id !== element.id && (was.role === 'service' || isRto)) ||
    // Static content can be on each server, a service without data needs no storage, and a mount without an address has no clients.
    (lost('mount', 'drbd-volume', 'lun') &&
      (is.reasons.rpoSeconds === NO_DATA || (is.role !== 'service' && hasLocalContent(less)))) ||
    (design.elements[was.id].type === 'mount' && losesAddress(design, less)) ||
    // A location or failure domain states a shared risk. Reports and goals say which ones a design does not specify.
    (['site', 'failure-domain'].includes(element.type) && element.sort !== 'switch') ||
    // Storage that is in no site counts as remote from servers that are in one.
    (lost('export', 'mount', 'lun') && isPartlyInSites(design)) ||
    // Removing what keeps a service from starting, or what an error or warning is about, is a repair.
    was.unavailability === null ||
    (field !== 'fencing' && isRepair(design, less)) ||
    // What already stops with one of its servers gains nothing from a cluster, from further storage or from an unfenced standby.
    (countedPoints(was).some((id) => design.elements[id]?.type === 'server') &&
      (linksOf(is, less) >= linksOf(was, design) ||
        !['network', 'address'].includes(element.type) ||
        was.failures.some(({ isUnfenced }) => isUnfenced))) ||
    // A redundant part costs a pause: for its own failure, for its share of the token timeout, for its vote, or for its attempt to fence.
    (lost('member', 'quorum-device', 'fence-device', 'san-path') && isRto) ||
    (lost('member', 'san-path') && minutes < 5) ||
    (figure === 'worstRtoSeconds' && design.elements[was.worstRtoCauseId] && !less.elements[was.worstRtoCauseId]) ||
    // DRBD pauses writes for its peer and its fence-peer handler. Without that, the RPO is unknown, or it is an error unless there is quorum.
    (element.type === 'drbd-resource' && ['fencing', 'protocol'].includes(field) && (isRto || minutes < 2)) ||
    // DRBD quorum stops a node that fencing would keep safe as well.
    (field === 'quorum' && element.fencing !== 'dont-care') ||
    // The RTO is that of the failures that are survived. Where fewer are, the downtime rises, and an RTO goal names them.
    (isRto && is.unavailability > was.unavailability * 1.01) ||
    (isRto && is.singlePointsOfFailure.some((id) => !was.singlePointsOfFailure.includes(id))) ||
    // The typical failure is that of a server which is already out of use. The status shows that.
    (figure === 'rtoSeconds' && was.status === 'available' && is.status === 'degraded') ||
    // What is left with one copy, one server or one writer cannot have a split brain. Its downtime rises instead, or a client is down.
    (was.failures.some(({ status }) => status === 'split-brain') &&
      ((figure === 'rpoSeconds' && is.unavailability > was.unavailability) || clientsIn(less) < clientsIn(design))) ||
    // If Corosync and the clients share their only network, the loss of a link causes a failover instead of an outage.
    (lost('network') &&
      left.some(({ ringNetworkIds }) => ringNetworkIds?.length === 1) &&
      left.filter(({ type, purpose }) => type === 'network' && purpose !== 'management').length === 1)
  );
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

function losesAddress(design: Design, less: Design): boolean {
  return Object.values(design.elements).some(({ id, followsId }) => followsId && !less.elements[id]?.followsId);
}

function isPartlyInSites(design: Design): boolean {
  const { implied, components } = reportOf(design);
  return implied.length > 0 && components.some((one) => one.class === 'site');
}

function isRepair(design: Design, less: Design): boolean {
  const { gone } = diffFindings(engine.analyze(design).findings, engine.analyze(less).findings);
  return gone.some(({ severity }) => severity !== 'info');
}
