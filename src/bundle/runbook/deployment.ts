import { groupBy } from '#core/model/groupBy.ts';
import type { Dependencies } from './hostFact.ts';
import { type SectionPosition, type StepPosition } from './order.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ConfigLine } from '../files/configFragment.ts';

/** Packages that hosts need, by their names on the target OS. */
export interface PackageNeed {
  readonly hostIds: readonly ElementId[];
  readonly packages: readonly string[];
  /** The repository, if it is not enabled by default. */
  readonly source?: PackageSource;
  readonly elementIds: readonly ElementId[];
}

/** A repository that is not enabled by default. */
export interface PackageSource {
  /** What to do if the packages are missing: "Add the LINBIT repository". */
  readonly hint: string;
  /** A shell command that succeeds if a runbook step can enable the repository. */
  readonly comes?: string;
}

/** The source that stands for every address. */
export const ANY_SOURCE = '*';

/** A port on which a host listens, and who may connect to it. */
export interface OpenPort {
  readonly hostId: ElementId;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  /** A port, or a range with `-`. */
  readonly ports: string;
  /** Addresses, CIDR subnets, hostnames or `ANY_SOURCE`. If it is empty, no other host may connect. */
  readonly from: readonly string[];
  /** A short purpose: "DRBD resource r0". */
  readonly why: string;
  readonly elementIds: readonly ElementId[];
}

export interface OpenPorts {
  readonly ports: readonly OpenPort[];
  /** False if an invalid or unknown value keeps a kind from being deployed. */
  readonly isComplete: boolean;
}

/**
 * A value that must not appear in the bundle. Files contain `CHANGE_ME_<name>` instead. Hosts store it in
 * `/etc/quorate/secrets/<name>`.
 */
export interface Secret {
  /** Letters, digits and `_`. Kinds that use the same name share the secret. */
  readonly name: string;
  /** A short purpose: "Shared secret for DRBD peer authentication". */
  readonly title: string;
  /** The hosts that need the secret. The first host generates it. */
  readonly hostIds: readonly ElementId[];
  /** The source of the secret: a random string of the given length, the output of a command, or the administrator. */
  readonly origin:
    | { readonly type: 'word'; readonly letters: number }
    /** `command` writes the secret to the file that is appended as its last argument. */
    | { readonly type: 'command'; readonly command: string }
    | { readonly type: 'given' };
  /** A Markdown sentence on how to configure the secret on an external device. */
  readonly otherSide?: string;
  readonly elementIds: readonly ElementId[];
}

/** One step of the runbook. Shell code is Bash, runs under `set -euo pipefail` and contains no here-documents and no function definitions. */
export interface RunbookStep extends StepPosition, Dependencies {
  /** An imperative: "Create the DRBD metadata for r0". */
  readonly title: string;
  /** The hosts that run the step. */
  readonly hostIds: readonly ElementId[];
  /** A shell test that exits with status 0 if the step can be skipped. It must change nothing, because a dry run evaluates it. */
  readonly done?: string;
  /** For a destructive step: it runs only if CONFIRM contains `name`. `what` is its effect, without a final period: "Destroys all data on …". */
  readonly destroys?: { readonly name: string; readonly what: string };
  /** A prerequisite for the administrator, as a Markdown sentence for the table of scripts. */
  readonly wants?: string;
  /** For a preflight check: what the administrator must prepare, as plain sentences for the README. Defaults to the title. */
  readonly requires?: string;
  readonly run: string;
  /** A file that `run` installs with `put_file`, by its absolute path. The bundle has it under `hosts/`. */
  readonly installs?: { readonly path: string; readonly text: string };
  /** A shell command that must succeed afterward, whether the step ran or was skipped. */
  readonly check?: string;
  /** For a plan that takes the step over: the commands that revert it, or a sentence that says why there are none. */
  readonly undo?: readonly string[] | string;
  readonly elementIds: readonly ElementId[];
}

export interface RunbookSection extends SectionPosition {
  /** The content of the section, as Markdown. */
  readonly lines: readonly ConfigLine[];
}

/** A failure that administrators can cause to test the deployment. The expected result comes from the simulation. */
export interface Drill {
  readonly elementId: ElementId;
  /** How to cause the failure, as Markdown. */
  readonly how: string;
  /** How to recover from the failure. */
  readonly back: string;
}

/** A part of the script that fences the active node. Without a `takeover` step, the bundle has no such script. */
export interface DrillStep extends Pick<RunbookStep, 'title' | 'hostIds' | 'run' | 'elementIds'> {
  readonly stage: 'takeover' | 'running' | 'rejoin';
}

/** A directory on a mount, to which the drills write. */
export interface DrillWrite extends Pick<RunbookStep, 'hostIds' | 'elementIds'> {
  readonly mountPoint: string;
  readonly directory: string;
  readonly user: string;
  readonly storageId: ElementId;
}

/** A node of a Pacemaker cluster, which the full drill puts in standby and fences. */
export interface DrillNode {
  readonly hostId: ElementId;
  /** The node that sends the commands and reports the state. */
  readonly peerId: ElementId;
  /** The Pacemaker ids of the cluster's resources, by their ids in the simulation. */
  readonly resourceIds: ReadonlyMap<string, string>;
  /** How long a takeover may take. */
  readonly seconds: number;
  /** What its fence devices take away. Undefined if none can fence it while it runs. */
  readonly fencing: 'power' | 'storage' | undefined;
}

