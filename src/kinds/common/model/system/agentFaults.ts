import type { TargetOs } from '#core/model/design.ts';
import { TARGET_SYSTEMS } from './targetSystems.ts';

// The known faults of the OCF agents, by the release of resource-agents.

/** True if portblock cannot find its own rule: before 4.14 it looks only for `tcp` (resource-agents, pull request 1924). */
export function hasBrokenPortblock(targetOs: TargetOs): boolean {
  const { agentsRelease, listsProtocolNumbers } = TARGET_SYSTEMS[targetOs];
  return listsProtocolNumbers && agentsRelease !== undefined && agentsRelease < 14;
}

/** True if the default monitor of portblock reports a block as failed once it is released (resource-agents, issue 2099). */
export function needsPseudoPortStatus(targetOs: TargetOs): boolean {
  return TARGET_SYSTEMS[targetOs].agentsRelease === 17;
}

/**
 * True if the Filesystem agent, when it stops the filesystem on `stopped`, takes that on `other` for a bind mount and unmounts it. It searches
 * the mount table for the device name since 4.11, and for the whole word since 4.17. An unknown release is assumed to have the fault.
 */
export function unmountsOtherDevice(stopped: string, other: string, targetOs: TargetOs): boolean {
  const { agentsRelease = 16 } = TARGET_SYSTEMS[targetOs];
  if (agentsRelease < 11 || other === stopped || !other.startsWith(stopped)) return false;
  return agentsRelease < 17 || /\W/.test(other.charAt(stopped.length));
}
