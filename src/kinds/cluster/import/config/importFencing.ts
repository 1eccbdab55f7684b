import { groupBy } from '#core/model/groupBy.ts';
import { leaveOut, quoted, settingOf, type Setting } from '#formats/config/source.ts';
import { kindOf, readSeconds } from '#formats/pacemaker/agents.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import { isSecretName } from '#secrets/secretNames.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { SharedStorage } from '#kinds/common/import/config/devices.ts';
import type { Server } from '#kinds/common/index.ts';
import { FenceDevice, Member } from '../../index.ts';
import { isDiskless, DEFAULT_STONITH_TIMEOUT } from '../../model/sbdTimings.ts';
import type { ClusterScope } from './clusterScope.ts';
import { metaOf } from './importServices.ts';
import { createPlacer, type Placement } from './placeFamily.ts';

const AGENTS: ReadonlyMap<string, FenceDevice['agent']> = new Map([
  ...(
    ['fence_ipmilan', 'fence_apc_snmp', 'fence_virsh', 'fence_sbd', 'fence_kdump', 'fence_scsi', 'fence_mpath'] as const
  ).map((agent) => [agent, agent] as const),
  ['fence_watchdog', 'fence_sbd'],
  ['external/sbd', 'fence_sbd'],
  ['external/ipmi', 'fence_ipmilan'],
]);
const IN_SERVER = /ipmi|ilo|idrac|drac|redfish|imm|irmc|riloe|amt/;

/** The fence parameters that every bundle generates, either for all agents or for the agent named in the entry. */
const GENERATED = new Set([
  'pcmk_monitor_timeout=60s',
  'pcmk_host_check=static-list',
  ...['1', 'true'].map((value) => `fence_ipmilan lanplus=${value}`),
  ...['snmp_sec_level=authPriv', 'snmp_auth_prot=SHA', 'snmp_priv_prot=AES'].map((text) => `fence_apc_snmp ${text}`),
  ...['pcmk_off_timeout=70s', 'timeout=60'].map((text) => `fence_kdump ${text}`),
  ...['fence_kdump', 'fence_scsi', 'fence_mpath', 'storage'].map((agent) => `${agent} pcmk_reboot_action=off`),
]);

const MAX_LEVEL = 9;

type Levels = ClusterScope['config']['levels'];

/** Renumbers the levels so that a device has one number for all nodes, if the order of attempts of each node allows that. */
function alignLevels(levels: Levels): Levels {
  const numbers = new Map<string, number>();
  const numberOf = ({ index, deviceIds }: Levels[number]): number =>
    Math.max(index, ...deviceIds.map((id) => numbers.get(id) ?? 0));
  const byNode = groupBy(
    levels.toSorted((a, b) => a.index - b.index),
    ({ target }) => target,
  );
  for (let isChanging = true; isChanging;) {
    isChanging = false;
    for (const own of byNode.values()) {
      let number = 0;
      for (const level of own) {
        number = Math.max(number + 1, numberOf(level));
        if (!(number <= MAX_LEVEL)) return levels;
        isChanging ||= level.deviceIds.some((id) => numbers.get(id) !== number);
        for (const id of level.deviceIds) numbers.set(id, number);
      }
    }
  }
  return levels.map((level) => ({ ...level, index: numberOf(level) }));
}

/** Imports the fence devices and their levels. */
export function importFencing(scope: ClusterScope): void {
  const { draft, config, cluster, servers, graph } = scope;
  const place = createPlacer(scope);
  const levels = groupBy(
    alignLevels(config.levels).flatMap((level) => level.deviceIds.map((id) => ({ ...level, id }))),
    ({ id }) => id,
  );
  const devices = config.resources.flatMap((primitive) => {
    if (primitive.form !== 'primitive' || kindOf(primitive) !== 'fence') return [];
    const own = levels.get(primitive.id) ?? [];
    const device = importDevice(
      scope,
      primitive,
      own.map(({ target }) => target),
    );
    const family = graph.familyOf(primitive.id);
    if (family) dropUnusableTargets(scope, device, primitive, place(family));
    const [level] = own;
    if (level) draft.set(device, 'level', level.index, level.at);
    const other = own.find(({ index }) => index !== level?.index);
    if (other)
      draft.report(
        other.at,
        `A fence device has one level in a design. ${device.name} was imported with level ${level?.index}.`,
      );
    return [device];
  });
  const timeout = settingOf(config.properties, 'stonith-watchdog-timeout', 'fencing-watchdog-timeout');
  if (!timeout || /^0+\D*$/.test(timeout.value)) return;
  const fields = {
    clusterId: cluster.id,
    targetIds: servers.map(({ id }) => id),
    agent: 'fence_sbd' as const,
    ip: '',
    delay: 0,
  };
  const watchdog =
    devices.find(({ agent }) => agent === 'fence_sbd') ??
    draft.add(FenceDevice, { name: 'watchdog', at: timeout.at }, fields);
  if (!devices.includes(watchdog)) applySbdSettings(scope, watchdog, false);
  // With a negative value, Pacemaker uses twice the watchdog timeout.
  if (isWatchdogOnly(scope, watchdog) && !timeout.value.startsWith('-'))
    draft.take(watchdog, 'sbdWait', timeout, readSeconds);
}

