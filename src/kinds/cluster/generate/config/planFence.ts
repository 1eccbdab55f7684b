import { requireGrammar } from '../../../../bundle/files/configProblem.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { isHostName } from '../../../../core/network/isHostName.ts';
import { isIpAddress } from '../../../../core/network/isIpAddress.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import type { Cluster, FenceDevice } from '../../model/elements.ts';
import { isLoginName, isPlug, plugsOf } from '../../model/fenceTexts.ts';
import { isDiskless } from '../../model/sbdTimings.ts';
import type { SbdPlan } from './planSbd.ts';
import { passwordFrom, secretName } from './secretName.ts';

/** A fence device as a Pacemaker resource. */
export interface FencePlan {
  readonly device: FenceDevice;
  /** The nodes that it fences, and their hostnames. */
  readonly targets: readonly FenceTarget[];
  readonly hosts: readonly string[];
  /** Pacemaker id, from the name of the device: "fence_alice". */
  readonly id: string;
  /** "fence_ipmilan". */
  readonly agent: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
  /** The host that must not run it, because it is its only target. */
  readonly avoids: string | undefined;
}

/**
 * The parameter that sets the timeout of a device's start, probe and recurring monitor, which otherwise get the 20 s of any
 * operation (pacemaker-fenced(7)).
 */
export const MONITOR_TIMEOUT = 'pcmk_monitor_timeout';

/** The cluster of a fence device. */
interface FenceContext {
  readonly cluster: Cluster;
  readonly sbd: SbdPlan | undefined;
  readonly context: ViewContext;
}

/** A node that a device fences. */
export interface FenceTarget {
  readonly serverId: ElementId;
  readonly host: string;
}

/**
 * The parameters of a fence agent (pacemaker-fenced(7) and the agents' metadata). Passwords are read on the host that
 * runs the agent. The SNMP community and unspecified outlets are placeholders.
 *
 * @throws ConfigProblem if an address, login name or outlet is invalid.
 */
export function planFence(
  device: FenceDevice,
  id: string,
  targets: readonly FenceTarget[],
  { cluster, sbd }: FenceContext,
): FencePlan {
  const hosts = targets.map(({ host }) => host);
  const list = { pcmk_host_list: hosts.join(' ') };
  // Only for agents that have outlets. The others ignore them.
  const map = (): Readonly<Record<string, string>> => ({
    pcmk_host_map: targets.map((target) => `${target.host}:${plugText(device, target)}`).join(';'),
  });
  const parameters: Record<FenceDevice['agent'], () => Readonly<Record<string, string>>> = {
    fence_ipmilan: () => ({ ip: addressOf(device), lanplus: '1', ...loginOf(device), ...list }),
    fence_apc_snmp: () => ({ ip: addressOf(device), ...snmpOf(device), ...map() }),
    fence_virsh: () => ({ ip: addressOf(device), ...loginOf(device), ...map() }),
    fence_sbd: () => (isDiskless(device) ? list : { ...sbdParameters(sbd), ...list }),
    fence_kdump: () => ({ ...KDUMP, ...list }),
  };
  return {
    device,
    targets,
    hosts,
    id,
    agent: isDiskless(device) ? 'fence_watchdog' : device.agent,
    parameters: { ...parameters[device.agent](), ...delaysOf(device), [MONITOR_TIMEOUT]: '60s' },
    meta: fenceMeta(cluster),
    avoids: hosts.length === 1 && !isDiskless(device) ? hosts[0] : undefined,
  };
}

/**
 * The meta attributes of a fence device. It does not count toward node priority. Failures expire, because one failed start
 * would otherwise keep the device stopped, and no longer monitored, until someone cleans it up.
 */
function fenceMeta(cluster: Cluster): Readonly<Record<string, string>> {
  return { 'failure-timeout': '300s', ...(cluster.priorityDelay === undefined ? {} : { priority: '0' }) };
}

/**
 * The crash kernel only reports that the server is going down, so the action is `off`. The timeout exceeds the agent's
 * own 60 seconds (fence_kdump(8), timeout).
 */
const KDUMP = { pcmk_reboot_action: 'off', pcmk_off_timeout: '70s', timeout: '60' };

/** `pcmk_delay_max` is the maximum total delay, including the base delay. */
function delaysOf({ delay, randomDelay = 0 }: FenceDevice): Readonly<Record<string, string>> {
  return {
    ...(delay > 0 ? { pcmk_delay_base: `${delay}s` } : {}),
    ...(randomDelay > 0 ? { pcmk_delay_max: `${delay + randomDelay}s` } : {}),
  };
}

function addressOf(device: FenceDevice): string {
  const isAddress = (text: string): boolean => isIpAddress(text) || isHostName(text);
  return requireGrammar(device.ip, isAddress, { elementId: device.id, field: 'ip' });
}

/**
 * The username for logging in to the device (fence_ipmilan(8), username).
 *
 * @throws ConfigProblem for an invalid login name.
 */
export function userOf(device: FenceDevice): string {
  return requireGrammar(device.userName ?? 'fence', isLoginName, { elementId: device.id, field: 'userName' });
}

function loginOf(device: FenceDevice): Readonly<Record<string, string>> {
  return { username: userOf(device), password_script: passwordFrom(secretName(device)) };
}

/** Version 3 authenticates and encrypts. Older versions need the community in the configuration itself. */
function snmpOf(device: FenceDevice): Readonly<Record<string, string>> {
  const { snmpVersion = '3' } = device;
  if (snmpVersion !== '3') return { snmp_version: snmpVersion, community: `CHANGE_ME_${secretName(device)}` };
  return {
    snmp_version: '3',
    snmp_sec_level: 'authPriv',
    snmp_auth_prot: 'SHA',
    snmp_priv_prot: 'AES',
    ...loginOf(device),
    snmp_priv_passwd_script: passwordFrom(secretName(device, 'privacy')),
  };
}

/** fence_virsh defaults to the hostname. Devices with numbered outlets have no default, so they get a placeholder. */
function plugText(device: FenceDevice, { serverId, host }: FenceTarget): string {
  const told = plugsOf(device, serverId);
  if (told.length === 0) {
    return device.agent === 'fence_virsh' ? host : `CHANGE_ME_${secretName(device, `outlet_of_${host}`)}`;
  }
  const isGood = (text: string): boolean => isPlug(device.agent, text);
  return told.map((plug) => requireGrammar(plug, isGood, { elementId: device.id, field: 'plugs' })).join(',');
}

/** The agent's timeout must exceed msgwait (fence_sbd(8), power_timeout). */
function sbdParameters(sbd: SbdPlan | undefined): Readonly<Record<string, string>> {
  return sbd ? { devices: sbd.disks.join(','), power_timeout: String(sbd.timings.agent) } : {};
}
