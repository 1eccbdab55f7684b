import { requireGrammar, requireNoProblems } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { optionsByName } from '#core/model/optionList.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Member, type Cluster, type FenceDevice } from '../../model/elements.ts';
import { DEFAULT_USER } from '../../model/fenceDevice.ts';
import { fenceAgentName, fencesStorage, reservedDisks } from '../../model/fenceMethod.ts';
import { isLoginName, isPlug, plugsOf, isFenceAgentName, usesStonithPlugin } from '../../model/fenceTexts.ts';
import { fenceParameterProblems } from '../../model/optionSyntax.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { reservationProblems } from '../../model/reservationProblems.ts';
import { isDiskless } from '../../model/sbdTimings.ts';
import type { SbdPlan } from './planSbd.ts';
import { passwordCommand, secretName } from './secretName.ts';

/** A fence device as a Pacemaker resource. */
export interface FencePlan {
  readonly device: FenceDevice;
  /** The nodes that it fences, and their hostnames. */
  readonly targets: readonly FenceTarget[];
  readonly hosts: readonly string[];
  /** Pacemaker id, from the name of the device: "fence_alice". */
  readonly id: string;
  /** The fence agent, such as "fence_ipmilan". */
  readonly agent: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
  /** The host that must not run the device, because that host is the device's only target. */
  readonly avoids: string | undefined;
}

/** The name of the parameter that sets the timeout of a fence device's start, probe and monitor. The default is 20 s (pacemaker-fenced(7)). */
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
  { cluster, sbd, context }: FenceContext,
): FencePlan {
  requireNoProblems(fenceParameterProblems(device), { elementId: device.id, field: 'parameters' });
  const hosts = targets.map(({ host }) => host);
  const list = { pcmk_host_list: hosts.join(' ') };
  // The host-to-outlet map, only for agents that have outlets. Other agents ignore outlets.
  const map = (): Readonly<Record<string, string>> => ({
    pcmk_host_map: targets.map((target) => `${target.host}:${plugText(device, target)}`).join(';'),
  });
  const parameters: Record<FenceDevice['agent'], () => Readonly<Record<string, string>>> = {
    fence_ipmilan: () => ({
      ip: addressOf(device),
      ...(device.ipmiVersion === '1.5' ? {} : { lanplus: '1' }),
      ...loginOf(device),
      ...list,
    }),
    fence_apc_snmp: () => ({ ip: addressOf(device), ...snmpOf(device), ...map() }),
    fence_virsh: () => ({ ip: addressOf(device), ...loginOf(device), ...map() }),
    fence_sbd: () => (isDiskless(device) ? list : { ...sbdParameters(sbd), ...list }),
    fence_kdump: () => ({ ...KDUMP, ...list }),
    fence_scsi: () => ({ ...reservationsOf(device, targets, context), ...list }),
    fence_mpath: () => ({
      ...reservationsOf(device, targets, context),
      pcmk_host_map: keyMap(device, targets, context),
    }),
    other: () => ({
      ...(device.ip === '' ? {} : { ip: addressOf(device) }),
      ...(device.userName === undefined ? {} : loginOf(device)),
      ...(device.plugs?.length ? map() : list),
    }),
  };
  const isStorage = fencesStorage(device);
  return {
    device,
    targets,
    hosts,
    id,
    agent: isDiskless(device)
      ? 'fence_watchdog'
      : usesStonithPlugin(device)
        ? fenceAgentName(device)
        : requireGrammar(fenceAgentName(device), isFenceAgentName, { elementId: device.id, field: 'agentName' }),
    parameters: {
      ...(importedReservations(device, cluster, context) ?? parameters[device.agent]()),
      // A node must not regain its storage before it has restarted.
      ...(isStorage ? { pcmk_reboot_action: 'off' } : {}),
      ...delaysOf(device),
      [MONITOR_TIMEOUT]: '60s',
      ...optionsByName(device.parameters),
    },
    meta: { ...fenceMeta(cluster), ...(isStorage ? { provides: 'unfencing' } : {}) },
    // A storage fence device may run on its target, because unfencing runs on the target itself.
    avoids: hosts.length === 1 && !isDiskless(device) && !isStorage ? hosts[0] : undefined,
  };
}