/** A part of `80-verify.sh --health`. It reads only the state of its host, and reports through the functions of library/health.sh. */
export interface HealthCheck extends Pick<RunbookStep, 'hostIds' | 'elementIds'> {
  /** What is said not to answer if the check hangs: "DRBD r0". */
  readonly subject: string;
  /** A shell function and its arguments. */
  readonly command: readonly (string | number)[];
}

/** A command for monitoring a host during a drill. */
export interface MonitorCommand {
  /** A command that runs as root and terminates: "drbdadm status". */
  readonly command: string;
  /** A short description of its output. */
  readonly shows: string;
  /** The hosts on which it works. */
  readonly hostIds: readonly ElementId[];
}

/** Everything needed to deploy the design on new hosts. Each element kind adds its part. The runbook and the playbook are generated from it. */
export interface Deployment {
  /** The hosts that the runbook sets up, in design order. They are supplied by the element kind that defines hosts. */
  readonly hostIds: readonly ElementId[];
  readonly packages: readonly PackageNeed[];
  readonly ports: readonly OpenPort[];
  /** The hosts whose ports are filtered elsewhere, so that the runbook does not restrict them. */
  readonly unfilteredIds: readonly ElementId[];
  readonly secrets: readonly Secret[];
  readonly steps: readonly RunbookStep[];
  /** Shell files with the functions that the steps call, beyond those of `RUNBOOK_LIBRARY`. */
  readonly library: readonly string[];
  readonly sections: readonly RunbookSection[];
  readonly health: readonly HealthCheck[];
  readonly drills: readonly Drill[];
  readonly drillSteps: readonly DrillStep[];
  readonly drillWrites: readonly DrillWrite[];
  readonly drillNodes: readonly DrillNode[];
  /** The types of storage that the design uses, as the lab distinguishes them: "DRBD 8.4 single-primary". */
  readonly storageTypes: readonly string[];
  readonly watches: readonly MonitorCommand[];
}

/** The contribution of one kind. Omitted fields are empty. */
export type DeploymentPart = Partial<Deployment>;

/** Merges the contributions of the kinds. Secrets with the same name and identical steps are combined. */
export function joinDeployments(parts: readonly DeploymentPart[]): Deployment {
  const secrets = new Map<string, Secret>();
  for (const secret of parts.flatMap((part) => part.secrets ?? [])) {
    const known = secrets.get(secret.name);
    secrets.set(secret.name, {
      ...(known ?? secret),
      hostIds: [...new Set([...(known?.hostIds ?? []), ...secret.hostIds])],
      elementIds: [...new Set([...(known?.elementIds ?? []), ...secret.elementIds])],
    });
  }
  return {
    hostIds: [...new Set(parts.flatMap((part) => part.hostIds ?? []))],
    packages: parts.flatMap((part) => part.packages ?? []),
    ports: parts.flatMap((part) => part.ports ?? []),
    unfilteredIds: parts.flatMap((part) => part.unfilteredIds ?? []),
    secrets: [...secrets.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
    steps: mergeSteps(parts.flatMap((part) => part.steps ?? [])),
    library: [...new Set(parts.flatMap((part) => part.library ?? []))],
    sections: parts.flatMap((part) => part.sections ?? []),
    health: parts.flatMap((part) => part.health ?? []),
    drills: parts.flatMap((part) => part.drills ?? []),
    drillSteps: parts.flatMap((part) => part.drillSteps ?? []),
    drillWrites: parts.flatMap((part) => part.drillWrites ?? []),
    drillNodes: parts.flatMap((part) => part.drillNodes ?? []),
    storageTypes: [...new Set(parts.flatMap((part) => part.storageTypes ?? []))].sort(),
    watches: mergeWatches(parts.flatMap((part) => part.watches ?? [])),
  };
}

/** Merges steps that differ only in hosts and elements. The merged step keeps the position of the first. */
function mergeSteps(steps: readonly RunbookStep[]): readonly RunbookStep[] {
  const alike = groupBy(steps, ({ phase, stage, rank, title, done, destroys, run, installs, check }) =>
    JSON.stringify([phase, stage, rank, title, done, destroys?.name, destroys?.what, run, installs, check]),
  );
  return [...alike.values()].map((same) => ({
    ...(same.at(-1) ?? same[0]),
    hostIds: [...new Set(same.flatMap(({ hostIds }) => hostIds))],
    elementIds: [...new Set(same.flatMap(({ elementIds }) => elementIds))],
  }));
}

/** Combines identical commands for different hosts. */
function mergeWatches(watches: readonly MonitorCommand[]): readonly MonitorCommand[] {
  const merged = new Map<string, MonitorCommand>();
  for (const watch of watches) {
    const key = JSON.stringify([watch.command, watch.shows]);
    merged.set(key, { ...watch, hostIds: [...(merged.get(key)?.hostIds ?? []), ...watch.hostIds] });
  }
  return [...merged.values()];
}
