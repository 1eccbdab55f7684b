import type { ConfigLine } from '../../../../bundle/files/configFragment.ts';
import type { Resource } from '../../model/elements.ts';
import { line } from './drbdLines.ts';

/**
 * The net section of a resource, without the common settings. Unspecified split-brain policies are written explicitly;
 * other unspecified options keep DRBD's defaults (drbd.conf(5), net).
 */
export function netLines(resource: Resource): readonly ConfigLine[] {
  const { generation, mode, protocol, fencing } = resource;
  return [
    `protocol ${protocol};`,
    ...(generation === '9' ? [`fencing ${fencing};`] : []),
    ...(mode === 'dual-primary' ? ['allow-two-primaries yes;'] : []),
    ...optionalStatement('timeout', resource.timeout),
    ...optionalStatement('ping-int', resource.pingInt),
    ...optionalStatement('connect-int', resource.connectInt),
    ...optionalStatement('on-congestion', resource.onCongestion),
    ...splitBrainLines(resource),
  ].map(line);
}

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

function splitBrainLines(resource: Resource): readonly string[] {
  return [
    ...splitBrainPolicies(resource).map((policy, primaries) => `after-sb-${primaries}pri ${policy};`),
    ...optionalStatement('rr-conflict', resource.rrConflict),
  ];
}

/**
 * The statements for peer authentication and online verification. The secret is a placeholder (drbd.conf(5),
 * cram-hmac-alg, shared-secret with at most 63 characters, verify-alg).
 */
export function peerStatements({ cramHmacAlg = 'sha256', verifyAlg = 'sha256' }: Resource): readonly string[] {
  return [
    ...(cramHmacAlg === 'none' ? [] : [`cram-hmac-alg ${cramHmacAlg};`, 'shared-secret "CHANGE_ME_drbd_secret";']),
    ...(verifyAlg === 'none' ? [] : [`verify-alg ${verifyAlg};`]),
  ];
}

/** The peer statements that all the resources have in common. */
export function sharedPeerStatements([first, ...others]: readonly Resource[]): readonly string[] {
  const rest = others.map((resource) => new Set(peerStatements(resource)));
  return first ? peerStatements(first).filter((statement) => rest.every((own) => own.has(statement))) : [];
}

/** A statement if the design specifies the value. None if DRBD's default applies. */
export function optionalStatement(option: string, value: string | number | undefined): readonly string[] {
  return value === undefined ? [] : [`${option} ${value};`];
}
