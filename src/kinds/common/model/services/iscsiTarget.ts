import type { TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpv4 } from '#core/network/isIpAddress.ts';
import type { PathContext } from '#core/storage/offer.ts';
import type { Service } from '../elements/index.ts';
import { floatingAddressesOf } from './floatingAddresses.ts';
import { rawDeviceOf } from '../storage/logicalVolumes.ts';
import { groupOf } from './serviceGroups.ts';
import { presetOf } from '../presets/servicePresets.ts';
import { workloadOf } from '../presets/workload.ts';

export const ISCSI_PORT = 3260;

/** A raw volume that an iSCSI target exports. */
export interface LogicalUnit {
  readonly lun: number;
  readonly storageId: ElementId;
  readonly device: string;
}

/** True if the iSCSITarget agent runs the service. False if the service overrides the unit or agent, which must then export the volumes. */
export function isIscsiTarget(service: Service, targetOs: TargetOs): boolean {
  return service.role === 'iscsi' && workloadOf(service, targetOs).agent === presetOf(service).agent;
}

/** True for a target that has neither allowed initiators nor a CHAP user. The agent then gives every initiator write access. */
export function hasNoAccessControl(service: Service, targetOs: TargetOs): boolean {
  const { parameters } = workloadOf(service, targetOs);
  return isIscsiTarget(service, targetOs) && !parameters['allowed_initiators'] && !parameters['incoming_username'];
}

/** The LUN of each raw volume, in the order of the rows. */
export function lunsOf({ rawVolumes = [] }: Service): readonly number[] {
  return rawVolumes.map(({ lun }, row) => lun ?? row);
}

export function logicalUnitsOf(service: Service, paths: PathContext): readonly LogicalUnit[] {
  return (service.rawVolumes ?? []).map(({ storageId, lun }, row) => ({
    lun: lun ?? row,
    storageId,
    device: rawDeviceOf(service, row, service.serverId, paths),
  }));
}

/** The virtual IP addresses on which a target listens. The agent splits a portal at its colons, which rules out IPv6. */
export function portalAddressesOf(service: Service, index: DesignIndex): readonly string[] {
  const group = groupOf(service.id, index);
  return [...new Set((group ? floatingAddressesOf(group, index) : []).map(({ ip }) => ip))].filter(isIpv4);
}