function isWatchdogOnly({ draft }: ClusterScope, device: FenceDevice): boolean {
  return isDiskless(device) && !draft.isUnknown(device, 'diskIds');
}

/** True if the cluster property maps to a field of the cluster's SBD device. */
export function isSbdProperty(scope: ClusterScope, name: string): boolean {
  const match = /^(?:stonith|fencing)(-watchdog)?-timeout$/.exec(name);
  if (!match) return false;
  const device = scope.draft
    .all(FenceDevice)
    .find(({ clusterId, agent }) => clusterId === scope.cluster.id && agent === 'fence_sbd');
  if (!device) return false;
  return match[1]
    ? isWatchdogOnly(scope, device) &&
        (device.sbdWait !== undefined || settingOf(scope.config.properties, name)?.value.startsWith('-') === true)
    : !scope.draft.isUnknown(device, 'fencingTimeout');
}

/** Reports the SBD files that belong to no fence device. */
export function reportUnusedSbd({ documents, draft, hosts }: ImportContext): void {
  const clusterIds = new Set(
    draft.all(FenceDevice).flatMap(({ agent, clusterId }) => (agent === 'fence_sbd' ? [clusterId] : [])),
  );
  const serverIds = new Set(
    draft.all(Member).flatMap(({ clusterId, serverId }) => (clusterIds.has(clusterId) ? [serverId] : [])),
  );
  const hasPacemaker = PACEMAKER_CONFIGURATION.some((format) => documents(format).length > 0);
  for (const document of [...documents('sbd'), ...documents('sbd-dump')]) {
    const isUsed = document.host === undefined ? serverIds.size > 0 : serverIds.has(hosts.findOf(document)?.id ?? '');
    if (isUsed) continue;
    leaveOut(
      draft.report,
      document,
      hasPacemaker
        ? 'The SBD settings were not imported, because Pacemaker has neither an SBD fence device nor stonith-watchdog-timeout for this host.'
        : 'The SBD settings were not imported, because they do not show how the cluster fences. Add the output of cibadmin --query, pcs config or crm configure show.',
    );
  }
}

/** The settings from each SBD file of the given format on the cluster's nodes. */
function sbdFiles(
  { documents, hosts, servers }: ClusterScope,
  format: 'sbd' | 'sbd-dump',
): readonly (readonly Setting[])[] {
  return documents(format)
    .filter((document) => document.host === undefined || servers.some((server) => hosts.findOf(document) === server))
    .map(({ content }) => content);
}

function sbdSetting(scope: ClusterScope, name: string): Setting | undefined {
  const setting = settingOf(sbdFiles(scope, 'sbd')[0] ?? [], name);
  return setting?.value === '' ? undefined : setting;
}

/** Reads a timeout from the header of the first SBD disk. */
function headerSetting(scope: ClusterScope, name: string): Setting | undefined {
  const [first, ...others] = sbdFiles(scope, 'sbd-dump')
    .flat()
    .filter((setting) => setting.name === name);
  const other = others.find(({ value }) => value !== first?.value);
  if (other)
    leaveOut(
      scope.draft.report,
      other,
      `The SBD disks have different ${name} timeouts. The first, ${first?.value} seconds, was imported.`,
    );
  return first;
}

