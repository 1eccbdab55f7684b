import type { Defect } from '../model/defect.ts';
import type { Design } from '../model/design.ts';
import type { Goal } from '../model/goal.ts';

/** The metrics of the worst service or storage. A metric is null if it is unknown for any of them. */
export interface Metrics {
  readonly downtimeMinutes: number | null;
  readonly downtimeWithSiteLossMinutes: number | null;
  readonly worstRtoSeconds: number | null;
  /** The number of single points of failure across all services, without logical elements such as a LUN. */
  readonly singlePointsOfFailure: number;
}

export interface ImprovementStep {
  readonly label: string;
  /** The hardware that the step adds, such as "2 × Switch". */
  readonly hardware: readonly string[];
  /** The downtime saved per year for the service that gains most. Negative if every service gets worse. */
  readonly savedMinutes: number;
  /** The metrics after this step and all earlier ones. */
  readonly after: Metrics;
}

/** The result of the search for a design that meets a goal. */
export interface Improvement {
  readonly goal: Goal;
  /** True if `design` meets the goal and has no error. */
  readonly isMet: boolean;
  /** True if no smaller set of remedies meets the goal. False if the goal is not met, or if there were too many sets to try. */
  readonly isSmallest: boolean;
  /** The findings that bear on `before`. */
  readonly defects: readonly Defect[];
  readonly before: Metrics;
  readonly steps: readonly ImprovementStep[];
  /** If the goal is not met: the requirements that are missed, and why. */
  readonly limits: readonly string[];
  /** What the goal leaves out, as one sentence. Empty if it leaves out nothing. */
  readonly omissions: string;
  /** Why the figures may be wrong, and the warnings that `design` still has. */
  readonly warnings: readonly string[];
  /** The design with all steps applied and with the goal stored. */
  readonly design: Design;
}
