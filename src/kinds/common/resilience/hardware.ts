import { isA, type ElementBase } from '#core/model/element.ts';
import {
  networkPort,
  raidName,
  specify,
  type Device,
  type HardwareContext,
  type HardwarePart,
} from '#kinds/contract/hardware.ts';
import { Address, Box, Disk, FailureDomain, Network, Server, Site } from '../model/elements/index.ts';
import { isOwned } from '../model/elements/procurement.ts';
import { physicalLinkOf } from '../model/links/links.ts';
import { cabledSwitches } from '../model/links/switchesOf.ts';

/** The fewest disks of each RAID level. */
const RAID_DISKS = { none: 1, 'raid-0': 2, 'raid-1': 2, 'raid-5': 3, 'raid-6': 4, 'raid-10': 4 } as const;
const DOMAINS = {
  'power-feed': 'Power feed',
  switch: 'Switch',
  hypervisor: 'Hypervisor',
  enclosure: 'Enclosure',
} as const;
const PLACES = { site: 'Site', room: 'Room', rack: 'Rack' } as const;
const MEDIA = { hdd: 'HDD', ssd: 'SSD', nvme: 'NVMe' } as const;

export function hardware(element: ElementBase, context: HardwareContext): readonly HardwarePart[] {
  const device = (item: Device['item']): Device => ({ is: 'device', element, item });
  if (isA(Server, element)) return [device('Server'), ...serverParts(element, context)];
  if (isA(Disk, element)) return diskParts(element, context);
  if (isA(Address, element)) return linkParts(element, context);
  if (isA(Site, element)) return [device(PLACES[element.scale])];
  if (isA(Box, element))
    return element.icon === 'users' || element.icon === 'internet'
      ? []
      : [
          device('Other system'),
          ...specify(element.id, 'other', element.description?.replace(/\s+/g, ' '), 'details of other systems'),
        ];
  if (!isA(FailureDomain, element)) return [];
  const guests = element.sort === 'hypervisor' ? context.index.all(Server) : [];
  const guestIds = guests.filter(({ domainIds }) => domainIds?.includes(element.id)).map(({ id }) => id);
  return [{ ...device(DOMAINS[element.sort]), guestIds }];
}

function serverParts(server: Server, { index, valueOf }: HardwareContext): HardwarePart[] {
  const memory = valueOf(server, 'memory');
  const hasOsDisk = index.by(Disk, 'serverId', server.id).some(({ purpose }) => purpose === 'os');
  return [
    ...specify(server.id, 'memory', memory && `${memory} of memory`, 'memory'),
    ...(hasOsDisk ? [] : specify(server.id, 'disks', undefined, 'OS disk')),
  ];
}

/** A disk is a part of its server, unless only one of the two is owned. */
function diskParts(disk: Disk, { index, valueOf }: HardwareContext): HardwarePart[] {
  const { purpose, media, raid = 'none', raidDisks = RAID_DISKS[raid], cache, thinPool } = disk;
  const server = index.get(disk.serverId);
  const isApart = disk.procurement !== undefined && server !== undefined && isOwned(disk) !== isOwned(server);
  const deviceId = isApart ? disk.id : disk.serverId;
  const [size, poolSize] = [valueOf(disk, 'size'), valueOf(disk, 'thinPoolSize')];
  const item = purpose === 'os' ? 'OS disk' : 'Data disk';
  const enclosure = disk.domainIds
    ?.flatMap((id) => index.find(FailureDomain, id) ?? [])
    .find(({ sort }) => sort === 'enclosure');
  const remarks = [
    media && MEDIA[media],
    raid !== 'none' && `${raidName(raid)} of ${disk.raidDisks === undefined ? 'at least ' : ''}${raidDisks} disks`,
    cache === 'protected' && 'protected write cache',
    thinPool && `in the thin pool ${thinPool}${poolSize ? ` of ${poolSize}` : ''}`,
    enclosure && `in ${enclosure.name}`,
  ].filter(Boolean);
  const text = [
    size && `of ${size}${raid === 'none' ? '' : ' usable'}`,
    remarks.length > 0 && `(${remarks.join(', ')})`,
  ];
  const parts: HardwarePart[] = [
    {
      is: 'feature',
      deviceId,
      topic: 'disks',
      noun: `${purpose === 'os' ? 'OS' : 'data'} ${raid === 'none' ? 'disk' : 'RAID set'}`,
      text: text.filter(Boolean).join(' '),
      material: { item, quantity: (raid === 'none' ? 1 : raidDisks) - Number(isApart) },
    },
    ...(size ? [] : specify(deviceId, 'disks', undefined, 'disk size')),
    ...(disk.raid ? [] : specify(deviceId, 'disks', undefined, 'RAID')),
    ...(media ? [] : specify(deviceId, 'disks', undefined, 'disk type')),
  ];
  return isApart ? [{ is: 'device', element: disk, item, name: server.name }, ...parts] : parts;
}

function linkParts(link: Address, context: HardwareContext): HardwarePart[] {
  const { serverId: deviceId, networkId, linkType } = link;
  const switches = cabledSwitches(link, context.index);
  if (physicalLinkOf(link, context.index) !== link)
    return [{ is: 'cable', deviceId, networkId, switchId: switches[0]?.id, isVlan: true }];
  const network = context.index.find(Network, networkId);
  const length = linkType === 'bond' ? Math.max(2, switches.length) : 1;
  return Array.from({ length }).flatMap((_, at): HardwarePart[] => [
    ...networkPort(deviceId, network && context.valueOf(network, 'speed')),
    { is: 'cable', deviceId, networkId, switchId: (switches[at] ?? switches[0])?.id },
  ]);
}
