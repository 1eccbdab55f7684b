// Removing a safeguard, or something that clients need, never improves a figure or meets a goal.
import { hash } from 'node:crypto';
import { patchElement } from '../../src/core/edits/edit.ts';
import { memoize } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import { SURVIVABLE } from '../../src/core/model/goal.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { NO_DATA } from '../../src/core/resilience/report.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { findShortfalls } from '../../src/core/resilience/shortfalls.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { isFull } from '../support/full.ts';
import { variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';
import { isNoSafeguard, whyReal } from './realGains.ts';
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

/** Each reduction costs an analysis, so the law tries this many for a design, unless the run is full. */
const TRIED = 3;

export const law: Law = (design) => {
  if (isFull) return allReductions(design);
  const all = reductionsOf(design);
  const first = variantFor(design, [...all.keys()]) ?? 0;
  const step = Math.ceil(all.length / TRIED);
  return all.filter((_, at) => at % step === first % step).flatMap((one) => violationsBy(one, design));
};

/** Many examples are the same design. */
const known = new Map<string, readonly string[]>();

export const allReductions: Law = (design) =>
  known.getOrInsertComputed(hash('sha256', printDesign(design)), () =>
    reductionsOf(design).flatMap((one) => violationsBy(one, design)),
  );

/** What does not work at all is repaired by removing the cause. */
const working = (report) => mainSubjects(report).filter(({ unavailability }) => unavailability !== null);

/** The examples of size limits repeat one server many times, and would take hours. The first two and the last of each type stand for the rest. */
const MAX_SERVERS = 24;

function triedIn(design: Design) {
  const all = Object.values(design.elements);
  const byType = Map.groupBy(all, ({ type }) => type);
  if ((byType.get('server')?.length ?? 0) <= MAX_SERVERS) return all;
  return [...byType.values()].flatMap((alike) => alike.filter((_, at) => at < 2 || at === alike.length - 1));
}

function reductionsOf(design: Design) {
  if (working(reportOf(design)).length === 0) return [];
  return triedIn(design).flatMap((element) => [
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
  if (isNoSafeguard(element, design, less)) return [];
  const open = (before, after) =>
    gains(before, after).filter((gain) => !whyReal({ ...gain, element, field, design, less }));
  let found = open(reportOf(design), reportOf(less));
  // Redundancy shows its worth only in pairs of failures.
  if (found.some(({ figure }) => figure.startsWith('unavailability')))
    found = open(pairReportOf(design), pairReportOf(less));
  return found.map(
    ({ figure, was, is }) =>
      `${label} improves ${figure} of ${was.name} from ${valueOf(was, figure)} to ${valueOf(is, figure)}.`,
  );
}

const pairReportOf = memoize((design: Design) => analyzeResilience(engine.simulate(design), 2));

const FIGURES = [
  'unavailability',
  'unavailabilityWithSiteLoss',
  'rtoSeconds',
  'worstRtoSeconds',
  'rtoGoal',
  'rpoSeconds',
];

/** Reports round to two digits. */
const PRECISION = 0.01;

/** `rtoGoal` is the strictest RTO goal that the service meets. */
function valueOf(service, figure: string): number {
  if (figure === 'rtoGoal') return service.missedFailovers.length > 0 ? Infinity : valueOf(service, 'worstRtoSeconds');
  return figure === 'rpoSeconds' && service.reasons.rpoSeconds === NO_DATA ? 0 : (service[figure] ?? Infinity);
}

function gains(before, after) {
  const missedIn = (report) =>
    findShortfalls({ survives: SURVIVABLE }, report).map((one) => `${one.service.id} ${one.criterion}`);
  const [old, now] = [before, after].map(missedIn);
  return working(before).flatMap((was) => {
    const is = mainSubjects(after).find(({ id }) => id === was.id);
    if (!is) return [];
    return [
      ...FIGURES.filter((figure) => valueOf(is, figure) < valueOf(was, figure) * (1 - PRECISION)),
      ...SURVIVABLE.filter((loss) => old.includes(`${was.id} ${loss}`) && !now.includes(`${was.id} ${loss}`)).map(
        (loss) => `survives-${loss}`,
      ),
    ].map((figure) => ({ figure, was, is }));
  });
}