/** If SBD has disks, the timeouts in the disk header apply. SBD_WATCHDOG_TIMEOUT usually repeats a header timeout. */
function applySbdSettings(scope: ClusterScope, device: FenceDevice, hasDisks: boolean): void {
  const { draft, config } = scope;
  const path = sbdSetting(scope, 'SBD_WATCHDOG_DEV');
  const header = (name: string): Setting | undefined => (hasDisks ? headerSetting(scope, name) : undefined);
  draft.markUnknown(device, 'watchdogTimeout');
  draft.take(device, 'watchdogTimeout', header('watchdog') ?? sbdSetting(scope, 'SBD_WATCHDOG_TIMEOUT'), Number);
  draft.take(device, 'sbdWait', header('msgwait'), Number);
  if (path?.value !== '/dev/watchdog') draft.take(device, 'watchdogDevice', path);
  draft.set(device, 'fencingTimeout', DEFAULT_STONITH_TIMEOUT, draft.lineOf(device));
  draft.take(device, 'fencingTimeout', settingOf(config.properties, 'stonith-timeout', 'fencing-timeout'), readSeconds);
  // Do not assume the default wait (twice the watchdog timeout) if that value would make fencing time out.
  const { sbdWait, watchdogTimeout = 0, fencingTimeout = DEFAULT_STONITH_TIMEOUT } = device;
  if (hasDisks && sbdWait === undefined && 2 * watchdogTimeout >= fencingTimeout) draft.markUnknown(device, 'sbdWait');
}

/** Removes from the device's targets each node that no other node can fence with it, so that findings and the simulation show the gap. */
function dropUnusableTargets(
  scope: ClusterScope,
  device: FenceDevice,
  primitive: Primitive,
  { servers, isNowhere }: Placement,
): void {
  const stopped = metaOf(scope, primitive).find(({ name, value }) =>
    /^target[-_]role stopped$/i.test(`${name} ${value}`),
  );
  const isOnTarget =
    /^fence_(?:sbd|scsi|mpath)$/.test(device.agent) || device.method === 'storage' || scope.servers.length === 1;
  const usable =
    stopped || isNowhere
      ? []
      : device.targetIds.filter((id) => isOnTarget || servers.some((server) => server.id !== id));
  if (usable.length === device.targetIds.length) return;
  const at = stopped?.at ?? primitive.at;
  scope.draft.set(device, 'targetIds', usable, at);
  scope.draft.report(
    at,
    stopped
      ? `${device.name} is disabled, so it was imported without targets.`
      : `The constraints keep ${device.name} from the nodes that would have to use it, so it was imported without that target.`,
  );
}

function importDevice(scope: ClusterScope, primitive: Primitive, levelTargets: readonly string[]): FenceDevice {
  const { draft, cluster } = scope;
  const { id, at, parameters } = primitive;
  const { type } = primitive.agent;
  const agent = AGENTS.get(type) ?? 'other';
  const used = new Set<string>();
  const consume = (...names: readonly string[]): Setting | undefined => {
    for (const name of names) used.add(name);
    return settingOf(parameters, ...names);
  };
  const device = draft.add(
    FenceDevice,
    { name: id, at },
    { clusterId: cluster.id, targetIds: [], agent, ip: '', delay: 0 },
  );
  if (agent === 'other') {
    draft.set(device, 'agentName', type, at);
    if (settingOf(primitive.meta, 'provides')?.value === 'unfencing') draft.set(device, 'method', 'storage', at);
    else if (IN_SERVER.test(type)) draft.set(device, 'method', 'bmc', at);
  } else if (type.includes('/')) draft.report(at, `The agent ${quoted(type)} was imported as ${agent}.`);
  importTargets(scope, device, consume, levelTargets);
  if (/^fence_(?:sbd|scsi|mpath)$/.test(agent)) {
    const listed =
      consume('devices', 'sbd_device') ??
      (agent === 'fence_sbd' && type !== 'fence_watchdog' ? sbdSetting(scope, 'SBD_DEVICE') : undefined);
    importDisks(scope, device, listed, type !== 'fence_watchdog');
    if (agent === 'fence_sbd') {
      consume('power_timeout');
      applySbdSettings(scope, device, type !== 'fence_watchdog');
    }
  } else if (agent !== 'fence_kdump') {
    draft.take(device, 'ip', consume('ip', 'ipaddr'));
    draft.take(device, 'userName', consume('username', 'login', 'userid'));
  }
  if (agent === 'fence_ipmilan') {
    // Both IPMI agents default to IPMI 1.5. If `lanplus` is set, its value is kept unchanged.
    const hasLanplus =
      type === 'external/ipmi' ? consume('interface')?.value === 'lanplus' : settingOf(parameters, 'lanplus');
    if (!hasLanplus) draft.set(device, 'ipmiVersion', '1.5', at);
  }
  if (agent === 'fence_apc_snmp') {
    const version = consume('snmp_version');
    draft.set(device, 'snmpVersion', version?.value ?? '1', version?.at ?? at);
  }
  draft.take(device, 'delay', consume('pcmk_delay_base', 'delay'), readSeconds);
  draft.take(device, 'randomDelay', consume('pcmk_delay_max'), (value) =>
    Math.max(0, readSeconds(value) - device.delay),
  );
  const isGenerated = ({ name, value }: Setting): boolean =>
    ['', `${agent} `, `${device.method} `].some((prefix) => GENERATED.has(`${prefix}${name}=${value}`));
  draft.setOptions(
    device,
    'parameters',
    parameters.filter((one) => !used.has(one.name) && !isSecretName(one.name) && !isGenerated(one)),
  );
  return device;
}

