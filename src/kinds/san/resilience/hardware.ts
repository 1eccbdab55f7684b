import { isA, type ElementBase } from '#core/model/element.ts';
import { isAssumed } from '#core/model/unknownFields.ts';
import { Server } from '#kinds/common/index.ts';
import { networkPort, raidName, specify, type HardwareContext, type HardwarePart } from '#kinds/contract/hardware.ts';
import { isKnown } from '#kinds/contract/kindExplainer.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from '../model/elements.ts';
import { isWwpn } from '../model/isWwpn.ts';
import { arraysUsedBy, pathsTo } from '../model/sanPaths.ts';

/** By the number of controller elements. More than two can stand for the ports of two controllers. */
const CONTROLLERS = [undefined, '1 controller', '2 controllers', 'at least 2 controllers'] as const;

export function hardware(element: ElementBase, context: HardwareContext): readonly HardwarePart[] {
  const { index } = context;
  if (isA(SanArray, element)) return arrayParts(element, context);
  if (isA(Server, element)) return adapterParts(element, context);
  if (!isA(SanSwitch, element)) return [];
  const isFc = index.by(SanPath, 'switchId', element.id).some((path) => isOverFc(path, context));
  return [
    { is: 'device', element, item: isFc ? 'Fibre Channel switch' : 'Switch', networkId: element.networkId },
    ...specify(element.id, 'other', element.mtu !== undefined && `MTU ${element.mtu}`),
  ];
}

function isOverFc({ controllerId }: SanPath, { index }: HardwareContext): boolean {
  return index.find(SanArray, index.find(SanController, controllerId)?.arrayId)?.transport === 'fc';
}

/** A server has a port for each of its switches. That to an iSCSI switch with a network is its link to that network. */
function adapterParts({ id: deviceId }: Server, context: HardwareContext): HardwarePart[] {
  const { index } = context;
  const paths = index.by(SanPath, 'serverId', deviceId).filter((path) => !isAssumed(path, index.design));
  const switchesOf = (isFc: boolean): string[] => [
    ...new Set(paths.filter((path) => isOverFc(path, context) === isFc).map(({ switchId }) => switchId)),
  ];
  const fabrics = switchesOf(true);
  const initiators = index.by(Initiator, 'serverId', deviceId).filter(({ wwn }) => isWwpn(wwn));
  const cabled = initiators.flatMap(({ switchId }) => switchId ?? []);
  const known = [...cabled, ...fabrics.filter((id) => !cabled.includes(id))];
  const length = fabrics.length === 0 ? 0 : Math.max(known.length, initiators.length);
  const isUnwired = arraysUsedBy(index, deviceId).some(
    ({ id }) => !pathsTo(index, id, deviceId).some((path) => paths.includes(path)),
  );
  return [
    ...Array.from({ length }).flatMap((_, at): HardwarePart[] => [
      {
        is: 'feature',
        deviceId,
        topic: 'adapters',
        noun: 'Fibre Channel HBA port',
        material: { item: 'Fibre Channel HBA port', quantity: 1 },
      },
      { is: 'omission', deviceId, subject: 'HBA speed' },
      { is: 'cable', deviceId, switchId: known[at % known.length] },
    ]),
    ...switchesOf(false)
      .filter((id) => index.find(SanSwitch, id)?.networkId === undefined)
      .flatMap((switchId): HardwarePart[] => [...networkPort(deviceId), { is: 'cable', deviceId, switchId }]),
    ...(isUnwired ? specify(deviceId, 'adapters', undefined, 'connection to the SAN') : []),
  ];
}

function arrayParts(array: SanArray, { index, valueOf }: HardwareContext): HardwarePart[] {
  const { id: deviceId, raid, raidDisks, spares, platform, replication } = array;
  const controllers = index.by(SanController, 'arrayId', deviceId).filter((one) => !isAssumed(one, index.design));
  const ports = controllers.flatMap(({ id }) => [
    ...new Set(index.by(SanPath, 'controllerId', id).map(({ switchId }) => switchId)),
  ]);
  const [transport, capacity, diskSize] = [
    valueOf(array, 'transport'),
    valueOf(array, 'capacity'),
    valueOf(array, 'diskSize'),
  ];
  const level =
    raid === 'none' ? 'no RAID' : raid && `${raidName(raid)}${raidDisks ? ` in groups of ${raidDisks} disks` : ''}`;
  return [
    { is: 'device', element: array, item: 'SAN array' },
    ...index.by(Lun, 'arrayId', deviceId).flatMap((lun): HardwarePart[] => {
      const size = valueOf(lun, 'size');
      return [
        { is: 'feature', deviceId, topic: 'disks', noun: 'LUN', text: size && `of ${size}` },
        ...(size ? [] : specify(deviceId, 'disks', undefined, 'LUN size')),
      ];
    }),
    ...specify(deviceId, 'disks', capacity && `${capacity} usable`),
    ...specify(deviceId, 'disks', level, 'RAID'),
    ...specify(deviceId, 'disks', diskSize && `disks of ${diskSize}`, 'array disks'),
    ...specify(deviceId, 'disks', Boolean(spares) && `${spares} hot ${spares === 1 ? 'spare' : 'spares'}`),
    ...ports.flatMap((switchId): HardwarePart[] => [
      { is: 'feature', deviceId, topic: 'ports', noun: `${transport ?? 'host'} port` },
      { is: 'cable', deviceId, switchId },
    ]),
    ...(ports.length > 0 ? [] : specify(deviceId, 'ports', transport, 'transport')),
    ...specify(deviceId, 'adapters', CONTROLLERS[Math.min(controllers.length, 3)], 'controllers'),
    ...[
      controllers.length > 1 &&
        isKnown(array, 'failoverSeconds') &&
        `controller failover within ${array.failoverSeconds} s`,
      platform !== 'appliance' && valueOf(array, 'platform')?.replace(/^\w/, (letter) => letter.toLowerCase()),
      array.cache === 'protected' && 'protected write cache',
      array.provisioning === 'thin' && 'thin provisioning',
      replication && replication !== 'none' && `${replication}hronous replication to an array that is not in this list`,
    ].flatMap((text) => specify(deviceId, 'other', text)),
  ];
}
