import { isA, type ElementBase } from '#core/model/element.ts';
import { FailureDomain, Server } from '#kinds/common/index.ts';
import { specify, type HardwareContext, type HardwarePart } from '#kinds/contract/hardware.ts';
import { isKnown } from '#kinds/contract/kindExplainer.ts';
import { Cluster, FenceDevice } from '../model/elements.ts';
import { fenceAddress } from '../model/fenceAddress.ts';
import { fenceAgentName, fencesStorage, isInsideTarget, isPdu, reservedDisks } from '../model/fenceMethod.ts';
import { plugsOf } from '../model/fenceTexts.ts';
import { isReactor } from '../model/managers.ts';

/** What fencing needs: a part of each server, a feature of the storage, or a device of its own. */
export function hardware(device: ElementBase, { index }: HardwareContext): readonly HardwarePart[] {
  if (!isA(FenceDevice, device)) return [];
  const cluster = index.find(Cluster, device.clusterId);
  if (cluster && isReactor(cluster)) return [];
  const { id, agent, targetIds } = device;
  const [ip, agentName] = [fenceAddress(device), fenceAgentName(device)];
  const ofTargets = (text?: string): HardwarePart[] =>
    targetIds.flatMap((serverId) => specify(serverId, 'management', text, 'fencing hardware'));
  if (!isKnown(device, 'agent')) return ofTargets();
  if (agent === 'fence_sbd') return ofTargets('hardware watchdog');
  if (isInsideTarget(device))
    return [
      ...ofTargets(agent === 'fence_ipmilan' ? 'BMC with IPMI' : `BMC for ${agentName}`),
      ...targetIds.map((deviceId): HardwarePart => ({ is: 'cable', deviceId, ip, of: 'BMC' })),
    ];
  if (fencesStorage(device) || agent === 'fence_kdump')
    return reservedDisks(device).flatMap((diskId) => {
      const disk = index.get(diskId);
      const array = disk && index.parentOf(disk);
      return array ? specify(array.id, 'other', 'SCSI-3 persistent reservations') : [];
    });
  const { all, isFirst } = sameDeviceAs(device, index.all(FenceDevice));
  if (agent === 'fence_virsh') {
    const hypervisorsOf = (serverId: string): readonly FailureDomain[] =>
      (index.find(Server, serverId)?.domainIds ?? [])
        .flatMap((domainId) => index.find(FailureDomain, domainId) ?? [])
        .filter(({ sort }) => sort === 'hypervisor');

    const guestIds = all.flatMap((one) => one.targetIds).filter((one) => hypervisorsOf(one).length === 0);
    return [
      ...(isFirst && guestIds.length > 0
        ? [{ is: 'device', element: device, item: 'Hypervisor', guestIds } as const]
        : []),
      ...[id, ...targetIds.flatMap(hypervisorsOf).map((one) => one.id)].flatMap((one) =>
        specify(one, 'management', 'libvirt over SSH'),
      ),
    ];
  }
  if (!isFirst) return [];
  const outlets = all.flatMap((one) => one.targetIds.map((serverId) => plugsOf(one, serverId).join().split(',')));
  return [
    { is: 'device', element: device, item: isPdu(device) ? 'Switched PDU' : 'Fencing device' },
    ...specify(id, 'management', `supported by ${agentName}`),
    ...(isPdu(device) ? outlets.flat() : []).map((): HardwarePart => ({
      is: 'feature',
      deviceId: id,
      topic: 'power',
      noun: 'switched outlet',
    })),
    ...(isPdu(device) ? [{ is: 'cable', deviceId: id, ip } as const] : []),
  ];
}

/** Fence devices with one agent and one address are the same hardware. The first stands for it. */
function sameDeviceAs(
  device: FenceDevice,
  devices: readonly FenceDevice[],
): { readonly all: readonly FenceDevice[]; readonly isFirst: boolean } {
  const keyOf = (one: FenceDevice): string => `${fenceAgentName(one)} ${fenceAddress(one) || one.id}`;
  const all = devices.filter((one) => keyOf(one) === keyOf(device));
  return { all, isFirst: all[0] === device };
}
