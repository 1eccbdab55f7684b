import { describe, expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeShared } from '../support/describeShared.ts';
import { readCorpus } from './corpus.ts';
import { elementsOf } from './findingsOf.ts';
import { importFiles, tryImport } from './runningCluster.ts';
import { everyNth, sample } from '../support/full.ts';

const NODES = 'node 1: oak\nnode 2: elm\nproperty stonith-enabled=false no-quorum-policy=ignore\n';
const ON_DRBD = `primitive data ocf:linbit:drbd params drbd_resource=r0
ms ms_data data meta notify=true
colocation on_data inf: g ms_data:Master
order after_data Mandatory: ms_data:promote g:start
`;
const VOLUME_GROUP = 'primitive vg ocf:heartbeat:LVM-activate params vgname=vg0 vg_access_mode=system_id\n';

const database = (device: string, fsType = 'xfs', before = ''): string =>
  `primitive fs ocf:heartbeat:Filesystem params device="${device}" directory=/srv fstype=${fsType}
primitive db ocf:heartbeat:pgsql params pgdata=/srv/db
group g ${before} fs db
`;
const cluster = (resources: string, files: Record<string, string> = {}): Design =>
  importFiles({ 'crm.txt': `${NODES}${resources}location prefer g 50: oak\n`, ...files }).design;
const report = (design: Design, ...fail: string[]): string => simulateDesign(design, { fail }).report;
const idsOf = (design: Design, type: string): string[] => elementsOf(design, type).map(({ id }) => id);

describe('a device that no file describes', () => {
  test.each(['/dev/sdb1', 'UUID=0a1b', '-L data', '/dev/vg0/db', '/dev/mapper/mpatha', '/dev/drbd3'])(
    '%s is shared storage, and no finding is about its assumed parts',
    (device) => {
      const design = cluster(database(device));
      expect(report(design)).toContain('db is running on oak');
      expect(report(design, ...idsOf(design, 'lun'))).not.toContain('db is running');
      expect(engine.analyze(design).findings.filter(({ ruleId }) => ruleId.startsWith('san/'))).toEqual([]);
    },
  );

  test.each(['UUID=0a1b', '/dev/vg0/db'])('%s is on the DRBD resource that it is colocated with', (device) => {
    const design = cluster(database(device) + ON_DRBD);
    expect(idsOf(design, 'lun')).toEqual([]);
    expect(elementsOf(design, 'filesystem').map(({ backingId }) => backingId)).toEqual(idsOf(design, 'drbd-volume'));
  });

  test.each([
    ['//files/db', 'cifs'],
    ['mon:/db', 'ceph'],
    ['files:/db', 'nfs'],
    ['peer:/db', 'glusterfs'],
    ['/dev/sdb', 'reiserfs'],
  ])('a service on %s (%s) runs', (device, fsType) => {
    expect(report(cluster(database(device, fsType)))).toContain('db is running on oak');
  });

  test('a physical volume with one UUID on both hosts is one shared disk, whatever its names', () => {
    const lsblk = (host: string, name: string, children: object[]): string => {
      const disk = { name, type: 'disk', size: 2 ** 30, fstype: 'LVM2_member', uuid: 'Ab-12', children };
      return `==> ${host}:lsblk --json <==\n${JSON.stringify({ blockdevices: [disk] }, null, 1)}\n`;
    };
    const design = cluster(VOLUME_GROUP + database('/dev/vg0/db', 'xfs', 'vg'), {
      'oak.txt': lsblk('oak', 'sdb', [{ name: 'vg0-db', type: 'lvm' }]),
      'elm.txt': lsblk('elm', 'sdc', []),
    });
    expect(elementsOf(design, 'lun')).toMatchObject([{ volumeGroup: 'vg0', size: 2 ** 30 }]);
    expect(idsOf(design, 'disk')).toEqual([]);
    expect(report(design, 'oak')).toContain('db is running on elm');
  });
});

describe('a resource that names a device', () => {
  const lun = (path: string): string =>
    `primitive user ocf:heartbeat:iSCSILogicalUnit params target_iqn=iqn.2024-01.org.example:a lun=0 path=${path}\n`;

  test.each([
    ['a LUN on DRBD', `${lun('/dev/drbd0')}group g user\n`],
    ['a LUN on a logical volume', `${VOLUME_GROUP}${lun('/dev/vg0/lun0')}group g vg user\n`],
    ['a custom agent', 'primitive user ocf:site:app params disks="phy:/dev/drbd0,xvda,w"\ngroup g user\n'],
  ])('%s is down without its disks', (_, resources) => {
    const design = cluster(resources + ON_DRBD);
    expect(report(design)).toContain('user is running on oak');
    expect(report(design, ...idsOf(design, 'disk'))).not.toMatch(/^- user is running.*\n(?=[^]*^Events)/m);
  });

  test('a device that is not storage is ignored', () => {
    const design = cluster('primitive user ocf:site:app params log=/dev/null tty=/dev/pts/0\ngroup g user\n');
    expect(elementsOf(design, 'service')[0].rawVolumes).toBeUndefined();
  });
});

describeShared('the corpus', ['corpora/INDEX.tsv'], () => {
  test('no healthy storage cluster waits for storage', () => {
    const waiting = sample(readCorpus(), everyNth(8))
      .filter(({ kind, text }) => kind === 'cib' && /type="(?:Filesystem|LVM|LVM-activate|drbd)"/.test(text))
      .filter(({ text }) => {
        const result = tryImport({ 'cib.xml': text });
        return result.ok && report(result.value.design).includes('waiting for storage');
      });
    expect(waiting.map(({ file }) => file)).toEqual([]);
  });
});
