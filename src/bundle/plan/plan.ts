import type { ElementId } from '#core/model/element.ts';
import type { BundleEntry } from '../files/bundleEntry.ts';
import type { Impact, Outage } from './changeStep.ts';

/** A step as users and programs see it. */
export interface PlanStep {
  readonly title: string;
  readonly impact: Impact;
  readonly explanation?: string;
  readonly hosts: readonly string[];
  /** A shell test. If it succeeds on a host, the commands are skipped there. */
  readonly skipIf?: string;
  /** Bash commands, run as root on each host in turn. They use the functions of the plan's `lib.sh`. */
  readonly commands: readonly string[];
  /** For a manual step: the commands that the script does not run, and the changes to files as a unified diff. */
  readonly manualCommands?: readonly string[];
  readonly diff?: string;
  /** A shell test that the step worked. */
  readonly check?: string;
  /** The commands that revert the step. If there are none, `undoNote` says why. */
  readonly undo: readonly string[];
  readonly undoNote?: string;
  /** The cluster resources that the step stops, restarts, moves or demotes. */
  readonly restarts: readonly string[];
  readonly outage?: Outage;
  /** The elements of the target design that the step concerns. */
  readonly elementIds: readonly ElementId[];
}

/** The steps from a running cluster to a target design. */
export interface Plan {
  /** Set if the plan does not cover a change: what is left to the administrator, and the worst impact. */
  readonly warning?: string;
  readonly steps: readonly PlanStep[];
  /** What the plan assumes or leaves alone, as sentences. */
  readonly caveats: readonly string[];
  /** The ids of the added and changed elements in the target design, and the names of the removed ones. */
  readonly changes: {
    readonly addedIds: readonly ElementId[];
    readonly changedIds: readonly ElementId[];
    readonly removedNames: readonly string[];
  };
  /** The plan's folder: `README.md`, `plan.json`, `apply.sh` and the files that it uses. Without steps, it has at most `design.quorate.json`, the target with the identifiers that the hosts keep. */
  readonly files: readonly BundleEntry[];
}

/** Why there is no plan. `place` is a rule id, an element's name or a step's title. */
export interface PlanRefusal {
  readonly reason: 'design-has-errors' | 'unsafe-change' | 'cannot-generate';
  readonly problems: readonly { readonly place: string; readonly message: string }[];
}
