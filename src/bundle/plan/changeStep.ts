import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import type { Cib } from '#formats/pacemaker/cib.ts';
import type { Dependencies } from '../runbook/hostFact.ts';
import type { StepPosition } from '../runbook/order.ts';

/** What a step means for clients. `degraded` reduces redundancy for a while, and `manual` is left to the administrator. */
export type Impact = 'none' | 'degraded' | 'interrupts' | 'manual';

/**
 * One step of a change to running hosts. Its dependencies decide when it runs. Where they leave a choice, its position does, which
 * is that of the runbook step that does the same job on new hosts.
 * Shell code is Bash under `set -euo pipefail`, with the functions of the runbook and of `library`. `$WORK` is a folder
 * that only root can read, and that the step keeps on each host for its undo. `$BUNDLE` is the folder of the plan.
 */
export interface ChangeStep extends StepPosition, Dependencies {
  /** An imperative: "Grow the volume 0 of r0 to 20 GiB". */
  readonly title: string;
  readonly impact: Impact;
  /** Plain sentences: the reason for the impact or, for a manual step, what to do and why the script does not. */
  readonly explanation?: string;
  /** The step is run and checked on each of these hosts in turn. */
  readonly hostIds: readonly ElementId[];
  /** Shell that changes nothing and prints what the commands would do. Status 3 means more than the plan says. */
  readonly preview?: string;
  /** A shell test that succeeds if the commands can be skipped. They must be safe to repeat after a failure. */
  readonly done?: string;
  readonly commands: readonly string[];
  /** A shell test that must succeed afterward. A manual step without one is confirmed by the administrator. */
  readonly check?: string;
  /** The hosts on which the check of a manual step runs. Default: `hostIds`. */
  readonly checkedIds?: readonly ElementId[];
  /**
   * What the script can know of the outcome of a manual step:
   * - `tested`: the check shows it, or the steps that need it fail without harm. This is the default if there is a check.
   * - `partial`: the check shows that nothing is harmed, and the administrator confirms the rest.
   * - `unknown`: as `partial`, but the script changes nothing that runs. This is the default without a check.
   */
  readonly outcome?: 'tested' | 'partial' | 'unknown';
  /** The changes to files that a manual step makes, as a unified diff. */
  readonly diff?: string;
  /** The commands of a manual step, which the script only shows. */
  readonly manualCommands?: readonly string[];
  /** The step copies the data from storage of the current design to storage of the target: all of it, or that of one service. */
  readonly copies?: { readonly fromId: ElementId; readonly toId: ElementId; readonly userId?: ElementId };
  /** The commands that revert the step on each of its hosts, or a sentence that says why there are none. */
  readonly undo: readonly string[] | string;
  /** The cluster resources that the step stops, restarts, moves or demotes. */
  readonly restarts?: readonly string[];
  /** Set if the impact is `interrupts`. */
  readonly outage?: Outage;
  /** Failures that are equivalent to the state during the step, such as the loss of a brick that is replaced. */
  readonly events?: readonly ScenarioEvent[];
  /** A server that joins its cluster in this step. The services that then move to it are added to the impact. */
  readonly joiningId?: ElementId;
  /** A shell command that must print the same on all hosts of the step. */
  readonly same?: string;
  /** Files and folders, as shell words, that the script fetches from another host if they exist there. The command `install_copies` installs them. */
  readonly copied?: { readonly fromId: ElementId; readonly paths: readonly string[] };
  /** The title of the runbook step that this one stands for on its hosts. */
  readonly runbookTitle?: string;
  /** The configuration that a cluster has before and after the step. */
  readonly push?: { readonly clusterId: ElementId; readonly from: Cib; readonly cib: Cib };
  /** The elements whose changes are in effect after this step, unless a later step lists them too. */
  readonly elementIds: readonly ElementId[];
}

export interface Outage {
  readonly services: readonly string[];
  /** An estimate. Absent if the services are stopped for good. */
  readonly seconds?: number;
}

/** A step for the administrator. The script stops at one that comes `first`, and lists those that come `last` at its end. */
export function manualStep(
  when: 'first' | 'last',
  step: Pick<
    ChangeStep,
    'title' | 'hostIds' | 'elementIds' | 'check' | 'checkedIds' | 'outcome' | 'events' | 'manualCommands'
  > &
    Dependencies & { readonly explanation: string },
): ChangeStep {
  const phase = when === 'first' ? 'preflight' : 'verify';
  return { phase, stage: 'built-in', impact: 'manual', commands: [], undo: 'Revert it by hand.', ...step };
}

export function outcomeOf({ outcome, check }: ChangeStep): NonNullable<ChangeStep['outcome']> {
  return outcome ?? (check === undefined ? 'unknown' : 'tested');
}

/**
 * Configuration that the script compares with the hosts, before and after the change. It is compared as **facts**: lines of
 * the form `name = value`, in any order. Before the change, each fact must have its current or its target value, so that a
 * plan that has stopped halfway can be run again.
 */
export interface ExpectedConfig {
  /** What it is: "DRBD resource r0". */
  readonly title: string;
  readonly hostIds: readonly ElementId[];
  /** A shell command that prints the live configuration. */
  readonly read: string;
  /** A shell filter that turns the output of `read`, `before` and `after` into facts. */
  readonly toFacts: string;
  readonly before: string;
  readonly after: string;
  /** The configuration between two steps, if it has facts that neither side has. */
  readonly between?: string;
  /** An extended regular expression for facts that the host may lack, unless the plan changes them. */
  readonly optional?: string;
  /** An extended regular expression for facts that are not compared. */
  readonly ignored?: string;
}

/** A condition that must hold before the first step. */
export interface HealthCheck {
  /** A statement: "r0 is connected and up to date". */
  readonly title: string;
  readonly hostIds: readonly ElementId[];
  /** A shell test. Its output is shown if it fails. */
  readonly test: string;
}
