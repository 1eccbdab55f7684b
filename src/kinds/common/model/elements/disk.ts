import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { pathFormat } from '../values/pathFormat.ts';
import { domainRefs, hostPath } from './fieldSchemas.ts';
import { raidDisksField, raidField, writeCacheField } from './raidFields.ts';
import { procurementField } from './procurement.ts';

const OF_DATA_DISKS = { isUsed: ({ purpose }: { readonly purpose: string }): boolean => purpose === 'data' };

export const Disk = defineElement(
  'disk',
  {
    label: 'Disk',
    summary: 'A disk, partition or logical volume of a server.',
    parents: ['serverId'],
    canFail: true,
    box: ({ purpose }) => ({ form: 'leaf', icon: purpose === 'os' ? 'disk-os' : 'disk' }),
  },
  {
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    purpose: field(z.enum(['os', 'data']), { label: 'Purpose', options: { os: 'Operating system', data: 'Data' } }),
    size: field(z.int().min(1).optional(), { label: 'Size', example: OF_DATA_DISKS, unit: 'bytes' }),
    device: field(hostPath(), {
      label: 'Device',
      example: OF_DATA_DISKS,
      format: pathFormat,
      help: 'A stable path such as /dev/vg0/data.',
    }),
    domainIds: field(domainRefs(), {
      label: 'Depends on',
      help: 'The enclosure that contains the disk.',
      advanced: true,
    }),
    media: field(z.enum(['hdd', 'ssd', 'nvme']).optional(), {
      label: 'Media type',
      fact: true,
      options: { hdd: 'Hard disk', ssd: 'SSD', nvme: 'NVMe' },
      advanced: true,
    }),
    raid: raidField({ label: 'RAID level', none: 'Single disk' }),
    raidDisks: raidDisksField('Number of RAID disks'),
    cache: writeCacheField('Battery- or flash-backed'),
    thinPool: field(z.string().max(100).optional(), {
      label: 'Thin pool',
      fact: true,
      help: 'The thin pool that contains this volume.',
      source: 'lvmthin(7)',
      advanced: true,
    }),
    thinPoolSize: field(z.int().min(1).optional(), {
      label: 'Thin pool size',
      fact: true,
      unit: 'bytes',
      advanced: true,
    }),
    content: field(z.enum(['empty', 'keep', 'in-use']).optional(), {
      label: 'Existing contents',
      fact: true,
      options: { empty: 'Empty or disposable', keep: 'Data to preserve', 'in-use': 'Already part of this storage' },
      advanced: true,
    }),
    procurement: procurementField({ unset: 'Same as its server (default)' }),
  },
);
export type Disk = ElementOf<typeof Disk>;
