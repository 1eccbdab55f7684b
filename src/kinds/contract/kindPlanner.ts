import type { ConfigFile } from '#bundle/files/configFragment.ts';
import type { ChangeStep, ExpectedConfig, HealthCheck } from '#bundle/plan/changeStep.ts';
import type { Deployment, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { ViewContext } from './kind.ts';

/** An element that is added (no `before`), removed (no `after`) or changed. It has the same id on both sides. */
export interface ElementChange {
  readonly id: ElementId;
  readonly before: ElementBase | undefined;
  readonly after: ElementBase | undefined;
  /** The changed fields. `statements` stands for the imported statements, and a rule id for a corrected mistake of the imported files. */
  readonly fields: readonly string[];
}

/** One side of a change: a design without failures, and what the bundle's generators make of it. */
export interface ChangeSide extends ViewContext {
  /** The configuration files, by their path in the bundle. */
  readonly files: ReadonlyMap<string, ConfigFile>;
  readonly deployment: Deployment;
  readonly hostNames: ReadonlyMap<ElementId, string>;
}

export interface ChangeContext {
  /** The current design, with the values that its import lacked taken from the target. */
  readonly before: ChangeSide;
  readonly after: ChangeSide;
  /** The current design as it was given. The hosts are compared with this one. */
  readonly current: ViewContext;
  readonly changes: readonly ElementChange[];
  /** The servers that are new, and the servers and disks that were replaced with blank ones of the same name. `before` has no files, packages or runbook steps for such a server. */
  readonly blankIds: ReadonlySet<ElementId>;
  /** The servers that the target no longer sets up. They may be dead, so the script skips one that it cannot reach. */
  readonly leavingIds: ReadonlySet<ElementId>;
  /** The elements whose change no kind handles. The planners run again if this set or the next one is not empty. */
  readonly manualIds: ReadonlySet<ElementId>;
  /** The elements that a step needs to be stopped. */
  readonly stoppedIds: ReadonlySet<ElementId>;
  /**
   * The runbook steps of the target that the current design does not have, limited to the hosts on which they are new. The plan takes
   * them over by itself, so a kind needs them only to offer its own version of one, with `fromRunbook`.
   */
  readonly newSteps: readonly RunbookStep[];
}

/** A kind's part of a plan. Every changed field or file that no kind handles becomes a manual step. */
export interface ChangePart {
  readonly steps: readonly ChangeStep[];
  readonly expected?: readonly ExpectedConfig[];
  readonly health?: readonly HealthCheck[];
  /** Files that the steps install instead of the generated ones of the same path. */
  readonly files?: readonly ConfigFile[];
  /** Shell functions that the other properties use. */
  readonly functions?: string;
  /** What the plan assumes, as sentences. */
  readonly caveats?: readonly string[];
  /** Whether a step covers a changed field, or it needs none. For an added or removed element, there is no field. */
  handles(change: ElementChange, field?: string): boolean;
  /** The same for a changed file, by its path in the bundle. */
  handlesFile(path: string): boolean;
  /** The same for one of `newSteps` on a host, if no step of the kind has its title as `runbookTitle`. */
  handlesStep?(step: RunbookStep, hostId: ElementId): boolean;
  /** How to make a change that no kind handles. */
  procedureFor?(change: ElementChange): Procedure | undefined;
}

export interface Procedure {
  /** What to do, in order, and what that interrupts. */
  readonly text: string;
  /** A shell test of the outcome. */
  readonly check?: { readonly test: string; readonly hostIds: readonly ElementId[] };
}

/**
 * Plans the steps from one design to another on running hosts. Packages, ports, secrets, the files of blank servers and the new steps of the runbook are planned for all kinds together.
 * @throws ConfigProblem if a value cannot be written.
 */
export type KindPlanner = (context: ChangeContext) => ChangePart;
