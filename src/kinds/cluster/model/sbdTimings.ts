import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { optionsByName } from '#core/model/optionList.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { readSeconds } from '#formats/pacemaker/agents.ts';
import { Cluster, FenceDevice, QuorumDevice } from './elements.ts';

/** The interdependent timeouts of SBD, in seconds. */
export interface SbdTimings {
  /** A server that does not feed its watchdog for this long is reset. */
  readonly watchdog: number;
  /**
   * The time after which a server that was sent a poison pill, or is isolated, counts as fenced: `msgwait`, or
   * `stonith-watchdog-timeout` without disks.
   */
  readonly wait: number;
  /** The timeout of the fence agent, which must exceed `wait`. */
  readonly agent: number;
  /** `stonith-timeout`. By default it is at least the 60 seconds that other devices rely on. */
  readonly fencing: number;
}

/** The default of `stonith-timeout`, used as the minimum (Pacemaker Explained, cluster options). */
export const DEFAULT_STONITH_TIMEOUT = 60;
/** How long a server waits for the quorum device after a membership change (corosync-qdevice(8), sync_timeout). */
const QUORUM_DEVICE_SYNC = 30;
const QUORUM_DEVICE_TIMEOUT = 10;

/** True if the device is SBD without disks: a lost server is trusted to be reset by its own watchdog. */
export function isDiskless({ agent, diskIds = [] }: FenceDevice): boolean {
  return agent === 'fence_sbd' && diskIds.length === 0;
}

/**
 * The timeouts of an SBD device. By default `wait` is twice the watchdog timeout, and `fencing` is 1.2 times `wait` (sbd(8), -4;
 * SUSE administration guide, storage protection and SBD). With diskless SBD, a quorum device can block a server for 30 seconds.
 */
export function sbdTimings(device: FenceDevice, index: DesignIndex): SbdTimings {
  const asksDevice = index.by(QuorumDevice, 'clusterId', device.clusterId).length > 0;
  const usual = isDiskless(device) ? (asksDevice ? QUORUM_DEVICE_SYNC + 5 : 10) : 15;
  const watchdog = device.watchdogTimeout ?? usual;
  const wait = device.sbdWait ?? 2 * watchdog;
  const agent = Math.ceil(1.2 * wait);
  return { watchdog, wait, agent, fencing: device.fencingTimeout ?? Math.max(DEFAULT_STONITH_TIMEOUT, agent) };
}

/** Sets the watchdog timeout on all SBD devices of the cluster, because a node runs only one SBD instance. */
export function setWatchdog({ clusterId }: FenceDevice, seconds: number, index: DesignIndex): Edit {
  const devices = index.by(FenceDevice, 'clusterId', clusterId).filter(({ agent }) => agent === 'fence_sbd');
  return (design) =>
    devices.reduce((next, device) => patchElement(next, device.id, withWatchdog(device, seconds)), design);
}

/** The field changes that set the watchdog timeout. Dependent timeouts that would be too short are reset to their defaults. */
function withWatchdog({ sbdWait, fencingTimeout }: FenceDevice, seconds: number): Partial<FenceDevice> {
  const wait = Math.max(sbdWait ?? 0, 2 * seconds);
  return {
    watchdogTimeout: seconds,
    ...(sbdWait !== undefined && sbdWait < wait && { sbdWait: undefined }),
    ...(fencingTimeout !== undefined && fencingTimeout < 1.2 * wait && { fencingTimeout: undefined }),
  };
}

/** True if the values of the given fields are known, that is, the import did not mark any of them as unknown. */
export function isSpecified(
  device: FenceDevice,
  { design }: DesignIndex,
  ...fields: readonly (keyof FenceDevice)[]
): boolean {
  return !unknownFields(device, design).some((unknown) => fields.some((field) => field === unknown));
}

/** The `sync_timeout` of the quorum device of a cluster, in seconds. */
export function quorumDeviceSyncTimeout(cluster: Cluster | undefined): number {
  return deviceSeconds(cluster, 'sync_timeout') ?? QUORUM_DEVICE_SYNC;
}

/** The `timeout` of the quorum device of a cluster, in seconds. It determines when qnetd detects a lost node. */
export function quorumDeviceTimeout(cluster: Cluster | undefined): number {
  return deviceSeconds(cluster, 'timeout') ?? QUORUM_DEVICE_TIMEOUT;
}

function deviceSeconds(cluster: Cluster | undefined, wanted: string): number | undefined {
  const option = cluster?.extraCorosyncOptions?.findLast(
    ({ section, name }) => section === 'quorum.device' && name === wanted,
  );
  return option && /^\d{1,10}$/.test(option.value) ? Number(option.value) / 1_000 : undefined;
}

/** A limit on a fence action, in seconds, that expires before SBD can confirm it. */
export interface ShortFencingTimeout {
  readonly option: string;
  readonly seconds: number;
  readonly wait: number;
  /** True if an extra property or an agent parameter sets it. */
  readonly isExtra: boolean;
}

/** Finds a fencing timeout too short for SBD. A device's own timeout overrides `stonith-timeout` (pacemaker-fenced(7), pcmk_reboot_timeout). */
export function shortFencingTimeout(device: FenceDevice, index: DesignIndex): ShortFencingTimeout | undefined {
  if (device.agent !== 'fence_sbd' || !isSpecified(device, index, 'sbdWait', 'fencingTimeout')) return undefined;
  if (device.sbdWait === undefined && !isSpecified(device, index, 'watchdogTimeout')) return undefined;
  const { wait, fencing } = sbdTimings(device, index);
  const properties = optionsByName(index.find(Cluster, device.clusterId)?.extraProperties);
  const parameter = properties['stonith-action'] === 'off' ? 'pcmk_off_timeout' : 'pcmk_reboot_timeout';
  const own = optionsByName(device.parameters)[parameter];
  const extra = own ?? properties['stonith-timeout'];
  const seconds = extra === undefined ? fencing : readSeconds(extra);
  const option = own === undefined ? 'stonith-timeout' : parameter;
  return seconds > 0 && seconds <= wait ? { option, seconds, wait, isExtra: extra !== undefined } : undefined;
}
