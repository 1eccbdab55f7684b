import { expect, test } from 'vitest';
import { startEditor } from '#tests/support/editor.ts';
import { DEVICES, PATHS, PORT_NAMES, SUBNETS } from './namespaces.ts';

test.each([
  ['/dev/sdb1', '/dev/sdb', DEVICES, true],
  ['/dev/sdb10', '/dev/sdb1', DEVICES, false],
  ['/dev/sdba', '/dev/sdb', DEVICES, false],
  ['/dev/nvme1n1p2', '/dev/nvme1n1', DEVICES, true],
  ['/dev/nvme1n10', '/dev/nvme1n1', DEVICES, false],
  ['/dev/disk/by-id/wwn-0x5-part1', '/dev/disk/by-id/wwn-0x5', DEVICES, true],
  ['/dev/mapper/data-part1', '/dev/mapper/data', DEVICES, true],
  ['/dev/vg0/data1', '/dev/vg0/data', DEVICES, false],
  ['/dev/mapper/vg--a-lv', '/dev/vg-a/lv', DEVICES, true],
  ['/srv//a/', '/srv/a', PATHS, true],
  ['/srv/ab', '/srv/a', PATHS, false],
  ['10.1.1.0/24', '10.0.0.0/8', SUBNETS, true],
  ['10.1.1.0/24', '10.1.0.0/24', SUBNETS, false],
  ['0x2100AA24ff000001', '21:00:aa:24:ff:00:00:01', PORT_NAMES, true],
])('whether %s is at or inside %s', (inner, outer, namespace, expected) => {
  const key = namespace.keyOf!(inner)!;
  expect([key, ...(namespace.containersOf?.(key) ?? [])].includes(namespace.keyOf!(outer)!)).toBe(expected);
});

test('new values avoid what other types claim, also by containment', () => {
  const editor = startEditor();
  for (const { name } of [editor.drop('server'), editor.drop('server')]) editor.drop('disk-data', name);
  editor.fill('vdb on alice', 'device', '/dev/vdb1');
  editor.fill(editor.drop('service-custom', 'bob').name, 'ports', ['7780-7790']);
  editor.fill(editor.drop('network').name, 'cidr', '10.0.0.0/8');
  expect(editor.drop('disk-data', 'alice')).toMatchObject({ device: '/dev/vdc' });
  editor.link('vdc on alice', 'vdb on bob');
  expect(editor.find('r0')).toMatchObject({ port: 7791 });
  expect(editor.find('replication')).toMatchObject({ cidr: '172.16.0.0/24' });
});
