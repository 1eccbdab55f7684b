import { describe, expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { FIXED_VIEW, type Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';
import { reactorCrossLinkDesign } from '#tests/support/reactorDesigns.ts';

function pair(): TestEditor {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  return editor;
}

test('a cluster comes with two rings, its members with addresses in both and a fence device each', () => {
  const editor = pair();
  const rings = editor.all<{ purpose: string }>('network').map((network) => network.purpose);
  expect(rings).toEqual(['cluster', 'client']);
  expect(editor.all<{ nodeId: number }>('member').map((member) => member.nodeId)).toEqual([1, 2]);
  expect(
    editor.all<{ delay: number; ip: string }>('fence-device').map(({ name, delay, ip }) => [name, delay, ip]),
  ).toEqual([
    ['fence_alice', 5, '10.3.1.31'],
    ['fence_bob', 0, '10.3.1.32'],
  ]);
  expect(editor.all('address')).toHaveLength(4);
});

test('a server that moves takes its fence device along and gets a node id that is free', () => {
  const editor = pair();
  editor.drop('cluster');
  editor.move('bob', 'Cluster 2');
  const second = editor.find('Cluster 2').id;
  expect(editor.all('member').filter((member) => member['clusterId' as never] === second)).toMatchObject([
    { nodeId: 1 },
  ]);
  expect(editor.find('fence_bob')).toMatchObject({ clusterId: second });
});

test('a server dragged out leaves the cluster, and its fence device goes', () => {
  const editor = pair();
  editor.move('bob');
  expect(editor.all('member').map((member) => member.name)).toEqual(['alice']);
  expect(editor.all('fence-device').map((device) => device.name)).toEqual(['fence_alice']);
});

test('the membership that a finding reports gets a fence device for its server', () => {
  const editor = pair();
  editor.act('bob on bob', 'add-fence-device');
  expect(editor.all('fence-device').map((device) => device.name)).toEqual(['fence_alice', 'fence_bob', 'power_bob']);
  expect(editor.drop('fence-device', 'alice on alice').name).toBe('power_alice');
});

test('one member keeps the fencing delay, whichever leaves and returns', () => {
  const editor = pair();
  editor.move('alice');
  editor.move('alice', 'Cluster 1');
  expect(editor.all<{ delay: number }>('fence-device').map((device) => device.delay)).toEqual([0, 5]);
});

test('a quorum device adds its own server if there is none outside the cluster', () => {
  const editor = pair();
  editor.drop('quorum-device', 'Cluster 1');
  expect(editor.all('quorum-device')[0]).toMatchObject({ serverId: editor.find('witness').id, algorithm: 'ffsplit' });
});

test('a quorum device that is dropped on a location is placed there with its server', () => {
  const editor = pair();
  const site = editor.drop('site');
  editor.drop('quorum-device', site.name);
  expect(editor.find('witness')).toMatchObject({ siteId: site.id });
  expect(editor.all('quorum-device')[0]).toMatchObject({ serverId: editor.find('witness').id });
});

describe('refusals give a reason', () => {
  test.each<[string, (editor: TestEditor) => string, string]>([
    ['a member again', (editor) => editor.whyNotMove('alice', 'Cluster 1'), 'alice is already a node of Cluster 1.'],
    [
      'a third fence device',
      (editor) => editor.whyNotDrop('fence-device', 'Cluster 1'),
      'Every node of Cluster 1 already has a fence device. To add a second one, drop it onto the node.',
    ],
    [
      'a quorum device on a member',
      (editor) => editor.whyNotDrop('quorum-device', 'alice'),
      'alice is a node of Cluster 1. The quorum device must run outside the cluster.',
    ],
  ])('%s', (_, ask, why) => {
    expect(ask(pair())).toBe(why);
  });
});

describe('drbd-reactor manages', () => {
  test('a cluster with a failover resource on DRBD can switch managers, and keeps its settings', () => {
    const editor = startEditor(reactorCrossLinkDesign());
    editor.act('kolab', 'change-manager');
    expect(editor.find('kolab')).not.toHaveProperty('manager');
    editor.act('kolab', 'change-manager');
    expect(editor.find('kolab')).toMatchObject({ manager: 'drbd-reactor', stickiness: 200 });
    expect(pair().actionIds('Cluster 1')).not.toContain('change-manager');
  });

  test('nothing that fences or votes is added', () => {
    const editor = startEditor(reactorCrossLinkDesign());
    editor.drop('server', 'kolab');
    expect(editor.all('member')).toHaveLength(3);
    expect(editor.all('fence-device')).toEqual([]);
    expect(editor.whyNotDrop('fence-device', 'kolab')).toBe(
      'kolab is managed by drbd-reactor, which does not use fencing.',
    );
    expect(editor.whyNotDrop('quorum-device', 'kolab')).toBe(
      'kolab is managed by drbd-reactor, which uses DRBD quorum instead of a quorum device.',
    );
  });

  test('leftover fence devices are not drawn', () => {
    const idle = patchElement(tieBreakerDesign(), 'cluster-kolab', { manager: 'drbd-reactor' });
    const titles = (design: Design): string =>
      JSON.stringify(engine.draw(engine.analyze({ ...design, view: FIXED_VIEW })));
    expect(titles(tieBreakerDesign())).toContain('"label":"fences"');
    expect(titles(idle)).not.toContain('"label":"fences"');
  });
});
