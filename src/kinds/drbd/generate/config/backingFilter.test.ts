import { expect, test } from 'vitest';
import { change, type MakeDesign } from '#tests/rules/designs.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { iscsiDesign } from '#tests/variants/iscsiVariants.ts';

function fileOf(make: MakeDesign, path: string): string {
  const file = generator.configs(engine.analyze(make())).find((one) => one.path === path);
  return file?.lines.map(({ text }) => text.trim()).join(' ') ?? '';
}

const CONF = 'hosts/alice/etc/lvm/lvmlocal.conf';
const backedBy = (device: string): MakeDesign => change(iscsiDesign, { 'disk-alice-lun0': { device } });

test.each([
  ['/dev/vdb', '/dev/vdb([0-9]+)?'],
  ['/dev/sda1', '/dev/sda1(p[0-9]+)?'],
  ['/dev/disk/by-id/a.b', '/dev/disk/by-id/a[.]b(-part[0-9]+)?'],
])('%s and its partitions are hidden below a raw volume', (device, pattern) => {
  expect(
    fileOf(backedBy(device), CONF)
      .match(/r\|[^"]+/g)
      ?.toSorted(),
  ).toEqual(['r|^/dev/drbd|', `r|^${pattern}$|`].toSorted());
  expect(fileOf(backedBy(device), 'runbook/30-storage.sh')).toContain('update-initramfs -u');
});

test('a raw volume leaves the devices file in use, which hides the disk too', () => {
  expect(fileOf(() => ({ ...backedBy('/dev/vdb')(), targetOs: 'el-9' }), CONF)).not.toContain('use_devicesfile');
});

test('a logical volume needs no pattern, because LVM does not scan it', () => {
  expect(fileOf(iscsiDesign, CONF)).toContain('global_filter = [ "r|^/dev/drbd|", ]');
  expect(fileOf(iscsiDesign, 'runbook/30-storage.sh')).not.toContain('initramfs');
});
