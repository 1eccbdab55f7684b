import { defineClaim, type Claim, type ClaimedValue, type ClaimType } from '#core/claims/claim.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { boundDirectories } from './services/dataBinds.ts';
import { candidateServersOf, dataMountOf, isClusterMount, isFloating } from './storage/dataMount.ts';
import { Subnet, Address, Disk, Filesystem, Mount, Network, Server, Service } from './elements/index.ts';
import { FloatingAddress } from './services/floatingAddresses.ts';
import { isIscsiTarget, lunsOf } from './services/iscsiTarget.ts';
import { logicalVolumesOf } from './storage/logicalVolumes.ts';
import {
  DEVICES,
  HOST_NAMES,
  IP_ADDRESSES,
  PATHS,
  PORT_NAMES,
  PORTS,
  SUBNETS,
  VOLUME_GROUPS,
  volumeGroupOfDevice,
} from './namespaces.ts';
import { possibleServersOf } from './services/serviceGroups.ts';
import { presetOf, type Role } from './presets/servicePresets.ts';
import { workloadOf, type ServiceProgram } from './presets/workload.ts';

export const SERVER_NAME = defineClaim({ type: Server, namespace: HOST_NAMES, field: 'hostName', hasPrecedence: true });

export const NETWORK_SUBNET = defineClaim({ type: Network, namespace: SUBNETS, field: 'cidr' });

export const ROUTED_SUBNET = defineClaim({ type: Subnet, namespace: SUBNETS, field: 'cidr' });

export const SERVER_ADDRESS = defineClaim({ type: Address, namespace: IP_ADDRESSES, field: 'ip', hasPrecedence: true });

export const VIRTUAL_ADDRESS = defineClaim({ type: FloatingAddress, namespace: IP_ADDRESSES, field: 'ip' });

/** Keeps new values and copies away from the address. A conflict is reported once a fence device has it. */
const BMC_ADDRESS = defineClaim({ type: Server, namespace: IP_ADDRESSES, field: 'bmcAddress' });

export const DISK_DEVICE = defineClaim({
  type: Disk,
  namespace: DEVICES,
  field: 'device',
  scopesOf: ({ serverId }) => [serverId],
  admits: ({ purpose }) => purpose === 'os',
});

const LOCAL_VOLUME_GROUP = defineClaim({
  type: Disk,
  namespace: VOLUME_GROUPS,
  derivedFrom: 'device',
  valuesOf: ({ device, serverId }) => [{ text: volumeGroupOfDevice(device) ?? '', holder: serverId }],
  scopesOf: ({ serverId }) => [serverId],
  hasPrecedence: true,
});

export const MOUNT_POINT = defineClaim({
  type: Mount,
  namespace: PATHS,
  field: 'path',
  scopesOf: candidateServersOf,
  admits: (mount, inner, index) => !inner || !hides(mount, inner, index),
  hasPrecedence: true,
});

/**
 * True if `outer` can be mounted after `inner`. Boot-time mounts come in path order before the cluster starts; a group mounts outer
 * paths first. Network storage comes after the local disks from which the server itself provides storage.
 */
function hides(outer: Mount, inner: Claim, index: DesignIndex): boolean {
  if (isFloating(outer)) return candidateServersOf(outer).join(' ') !== inner.scopes.join(' ');
  const isRemote = outer.sourceId !== undefined && !index.find(Filesystem, outer.sourceId);
  return isClusterMount(outer, index) || (isRemote && !isA(Mount, inner.element) && !isA(Service, inner.element));
}

/** The directories of a service on which its data is mounted. */
export const SERVICE_DIRECTORIES = defineClaim({
  type: Service,
  namespace: PATHS,
  valuesOf(service, index) {
    const mount = dataMountOf(service, service.serverId, index);
    return mount ? boundDirectories(service, mount, index.design.targetOs) : [];
  },
  scopesOf: possibleServersOf,
});

