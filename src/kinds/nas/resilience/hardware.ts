import { isA, type ElementBase } from '#core/model/element.ts';
import { FailureDomain } from '#kinds/common/index.ts';
import { raidName, specify, type HardwareContext, type HardwarePart } from '#kinds/contract/hardware.ts';
import { isKnown } from '#kinds/contract/kindExplainer.ts';
import { Export, Filer } from '../model/elements.ts';

export function hardware(filer: ElementBase, { index, valueOf }: HardwareContext): readonly HardwarePart[] {
  if (!isA(Filer, filer)) return [];
  const { id: deviceId, networkId, ip, raid, domainIds = [] } = filer;
  const heads = filer.heads === 'pair' ? 2 : 1;
  const switchIds = domainIds.filter((id) => index.find(FailureDomain, id)?.sort === 'switch');
  const headText = heads === 2 ? '2 heads (controllers) with failover' : '1 head (controller)';
  return [
    { is: 'device', element: filer, item: 'NAS filer' },
    ...index.by(Export, 'filerId', deviceId).flatMap((served): HardwarePart[] => {
      const size = valueOf(served, 'size');
      return [
        { is: 'feature', deviceId, topic: 'disks', noun: 'NFS export', text: size && `of ${size}` },
        ...(size ? [] : specify(deviceId, 'disks', undefined, 'export size')),
      ];
    }),
    ...specify(deviceId, 'disks', raid === 'none' ? 'no RAID' : raid && raidName(raid), 'RAID'),
    ...specify(deviceId, 'disks', undefined, 'filer disks'),
    ...specify(deviceId, 'adapters', isKnown(filer, 'heads') && headText, 'heads'),
    ...specify(deviceId, 'other', heads === 2 && filer.lockState === 'shared' && 'lock state shared by both heads'),
    ...Array.from({ length: Math.max(heads, switchIds.length) }).flatMap((_, at): HardwarePart[] => [
      { is: 'feature', deviceId, topic: 'ports', noun: 'network port' },
      { is: 'cable', deviceId, networkId, ip, switchId: switchIds[at % switchIds.length] },
    ]),
  ];
}
