import type { ConfigFragment } from '#bundle/files/configFragment.ts';
import type { DeploymentPart } from '#bundle/runbook/deployment.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { Identifier } from '#core/model/identifiers.ts';
import type { ViewContext } from './kind.ts';
import type { KindPlanner } from './kindPlanner.ts';
import type { RunningState } from './runningState.ts';

/** Generates a kind's files for a design without failures. It is separate from `Kind` so that the page does not have to load it. */
export interface KindGenerator {
  configs(context: ViewContext): readonly ConfigFragment[];
  /** The packages, ports, secrets and steps that deploy the design on fresh hosts. The runbook and the playbook are generated from them. */
  deploy(context: ViewContext): DeploymentPart;
  /**
   * A part of a group in which the failure and the repair of an element log the same steps as in the whole group. Its drill simulates only that part.
   * Undefined if the kind knows of none.
   */
  reachOfLoss?(elementId: ElementId, group: ViewContext): readonly ElementBase[] | undefined;
  /** @throws ConfigProblem if the files would lose imported configuration. A plan edits the live configuration, so only a bundle asks. */
  requireComplete?(context: ViewContext): void;
  /** An element's imported statements with other element ids in them. */
  translateStatements?(element: ElementBase, idOf: (id: ElementId) => ElementId): ElementBase;
  /** The ids, names and numbers under which running hosts know the kind's elements. A plan carries them over. */
  identifiers?(context: ViewContext): readonly Identifier[];
  /** Without a planner, every change to the kind's elements is a manual step. */
  readonly plan?: KindPlanner;
  readonly runningState?: (context: ViewContext) => RunningState;
}
