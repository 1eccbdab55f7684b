import { describe, expect, test } from 'vitest';
import { containersOf } from '#core/model/nesting.ts';
import { engine } from '#engine/engine.ts';
import { quorumThreeNodes } from '#templates/production/quorumThreeNodes.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';
import { applied } from '#tests/support/offeredGestures.ts';
import { planDrop } from './planDrop.ts';

function pair(): TestEditor {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  return editor;
}

const idsOf = (editor: TestEditor, names: readonly string[]): string[] => names.map((name) => editor.find(name).id);
const at = (editor: TestEditor, names: readonly string[], before?: string) => ({
  chain: idsOf(editor, names),
  beforeIn: () => (before === undefined ? undefined : editor.find(before).id),
});

describe('a drop goes to the innermost box that accepts or refuses it', () => {
  test.each([
    [{ new: 'disk-data' }, ['vdb on alice', 'alice', 'Cluster 1'], 'Add a data disk to alice'],
    [{ new: 'server' }, ['vdb on alice', 'alice', 'Cluster 1'], 'Add a server to Cluster 1'],
    [{ new: 'server' }, [], 'Add a server'],
    [{ new: 'disk-data' }, [], 'Add a server with a data disk'],
  ])('%j onto %j', (payload, chain, expected) => {
    const editor = pair();
    const { verdict } = planDrop(editor.design, { payload, ...at(editor, chain) });
    expect(verdict.ok ? verdict.label : verdict.why).toBe(expected);
  });

  test('a data disk on the disk of another server is replicated, on its own server reordered', () => {
    const editor = pair();
    const payload = { move: editor.find('vdb on alice').id };
    const onto = (chain: string[]) => planDrop(editor.design, { payload, ...at(editor, chain) }).verdict;
    expect(onto(['vdb on bob', 'bob', 'Cluster 1'])).toMatchObject({
      label: 'Replicate Data Disk on alice to Data Disk on bob',
    });
    expect(onto(['vda on alice', 'alice', 'Cluster 1'])).toMatchObject({ label: 'Reorder Data Disk' });
    expect(onto(['vda on bob', 'bob', 'Cluster 1'])).toMatchObject({ ok: false });
  });
});

test('a reorder puts the thing before its sibling', () => {
  const editor = pair();
  const payload = { move: editor.find('bob').id };
  const { verdict } = planDrop(editor.design, { payload, ...at(editor, ['alice', 'Cluster 1'], 'alice') });
  if (!verdict.ok) throw new Error(verdict.why);
  const after = engine.nesting(verdict.edit(editor.design, (type) => type));
  expect(
    after
      .node(editor.find('Cluster 1').id)
      ?.children.slice(0, 2)
      .map((node) => node.id),
  ).toEqual(idsOf(editor, ['bob', 'alice']));
});

test('a drop at the current position changes nothing, whatever is at the bottom of the container', () => {
  const editor = pair();
  const payload = { move: editor.find('bob').id };
  const { verdict, reorder } = planDrop(editor.design, { payload, ...at(editor, ['Cluster 1']) });
  if (!verdict.ok) throw new Error(verdict.why);
  expect(reorder).toEqual({ beforeId: undefined, isChange: false });
  expect(verdict.edit(editor.design, (type) => type)).toBe(editor.design);
});

test('a new element is placed where it was dropped', () => {
  const editor = pair();
  const { verdict } = planDrop(editor.design, {
    payload: { new: 'disk-data' },
    ...at(editor, ['alice'], 'vda on alice'),
  });
  if (!verdict.ok) throw new Error(verdict.why);
  const after = engine.nesting(verdict.edit(editor.design, (type) => `${type}-x`));
  expect(after.node(editor.find('alice').id)?.children[0]?.id).toBe('disk-x');
});

test('a new server moves other servers only, not the chips at the foot of their cluster', () => {
  const editor = pair();
  const { verdict } = planDrop(editor.design, { payload: { new: 'server' }, ...at(editor, ['Cluster 1'], 'alice') });
  if (!verdict.ok) throw new Error(verdict.why);
  let count = 0;
  const after = verdict.edit(editor.design, (type) => `${type}-x${(count += 1)}`);
  const moved = Object.values(editor.design.elements).filter(({ id, order }) => after.elements[id]?.order !== order);
  expect(moved.map(({ name }) => name)).toEqual(['alice', 'bob']);
});

test('the boxes that take a data disk are the servers and their cluster', () => {
  const editor = pair();
  const accepting = Object.keys(editor.design.elements).filter(
    (id) => engine.dropVerdict(editor.design, { new: 'disk-data' }, id).ok,
  );
  expect(accepting).toEqual(idsOf(editor, ['Cluster 1', 'alice', 'bob']));
});

test('a member dragged out of its cluster leaves the cluster but not its rack, although their site contains both', () => {
  const editor = startEditor(engine.startFrom(quorumThreeNodes));
  const site = editor.drop('site');
  for (const rack of ['Rack 1', 'Rack 2', 'Rack 3']) editor.move(rack, site.name);
  const payload = { move: editor.find('alice').id };
  expect(planDrop(editor.design, { payload, ...at(editor, [site.name]) }).verdict).toMatchObject({
    label: 'Remove alice from Mail and delete fence_alice',
  });
});

test.each([
  ['glusterfs', 'gluster-volume'],
  ['nas', 'export'],
  ['san', 'lun'],
])('in the template %s, a %s and a client mount it whichever is dragged onto the other', (template, type) => {
  const editor = startEditor(engine.fromTemplate(template));
  const client = editor.drop('server');
  const storage = editor.all(type)[0]!;
  const drag = (move: string, targetId: string) => {
    const { design } = editor;
    const chain = containersOf(engine.analyze(design).index, engine.nesting(design), targetId);
    return applied(design, planDrop(design, { payload: { move }, chain, beforeIn: () => undefined }).verdict);
  };
  const after = drag(client.id, storage.id);
  expect(after).toEqual(drag(storage.id, client.id));
  const mounts = startEditor(after).all<{ serverId: string; standbyIds: string[] }>('mount');
  expect(mounts.flatMap(({ serverId, standbyIds }) => [serverId, ...standbyIds])).toContain(client.id);
  expect(startEditor(after).all('gluster-peer')).toEqual(editor.all('gluster-peer'));
});
