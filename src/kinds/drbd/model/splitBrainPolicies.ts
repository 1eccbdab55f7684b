import type { Resource } from './elements.ts';

/**
 * The split-brain policies, by number of primaries. None: a node without changes syncs from its peer; if both have
 * changes, they stay disconnected. One: `consensus` discards the secondary's changes only if the first policy would,
 * that is, if it has none; `discard-secondary`, for dual-primary, always discards them. Two: they stay disconnected
 * until an administrator decides (drbd.conf(5), after-sb-0pri, after-sb-1pri, after-sb-2pri; DRBD user's guide,
 * automatic split brain recovery policies, and GFS for dual-primary).
 */
export function splitBrainPolicies(resource: Resource): readonly [string, string, string] {
  return [
    resource.afterSb0pri ?? 'discard-zero-changes',
    resource.afterSb1pri ?? (resource.mode === 'dual-primary' ? 'discard-secondary' : 'consensus'),
    resource.afterSb2pri ?? 'disconnect',
  ];
}