function importTargets(
  { draft, hosts, servers }: ClusterScope,
  device: FenceDevice,
  consume: (...names: string[]) => Setting | undefined,
  levelTargets: readonly string[],
): void {
  const [map, list] = [consume('pcmk_host_map'), consume('pcmk_host_list', 'hostlist', 'hostname')];
  const entries = (map?.value.split(/[;\s]+|,(?=[^,:;]+:)/) ?? []).filter(Boolean).map((entry) => entry.split(/[:=]/));
  const listed = list?.value
    .split(/[\s,;]+/)
    .filter(Boolean)
    .map((entry) => entry.split(':', 1)[0] ?? '');
  const names = listed ?? (map ? entries.map(([name = '']) => name) : levelTargets);
  const at = (list ?? map)?.at;
  const members = new Set(servers);
  const memberNamed = (name: string): Server | undefined =>
    [hosts.find(name)].find((server) => server && members.has(server));
  const stranger = names.find((name) => !memberNamed(name));
  if (at && stranger !== undefined)
    draft.report(at, `${quoted(stranger)} is not a node of the cluster and was not imported as a target.`);
  const targetIds = [...new Set(names.flatMap((name) => memberNamed(name)?.id ?? []))];
  if (at) draft.set(device, 'targetIds', targetIds, at);
  // Without a list, Pacemaker asks the device which nodes it can fence.
  else draft.assume(device, 'targetIds', targetIds.length > 0 ? targetIds : servers.map(({ id }) => id));
  if (!/^(?:fence_apc_snmp|fence_virsh|other)$/.test(device.agent)) return;
  const port = map || targetIds.length !== 1 ? undefined : consume('plug', 'port');
  const plugs = port
    ? targetIds.map((targetId) => ({ targetId, plug: port.value }))
    : entries.flatMap(([name = '', plug]) => {
        const targetId = memberNamed(name)?.id;
        return targetId === undefined || plug === undefined || plug.startsWith('CHANGE_ME') ? [] : [{ targetId, plug }];
      });
  const line = (map ?? port)?.at;
  if (line && plugs.length > 0) draft.set(device, 'plugs', plugs, line);
}

function importDisks(
  { draft, devices, servers, storage }: ClusterScope,
  device: FenceDevice,
  paths: Setting | undefined,
  hasDisks: boolean,
): void {
  const [server] = servers;
  const found = (paths?.value.split(/[\s,;]+/) ?? [])
    .filter(Boolean)
    .map((path) => paths && server && devices.findShared(server, path, paths.at)?.storage);
  for (const disk of new Set(found)) if (disk && paths) storage.connect(disk, servers, paths.at);
  // The device keeps the paths under which it was imported.
  for (const disk of found)
    if (disk) draft.pin<SharedStorage & { wwid?: string; alias?: string }>(disk, 'wwid', 'alias');
  if (paths && found.every(Boolean))
    draft.set(device, 'diskIds', [...new Set(found.map((storage) => storage?.id))], paths.at);
  else if (hasDisks) {
    draft.markUnknown(device, 'diskIds');
    if (paths)
      draft.report(
        paths.at,
        `No given file describes the disks ${quoted(paths.value)}. Add the output of multipath -ll.`,
      );
  }
}
