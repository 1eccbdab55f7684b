import { once } from '../lazy.ts';
import type { Assumptions, ComponentClass } from '../model/assumptions.ts';
import type { CutSet } from './cutSets.ts';
import { solveFaultTree, type FaultTree } from './faultTree.ts';

export const HOURS_PER_YEAR = 8_760;

export interface Reliability {
  /** The share of time in which the component is down. */
  readonly unavailability: number;
  readonly failuresPerHour: number;
}

/** What determines the reliability of a component. */
export interface RatedComponent {
  /** The hardware class. Null for a logical element, such as a LUN, whose failure is simulated but has no probability. */
  readonly class: ComponentClass | null;
  readonly unavailability: number;
  /** Present for a box with a stated availability. It has no class, but a probability. */
  readonly isStated?: true;
  /** Present for a server without an OS disk. It has the failures of one besides its own. */
  readonly lacksOsDisk?: true;
}

/** The unavailability and failure rate of a component class. A component without a class, or with an MTBF of 0, never fails. */
export function reliabilityOf(componentClass: ComponentClass | undefined, assumptions: Assumptions): Reliability {
  const mtbf = componentClass ? assumptions[`${componentClass}MtbfHours`] : 0;
  if (!componentClass || mtbf === 0) return { unavailability: 0, failuresPerHour: 0 };
  const mttr = assumptions[`${componentClass}MttrHours`];
  return { unavailability: mttr / (mtbf + mttr), failuresPerHour: 1 / (mtbf + mttr) };
}

/** The reliability of one component. If only its unavailability is stated, each outage is taken to last as long as a manual recovery. */
export function componentReliability(component: RatedComponent, assumptions: Assumptions): Reliability {
  const { unavailability, isStated, lacksOsDisk } = component;
  if (isStated) return { unavailability, failuresPerHour: unavailability / (assumptions.manualRecoveryHours || 1) };
  const own = reliabilityOf(component.class ?? undefined, assumptions);
  if (!lacksOsDisk) return own;
  const disk = reliabilityOf('osDisk', assumptions);
  return {
    unavailability: 1 - (1 - own.unavailability) * (1 - disk.unavailability),
    failuresPerHour: own.failuresPerHour + disk.failuresPerHour,
  };
}

/** The reliability of a component as a service sees it, if a takeover ends each outage after some seconds. One that fails leaves it to the repair. */
export function withTakeover(own: Reliability, seconds: number, { coveragePercent }: Assumptions): Reliability {
  const shortened = Math.min(own.unavailability, (own.failuresPerHour * seconds) / 3_600);
  const share = coveragePercent / 100;
  return { ...own, unavailability: share * shortened + (1 - share) * own.unavailability };
}

/** A single failure that a service survives after a pause. */
export interface Interruption {
  readonly componentId: string;
  readonly seconds: number;
  /** True for a failover, which can fail. False for an I/O stall, which always ends. */
  readonly isFailover: boolean;
}

/** How much of the unavailability would go away if one component never failed. */
export interface Contribution {
  readonly elementId: string;
  readonly unavailability: number;
  readonly birnbaum: number;
}

export interface Downtime {
  /** The fraction of time in which all components of at least one cut set are down. */
  readonly staticUnavailability: number;
  /** The fraction of time lost to failovers and stalls, including the manual recovery from a failed failover or a split brain. */
  readonly failoverUnavailability: number;
  /** The expected number of outages per year, from cut sets and from failed failovers. */
  readonly outagesPerYear: number;
  /** Each component's contribution to the unavailability, largest first. */
  readonly contributions: readonly Contribution[];
}

/** After a split brain, a manual recovery follows the repair. */
export function estimateDowntime(
  cutSets: readonly Pick<CutSet, 'elementIds' | 'status'>[],
  interruptions: readonly Interruption[],
  reliability: (componentId: string) => Reliability,
  { coveragePercent, manualRecoveryHours }: Assumptions,
): Downtime {
  const rated = cutSets.filter(({ elementIds }) => elementIds.every((id) => reliability(id).failuresPerHour > 0));
  const treeOf = (some: typeof rated): FaultTree =>
    solveFaultTree(
      some.map(({ elementIds }) => elementIds),
      (id) => reliability(id).unavailability,
    );
  const [tree, splits] = [treeOf(rated), treeOf(rated.filter(({ status }) => status === 'split-brain'))];
  const paused = new Map(interruptions.map((one) => [one.componentId, one]));
  const rows = [...new Set([...rated.flatMap(({ elementIds }) => elementIds), ...paused.keys()])].map((elementId) => {
    const { unavailability, failuresPerHour } = reliability(elementId);
    const { seconds = 0, isFailover = false } = paused.get(elementId) ?? {};
    const failing = isFailover ? 1 - coveragePercent / 100 : 0;
    const manual = failing + splits.importanceOf(elementId);
    const pauses = failuresPerHour * (((1 - failing) * seconds) / 3_600 + manual * manualRecoveryHours);
    return { elementId, unavailability, failuresPerHour, failing, pauses };
  });
  // Most estimates are read only for their totals.
  const weighted = once(() => rows.map((row) => ({ ...row, birnbaum: tree.importanceOf(row.elementId) })));
  return {
    staticUnavailability: tree.probability,
    failoverUnavailability: rows.reduce((sum, { pauses }) => sum + pauses, 0),
    get outagesPerYear() {
      return (
        weighted().reduce((sum, row) => sum + row.failuresPerHour * (row.birnbaum + row.failing), 0) * HOURS_PER_YEAR
      );
    },
    get contributions() {
      return weighted()
        .map(({ elementId, unavailability, birnbaum, pauses }) => ({
          elementId,
          unavailability: birnbaum * unavailability + pauses,
          birnbaum,
        }))
        .filter(({ unavailability }) => unavailability > 0)
        .sort((a, b) => b.unavailability - a.unavailability);
    },
  };
}