/** The disks and keys that a device was imported with, if the imported files do not show which LUNs these are. */
function importedReservations(
  device: FenceDevice,
  cluster: Cluster,
  { paths }: ViewContext,
): Readonly<Record<string, string>> | undefined {
  const primitive = importedCibOf(cluster)?.resources.find(
    (one) => one.form === 'primitive' && one.fence?.deviceId === device.id && one.agent.type === device.agent,
  );
  return primitive && reservationProblems(device, paths).length > 0
    ? optionsByName(primitive.parameters?.filter(({ name }) => /^(?:devices|pcmk_host_(?:list|map))$/.test(name)))
    : undefined;
}

/** The meta attributes of a fence device. It does not count toward node priority. */
function fenceMeta(cluster: Cluster): Readonly<Record<string, string>> {
  return cluster.priorityDelay === undefined ? {} : { priority: '0' };
}

/**
 * Parameters for fence_kdump. The crash kernel only reports that the server is going down, so the action is `off`. The timeout exceeds the agent's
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
  return requireGrammar(device.userName ?? DEFAULT_USER, isLoginName, { elementId: device.id, field: 'userName' });
}

/** Whether the agent parameters give the password, so that none is generated. */
export function hasOwnPassword({ parameters = [] }: FenceDevice): boolean {
  return parameters.some(({ name }) => /^passw(or)?d(_script)?$/.test(name));
}

function loginOf(device: FenceDevice): Readonly<Record<string, string>> {
  const password = hasOwnPassword(device) ? {} : { password_script: passwordCommand(secretName(device)) };
  return { username: userOf(device), ...password };
}

/** SNMP version 3 authenticates and encrypts. Older versions need the community string in the configuration itself. */
function snmpOf(device: FenceDevice): Readonly<Record<string, string>> {
  const { snmpVersion = '3' } = device;
  if (snmpVersion !== '3') return { snmp_version: snmpVersion, community: `CHANGE_ME_${secretName(device)}` };
  return {
    snmp_version: '3',
    snmp_sec_level: 'authPriv',
    snmp_auth_prot: 'SHA',
    snmp_priv_prot: 'AES',
    ...loginOf(device),
    snmp_priv_passwd_script: passwordCommand(secretName(device, 'privacy')),
  };
}

/** The outlet (plug) of a target, by default its hostname. A PDU has numbered outlets and no default, so it gets a placeholder. */
function plugText(device: FenceDevice, { serverId, host }: FenceTarget): string {
  const specified = plugsOf(device, serverId);
  if (specified.length === 0) {
    return device.agent === 'fence_apc_snmp' ? `CHANGE_ME_${secretName(device, `outlet_of_${host}`)}` : host;
  }
  const isGood = (text: string): boolean => isPlug(device.agent, text);
  return specified.map((plug) => requireGrammar(plug, isGood, { elementId: device.id, field: 'plugs' })).join(',');
}

/** The parameters for fence_sbd. The agent's timeout must exceed msgwait (fence_sbd(8), power_timeout). */
function sbdParameters(sbd: SbdPlan | undefined): Readonly<Record<string, string>> {
  return sbd ? { devices: sbd.disks.join(','), power_timeout: String(sbd.timings.agent) } : {};
}

function reservationsOf(
  device: FenceDevice,
  targets: readonly FenceTarget[],
  { paths }: ViewContext,
): Readonly<Record<string, string>> {
  const at = { elementId: device.id, field: 'diskIds' };
  requireNoProblems(reservationProblems(device, paths), at);
  const pathOf = (diskId: ElementId): string =>
    paths.systemPath(diskId, targets[0]?.serverId ?? '')?.scsi?.device ?? '';
  return {
    devices: reservedDisks(device)
      .map((id) => requireGrammar(pathOf(id), isPlainPath, at))
      .join(','),
  };
}

/**
 * Maps each node to its SCSI reservation key, which is its node ID. fence_mpath compares keys as lowercase hexadecimal text. multipathd learns the
 * key at registration (multipath.conf(5), reservation_key file).
 */
function keyMap(device: FenceDevice, targets: readonly FenceTarget[], { index }: ViewContext): string {
  const members = index.by(Member, 'clusterId', device.clusterId);
  return targets
    .flatMap(({ serverId, host }) =>
      members.filter((member) => member.serverId === serverId).map(({ nodeId }) => `${host}:${nodeId.toString(16)}`),
    )
    .join(';');
}
