import type { DesignIndex } from '#core/model/designIndex.ts';
import { optionsByName } from '#core/model/optionList.ts';
import type { NetworkShare, PathContext } from '#core/storage/offer.ts';
import { readSeconds } from '#formats/pacemaker/agents.ts';
import { dataMountOf, isFloating } from '../storage/dataMount.ts';
import { O2CB_DEAD_SECONDS, usesO2cb } from '../elements/filesystem.ts';
import { Filesystem, type Service } from '../elements/index.ts';
import { isCloned } from './servicePlacement.ts';
import { presetOf } from '../presets/servicePresets.ts';
import { workloadOf } from '../presets/workload.ts';

/** Without a lease, a fenced host releases its locks when it has booted. This is the time allowed for that, in seconds. */
const REBOOT = 300;

/** The seconds between two runs of the timer that repeats the failed starts of a Pacemaker cluster. */
export const RETRY_SECONDS = 60;

/** How a service gets past the locks that a dead host still holds on its data. */
export interface StaleLocks {
  readonly lease: NetworkShare['lease'];
  /** What its unit waits for before it starts. Undefined for an OCF agent, which has no such hook. */
  readonly wait: { readonly unit: string; readonly names: readonly string[]; readonly seconds: number } | undefined;
  /** How long the locks can make a start fail, which must then be repeated. Undefined if the wait is sufficient. */
  readonly retrySeconds: number | undefined;
  /** The failure-timeout of the service itself, which replaces the timer of the bundle. With 0, a failed start is never repeated. NaN if it is not understood. */
  readonly ownRetrySeconds: number | undefined;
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
  const own = optionsByName(service.metaOptions)['failure-timeout'];
  return {
    lease,
    wait,
    retrySeconds: isSufficient ? undefined : (lease?.seconds ?? REBOOT),
    ownRetrySeconds: own === undefined ? undefined : readSeconds(own),
  };
}

/** How many seconds any access to the data of a service can block after its host has died. O2CB does not learn of Pacemaker's fencing. */
export function o2cbStallOf(service: Service, index: DesignIndex): number {
  const filesystem = index.find(Filesystem, dataMountOf(service, service.serverId, index)?.sourceId);
  return filesystem && usesO2cb(filesystem) ? O2CB_DEAD_SECONDS : 0;
}
