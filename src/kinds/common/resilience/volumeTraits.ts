import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Disk, Filesystem, Mount, Service } from '../model/elements/index.ts';
import { FloatingAddress } from '../model/services/floatingAddresses.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { candidateServersOf, hasLocalLog, mountsOfService } from '../model/storage/dataMount.ts';

/** An OS disk belongs to its server, which counts them. */
export function volumeTraits(element: ElementBase, index: DesignIndex): object | undefined {
  if (isA(Disk, element)) return element.purpose === 'os' ? undefined : { size: 0, device: element.device !== '' };
  if (isA(Filesystem, element)) return { size: 0, logicalVolume: Boolean(element.logicalVolume) };
  if (isA(Mount, element)) return { path: 0 };
  // The phases of a takeover by other software name the element.
  const name = otherSoftwareOf(element, index) ? element.name : 0;
  if (isA(FloatingAddress, element)) return { name, ip: 0 };
  if (!isA(Service, element)) return undefined;
  const serverIds = new Set([...candidateServersOf(element), ...(groupOf(element.id, index)?.serverIds ?? [])]);
  return {
    name,
    unit: Boolean(element.unit),
    instanceName: Boolean(element.instanceName),
    iqn: Boolean(element.iqn),
    dataPath: [...serverIds].map((serverId) => mountsOfService(element, serverId, index).map(({ id }) => id)),
    logPath: hasLocalLog(element, index),
  };
}
