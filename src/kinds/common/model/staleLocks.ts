import type { NetworkShare, PathContext } from '#core/storage/offer.ts';
import { dataMountOf, isFloating } from './dataMount.ts';
import type { Service } from './elements/index.ts';
import { isCloned } from './servicePlacement.ts';
import { presetOf } from './servicePresets.ts';
import { workloadOf } from './workload.ts';

/** Without a lease, a fenced host releases its locks when it has booted. This is the time allowed for that, in seconds. */
const REBOOT = 300;

/** How a service gets past the locks that a dead host still holds on its data. */
export interface StaleLocks {
  readonly lease: NetworkShare['lease'];
  /** What its unit waits for before it starts. Undefined for an OCF agent, which has no such hook. */
  readonly wait: { readonly unit: string; readonly names: readonly string[]; readonly seconds: number } | undefined;
  /** The seconds after which Pacemaker repeats a failed start. Undefined if the wait is sufficient. */
  readonly retrySeconds: number | undefined;
}

/** Undefined unless the service fails over, and needs locks on a network filesystem in order to start. */
export function staleLocksOf(service: Service, paths: PathContext): StaleLocks | undefined {
  const { index } = paths;
  const { lockedFiles } = presetOf(service);
  const names = lockedFiles === 'unknown' ? ['*'] : lockedFiles;
  const mount = dataMountOf(service, service.serverId, index);
  if (!mount || names.length === 0 || !(isFloating(service) || isFloating(mount))) return undefined;
  const share = paths.systemPath(mount.sourceId, mount.serverId)?.share;
  if (!share || isCloned(service, index)) return undefined;
  if (share.localLockOptions?.some((option) => mount.options.includes(option))) return undefined;
  const { lease } = share;
  const { agent, daemon: unit } = workloadOf(service, index.design.targetOs);
  // Servers look for expired leases only periodically, so allow a second lease.
  const seconds = lease ? 2 * lease.seconds : REBOOT;
  const wait = agent === undefined && unit !== undefined ? { unit, names, seconds } : undefined;
  const isSufficient = wait && lease && lockedFiles !== 'unknown';
  return { lease, wait, retrySeconds: isSufficient ? undefined : (lease?.seconds ?? REBOOT) };
}
