import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { Mount } from '#kinds/common/index.ts';
import { Replica } from '#kinds/drbd/index.ts';
import type { Design } from '../model/design.ts';
import { patchElement } from './edit.ts';

function start(): Design {
  return engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('x');
}

function without(design: Design, ...ids: string[]): Design {
  const left = engine.remove(design, ids);
  expect(engine.load(JSON.stringify(left))).toMatchObject({ ok: true });
  return left;
}

test('deleting a server deletes its children and clears references to it', () => {
  const left = without(start(), 'server-bob');
  expect(left.elements['disk-bob-os']).toBeUndefined();
  expect(left.elements['drbd-kolab-bob']).toBeUndefined();
  expect(left.elements['member-bob']).toBeUndefined();
  const { index } = engine.analyze(left);
  expect(index.all(Mount).map((mount) => mount.standbyIds)).toEqual([[]]);
});

test('deleting a backing disk keeps the replica', () => {
  const left = without(start(), 'disk-bob-kolab');
  const { index } = engine.analyze(left);
  expect(index.find(Replica, 'drbd-kolab-bob')?.disks).toEqual([]);
  expect(index.find(Replica, 'drbd-kolab-alice')?.disks).toHaveLength(1);
});

test('a replica whose metadata disk goes keeps its data disk', () => {
  const share = { volumeId: 'drbd-kolab-volume-0', backingId: 'disk-bob-kolab' };
  const design = patchElement(start(), 'drbd-kolab-bob', { disks: [{ ...share, metaId: 'disk-bob-os' }] });
  const { index } = engine.analyze(without(design, 'disk-bob-os'));
  expect(index.find(Replica, 'drbd-kolab-bob')?.disks).toEqual([share]);
});

test('a text that looks like an id is not a reference', () => {
  const mountId = 'mount-alice-srv-kolab';
  const design = patchElement(start(), mountId, { name: 'server-bob', options: ['server-bob'] });
  expect(without(design, 'server-bob').elements[mountId]).toMatchObject({
    name: 'server-bob',
    options: ['server-bob'],
  });
});

test('the waivers of deleted elements are removed', () => {
  const design = engine.fromTemplate('glusterfs') ?? start();
  expect(Object.keys(without(design, 'gluster-volume-gv0').waivers)).toEqual([
    'common/single-point-of-failure server-gluster1',
  ]);
});

test('a fence device is deleted with its last target', () => {
  const both = patchElement(start(), 'fence-alice', { targetIds: ['server-alice', 'server-bob'] });
  const left = without(both, 'server-bob');
  expect(left.elements['fence-bob']).toBeUndefined();
  expect(left.elements['fence-alice']).toMatchObject({ targetIds: ['server-alice'] });
  expect(without(both, 'server-alice', 'server-bob').elements['fence-alice']).toBeUndefined();
});
