import type { ElementId } from '#core/model/element.ts';
import type { FenceDevice } from './fenceDevice.ts';

export function fenceAgentName({ agent, agentName = '' }: FenceDevice): string {
  return agent === 'other' ? agentName : agent;
}

/** True if the device fences by SCSI-3 persistent reservations on its shared disks. */
export function usesReservations({ agent }: FenceDevice): boolean {
  return agent === 'fence_scsi' || agent === 'fence_mpath';
}

export function reservedDisks(device: FenceDevice): readonly ElementId[] {
  return usesReservations(device) ? (device.diskIds ?? []) : [];
}

/** True if the device revokes storage access and leaves the node powered on (Pacemaker Explained, unfencing). */
export function fencesStorage(device: FenceDevice): boolean {
  return usesReservations(device) || (device.agent === 'other' && device.method === 'storage');
}

/** True if the device is a management controller inside the server that it fences, and loses power with that server. */
export function isInsideTarget({ agent, method }: FenceDevice): boolean {
  return agent === 'fence_ipmilan' || (agent === 'other' && method === 'bmc');
}

const PDU_AGENTS =
  /^fence_(?:apc|apc_snmp|cyberpower_ssh|eaton_snmp|eaton_ssh|emerson|eps|ipdu|netio|raritan|tripplite_snmp|wti)$/;

/** True if the device switches the outlets of a power distribution unit. */
export function isPdu(device: FenceDevice): boolean {
  return PDU_AGENTS.test(fenceAgentName(device));
}