/** The kernel serves all iSCSI targets, and Guam takes over the ports of Cyrus. */
const SHARES_PORTS_WITH: Partial<Record<Role, Role>> = { iscsi: 'iscsi', guam: 'imap' };

export const SERVICE_PORTS = defineClaim({
  type: Service,
  namespace: PORTS,
  valuesOf: (service, { design }) => workloadOf(service, design.targetOs).ports,
  scopesOf: possibleServersOf,
  // The ports of a guest are not those of its host.
  tolerates: ({ role, apartFromIds }, { element }) =>
    role === 'guest' ||
    (isA(Service, element) && element.role === SHARES_PORTS_WITH[role]) ||
    apartFromIds?.includes(element.id) === true,
});

export const TARGET_IQN = defineClaim({
  type: Service,
  namespace: PORT_NAMES,
  field: 'iqn',
  valuesOf: (service, { design }) =>
    service.role === 'iscsi' ? [workloadOf(service, design.targetOs).parameters['iqn'] ?? ''] : [],
});

export const TARGET_LUNS = defineClaim({
  type: Service,
  namespace: { label: 'LUN' },
  valuesOf: (service, { design }) =>
    isIscsiTarget(service, design.targetOs)
      ? lunsOf(service).map((lun, row) => ({ text: `${lun}`, holder: `${row}` }))
      : [],
  scopesOf: ({ id }) => [id],
});

/** A service can have volumes in several groups, so the value is "STORAGE-ID/NAME". */
const LOGICAL_VOLUME = {
  namespace: { label: 'logical volume' },
  valuesOf: (owner: Filesystem | Service, index: DesignIndex): readonly ClaimedValue[] =>
    logicalVolumesOf(owner, index).map(({ storageId, name, row }) => ({
      text: `${storageId}/${name}`,
      holder: `${owner.id} ${row}`,
    })),
};
export const FILESYSTEM_VOLUME = defineClaim({ ...LOGICAL_VOLUME, type: Filesystem });
export const RAW_VOLUMES = defineClaim({ ...LOGICAL_VOLUME, type: Service });

export const SERVICE_PARTS = defineClaim({
  type: Service,
  namespace: { label: 'part of a service' },
  valuesOf: (service, { design }) => exclusiveParts(service, design.targetOs),
  scopesOf: possibleServersOf,
});

/** What a service needs for itself on a server, as noun phrases: "the systemd unit mariadb". */
export function exclusiveParts(program: ServiceProgram, targetOs: TargetOs): readonly string[] {
  const preset = presetOf(program);
  const { agent, unit, daemon, instance, parameters, directories, ports } = workloadOf(program, targetOs);
  const { requiredFile } = preset;
  const file = requiredFile && parameters[requiredFile.parameter];
  return [
    ...(agent === undefined && daemon !== undefined ? [`the systemd unit ${instance ? daemon : unit}`] : []),
    ...(requiredFile && file !== undefined ? [`the ${requiredFile.what} ${file}`] : []),
    ...(program.role === 'iscsi' && parameters['iqn'] ? [`the target IQN ${parameters['iqn']}`] : []),
    ...directories.map((directory) => `the directory ${directory}`),
    ...(preset.instance && ports === preset.ports && ports.length > 0 ? [`the ${preset.name} ports`] : []),
  ];
}

export const claims: readonly ClaimType[] = [
  SERVER_NAME,
  NETWORK_SUBNET,
  ROUTED_SUBNET,
  SERVER_ADDRESS,
  VIRTUAL_ADDRESS,
  BMC_ADDRESS,
  DISK_DEVICE,
  LOCAL_VOLUME_GROUP,
  MOUNT_POINT,
  SERVICE_DIRECTORIES,
  SERVICE_PORTS,
  TARGET_IQN,
  TARGET_LUNS,
  FILESYSTEM_VOLUME,
  RAW_VOLUMES,
  SERVICE_PARTS,
];
