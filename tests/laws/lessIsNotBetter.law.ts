// Removing a safeguard, or something that clients need, never improves a figure or meets a goal.
import { patchElement } from '../../src/core/edits/edit.ts';
import { memoize } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import { SURVIVABLE } from '../../src/core/model/goal.ts';
import { countedPoints } from '../../src/core/resilience/countedCutSets.ts';
import { NO_DATA } from '../../src/core/resilience/report.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { findShortfalls, MINUTES_PER_YEAR } from '../../src/core/resilience/shortfalls.ts';
import { diffFindings } from '../../src/core/rules/diffFindings.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { dataMountOf, presetOf } from '../../src/kinds/common/index.ts';
import { variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';
import { reportOf } from './reportOf.ts';

/** For each type of element, the values that turn a safeguard off. */
const OFF: Record<string, Record<string, unknown>> = {
  cluster: { fencing: 'off', noQuorumPolicy: 'ignore', waitForAll: 'off' },
  'drbd-resource': { fencing: 'dont-care', quorum: 'off', protocol: 'A' },
  'gluster-volume': { quorumType: 'none', serverQuorum: 'off', selfHeal: 'off', backupServers: 'none' },
  'san-array': { multipath: 'off' },
  filer: { heads: 'single' },
  export: { commit: 'async', recovery: 'soft' },
  'floating-address': { monitor: undefined, followsId: undefined },
  address: { linkType: undefined },
  disk: { raid: undefined },
  box: { availabilityPercent: undefined },
  service: { standbyIds: [], failoverBy: 'keepalived' },
  mount: { standbyIds: [] },
};

const findingsOf = (design: Design) => engine.analyze(design).findings;
const isDowntime = (figure: string) => figure.startsWith('unavailability');
const isRto = (figure: string) => /rtoSeconds/i.test(figure);

/** The gains that are real, because what is removed is neither a safeguard nor needed, or because it has a price. */
const EXCEPTIONS: Record<string, (gain) => boolean> = {
  'A service, tier or box is work or a dependency. Without it, less has to start and less has to work.': ({
    lostTypes,
  }) => ['service', 'tier', 'box'].some((type) => lostTypes.has(type)),
  'A service that leaves a resource group no longer delays the others.': ({ element, figure, was }) =>
    element.type === 'service' && was.id !== element.id && (was.role === 'service' || isRto(figure)),
  'Static content can be on each server, and a service that keeps no data needs no storage.': ({
    lostTypes,
    is,
    less,
  }) =>
    ['mount', 'drbd-volume', 'lun'].some((type) => lostTypes.has(type)) &&
    (is.reasons.rpoSeconds === NO_DATA ||
      Object.values(less.elements).some(
        (one) =>
          one.type === 'service' &&
          presetOf(one).data === 'static' &&
          !dataMountOf(one, one.serverId, engine.analyze(less).index) &&
          is.role !== 'service',
      )),
  'A location or failure domain states a shared risk. Reports and goals say which ones a design does not specify.': ({
    element,
  }) => ['site', 'failure-domain'].includes(element.type) && element.sort !== 'switch',
  'Removing what keeps a service from starting, or what an error or warning is about, is a repair.': ({
    was,
    field,
    design,
    less,
  }) =>
    was.unavailability === null ||
    (field !== 'fencing' &&
      diffFindings(findingsOf(design), findingsOf(less)).gone.some(({ severity }) => severity !== 'info')),
  'What already stops with one of its servers gains nothing from a cluster, from further storage or from an unfenced standby.':
    ({ element, was }) =>
      countedPoints(was).includes(was.activeServerId) &&
      (!['network', 'address'].includes(element.type) || was.failures.some(({ isUnfenced }) => isUnfenced)),
  'Fewer nodes have a shorter token timeout and need no quorum device vote, and fewer fence devices are tried in less time.':
    ({ lostTypes, figure }) =>
      isRto(figure) && ['member', 'quorum-device', 'fence-device'].some((type) => lostTypes.has(type)),
  'The RTO is that of the failures that are survived. Where fewer are, the downtime rises, and an RTO goal names them.':
    ({ figure, was, is }) =>
      isRto(figure) && is.singlePointsOfFailure.some((id) => !was.singlePointsOfFailure.includes(id)),
  'The failure with the longest pause was that of the element itself.': ({ figure, was, less }) =>
    figure === 'worstRtoSeconds' &&
    was.worstRtoCauseId !== null &&
    !was.worstRtoCauseId.includes(':') &&
    !less.elements[was.worstRtoCauseId],
  'If Corosync and the clients share their only network, the loss of a link causes a failover instead of an outage.': ({
    lostTypes,
    less,
  }) =>
    lostTypes.has('network') &&
    Object.values(less.elements).some(({ ringNetworkIds }) => ringNetworkIds?.length === 1) &&
    Object.values(less.elements).filter(({ type, purpose }) => type === 'network' && purpose !== 'management')
      .length === 1,
  'DRBD pauses writes for its peer and its fence-peer handler. Without that, the RPO is unknown, or it is an error unless there is quorum.':
    ({ element, field, figure, was, is }) =>
      element.type === 'drbd-resource' &&
      ['fencing', 'protocol'].includes(field) &&
      (isRto(figure) || (was[figure] - is[figure]) * MINUTES_PER_YEAR < 2),
  'What is left with one copy or one server cannot have a split brain. Its downtime rises instead.': ({
    figure,
    was,
    is,
  }) =>
    figure === 'rpoSeconds' &&
    was.failures.some(({ status }) => status === 'split-brain') &&
    is.unavailability > was.unavailability,
  'Storage that is in no site counts as remote from servers that are in one. Without it, they need one site fewer.': ({
    lostTypes,
    design,
  }) =>
    ['export', 'mount', 'lun'].some((type) => lostTypes.has(type)) &&
    reportOf(design).implied.length > 0 &&
    reportOf(design).components.some((one) => one.class === 'site'),
  'The loss of each node pauses the others for some minutes a year in all.': ({ lostTypes, figure, was, is }) =>
    isDowntime(figure) && lostTypes.has('member') && (was[figure] - is[figure]) * MINUTES_PER_YEAR < 5,
};

/** Each reduction costs an analysis, so the law tries this many for a design. `allReductions` tries all. */
const TRIED = 3;

export const law: Law = (design) => {
  const all = reductionsOf(design);
  const first = variantFor(design, [...all.keys()]) ?? 0;
  const step = Math.ceil(all.length / TRIED);
  return all.filter((_, at) => at % step === first % step).flatMap((one) => violationsBy(one, design));
};

export const allReductions: Law = (design) => reductionsOf(design).flatMap((one) => violationsBy(one, design));

function reductionsOf(design: Design) {
  if (mainSubjects(reportOf(design)).length === 0) return [];
  return Object.values(design.elements).flatMap((element) => [
    { element, label: `Removing ${element.type} ${element.id}`, reduce: () => engine.remove(design, [element.id]) },
    ...Object.entries(OFF[element.type] ?? {})
      .filter(([field, value]) => JSON.stringify(element[field]) !== JSON.stringify(value))
      .map(([field, value]) => ({
        element,
        field,
        label: `Setting ${element.type}.${field} of ${element.id}`,
        reduce: () => patchElement(design, element.id, { [field]: value }),
      })),
  ]);
}

function violationsBy({ element, field, label, reduce }, design: Design): string[] {
  const less = reduce();
  const lostTypes = new Set(Object.values(design.elements).flatMap(({ id, type }) => (less.elements[id] ? [] : type)));
  const open = (before, after) =>
    gains(before, after).filter(
      (gain) =>
        !Object.values(EXCEPTIONS).some((applies) => applies({ ...gain, element, field, lostTypes, design, less })),
    );
  let found = open(reportOf(design), reportOf(less));
  // Redundancy shows its worth only in pairs of failures.
  if (found.some(({ figure }) => isDowntime(figure))) found = open(pairReportOf(design), pairReportOf(less));
  return found.map(
    ({ figure, was, is }) => `${label} improves ${figure} of ${was.name} from ${was[figure]} to ${is[figure]}.`,
  );
}

const pairReportOf = memoize((design: Design) => analyzeResilience(engine.simulate(design), 2));

const FIGURES = ['unavailability', 'unavailabilityWithSiteLoss', 'rtoSeconds', 'worstRtoSeconds', 'rpoSeconds'];

/** Reports round to two digits. */
const PRECISION = 0.01;

function gains(before, after) {
  const missedIn = (report) =>
    findShortfalls({ survives: SURVIVABLE }, report).map((one) => `${one.service.id} ${one.criterion}`);
  const [old, now] = [before, after].map(missedIn);
  const valueOf = (service, figure) =>
    figure === 'rpoSeconds' && service.reasons.rpoSeconds === NO_DATA ? 0 : (service[figure] ?? Infinity);
  return mainSubjects(before).flatMap((was) => {
    const is = mainSubjects(after).find(({ id }) => id === was.id);
    if (!is) return [];
    return [
      ...FIGURES.filter((figure) => valueOf(is, figure) < valueOf(was, figure) * (1 - PRECISION)),
      ...SURVIVABLE.filter((loss) => old.includes(`${was.id} ${loss}`) && !now.includes(`${was.id} ${loss}`)).map(
        (loss) => `survives-${loss}`,
      ),
    ].map((figure) => ({ figure, was, is, after }));
  });
}
