import { describe, expect, test } from 'vitest';
import { idsIn } from '#core/model/grid.ts';
import { boxesOf, findBox } from '#diagram/tiles/boxes.ts';
import { engine } from '#engine/engine.ts';
import { newId } from '#platform/newId.ts';
import { productionExamples } from '#templates/production/index.ts';
import { pageOf } from '#tests/diagrams/tiledDrawingOf.ts';
import { startEditor } from '#tests/support/editor.ts';
import { everyNth, sample } from '#tests/support/full.ts';
import { hitBoxes } from './hitBoxes.ts';
import { planAddition, planLinkEnd, planMove } from './planGesture.ts';

const withAllLayers = (design) => ({ ...design, view: { ...design.view, hiddenLayers: [] } });
const templates = [...engine.templates, ...productionExamples].map((template) => engine.startFrom(template));
const kolab = engine.fromTemplate('drbd-single-primary');
const pair = withAllLayers(kolab);

const rowsIn = (grid) => (grid.direction === 'column' ? grid.items : [grid]).map((row) => idsIn(row));

/** Gestures on the drawing of a design. Each gives its plan and the design afterwards. */
async function on(design, style = 'workbench') {
  const drawing = await pageOf(design, style);
  const pointer = (point) => ({ design, drawing, point, scale: 1 });
  const done = (plan) => ({ ...plan, after: plan.verdict.ok ? plan.verdict.edit(design, newId) : design });
  const box = (id) => findBox(drawing, id);
  return {
    drawing,
    box,
    get names() {
      return rowsIn(drawing.layout().contents.get('').grid)
        .map((row) => row.flatMap((id) => (design.elements[id]?.type === 'network' ? [] : [design.elements[id]?.name])))
        .filter((row) => row.length > 0);
    },
    add: (item, point) => done(planAddition(pointer(point), { new: item })),
    move: (id, point, along = []) => done(planMove(pointer(point), typeof id === 'string' ? box(id) : id, along)),
    link: (id, point) => done(planLinkEnd(pointer(point), id)),
  };
}

const titleOf = ({ x, y, width }) => ({ x: x + width / 2, y: y + 8 });
const middleOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });
const around = ({ x, y, width, height }, by) => ({
  left: { x: x - by, y: y + height / 2 },
  right: { x: x + width + by, y: y + height / 2 },
  above: { x: x + width / 2, y: y - by },
  below: { x: x + width / 2, y: y + height + by },
});

test('the boxes under a point are listed from the inside out, without the dragged one', async () => {
  const { drawing, box } = await on(pair);
  const point = middleOf(box('disk-bob-kolab'));
  const ids = (exceptId) => hitBoxes(drawing, point, exceptId).map(({ id }) => id);
  expect(ids()).toEqual(['disk-bob-kolab', 'server-bob', 'cluster-kolab']);
  expect(ids('server-bob')).toEqual(['cluster-kolab']);
});

describe('top-level boxes', () => {
  const servers = (count) => {
    const editor = startEditor();
    for (let at = 0; at < count; at += 1) editor.drop('server');
    const ids = ['alice', 'bob', 'charlie'].slice(0, count).map((name) => editor.find(name).id);
    const positions = Object.fromEntries(ids.map((id, at) => [id, { x: 400 * at, y: 0 }]));
    const view = { ...editor.design.view, hiddenLayers: ['networks'], shownLayers: ['sites'], positions };
    return { ids, design: { ...editor.design, view } };
  };

  test.each([
    ['left', [['charlie', 'alice', 'bob']]],
    ['above', [['charlie'], ['alice', 'bob']]],
    ['below', [['alice', 'bob'], ['charlie']]],
  ])('a box that is dropped %s of the first is drawn there', async (side, expected) => {
    const { ids, design } = servers(3);
    const diagram = await on(design);
    const { after, hint, landing } = diagram.move(ids[2], around(diagram.box(ids[0]), 60)[side]);
    expect(hint).toBe('Move charlie');
    expect(landing).toBeDefined();
    expect(after.elements).toBe(design.elements);
    expect((await on(after)).names).toEqual(expected);
  });

  test('selected boxes move together', async () => {
    const { ids, design } = servers(3);
    const diagram = await on(design);
    const { after } = diagram.move(ids[2], around(diagram.box(ids[0]), 60).above, [ids[1]]);
    expect((await on(after)).names).toEqual([['bob', 'charlie'], ['alice']]);
  });

  test('a box that keeps its place is not an edit', async () => {
    const { ids, design } = servers(2);
    const diagram = await on(design);
    expect(diagram.move(ids[1], around(diagram.box(ids[1]), 60).right).after).toBe(design);
  });

  test.each(['server', 'cluster', 'site', 'filer'])('a new %s goes where it is dropped', async (item) => {
    const { ids, design } = servers(2);
    const diagram = await on(design);
    const { after } = diagram.add(item, around(diagram.box(ids[0]), 60).above);
    const { names } = await on(after);
    expect(names).toHaveLength(2);
    expect(names[1]).toEqual(['alice', 'bob']);
  });
});

test.each([
  ['above', [['charlie'], ['kolab']]],
  ['below', [['kolab'], ['charlie']]],
  ['left', [['charlie', 'kolab']]],
])('a server that shares only a network with a cluster can be put %s it', async (side, expected) => {
  const first = await on(pair);
  const diagram = await on(first.add('server', around(first.box('cluster-kolab'), 60).right).after);
  const charlie = boxesOf(diagram.drawing).find(({ id, parent }) => !parent && !pair.elements[id]);
  expect(diagram.drawing.tiles).toHaveLength(1);
  const { after } = diagram.move(charlie, around(diagram.box('cluster-kolab'), 60)[side]);
  expect((await on(after)).names).toEqual(expected);
});

test('a drop into a container stores no positions', async () => {
  const diagram = await on(pair);
  const { after, hint } = diagram.add('disk-data', titleOf(diagram.box('server-bob')));
  expect(hint).toBe('Add a data disk to bob');
  expect(after.view).toEqual(pair.view);
});

test('a server has a position only while it is outside its cluster', async () => {
  const diagram = await on(pair);
  const outside = diagram.move('server-bob', around(diagram.box('cluster-kolab'), 100).right).after;
  expect(idsIn(outside.view.grid)).toContain('server-bob');
  const next = await on(outside);
  const inside = next.move('server-bob', titleOf(next.box('cluster-kolab'))).after;
  expect(engine.nesting(inside).containerOf('server-bob')).toBe('cluster-kolab');
  expect(idsIn(inside.view.grid)).not.toContain('server-bob');
});

describe('a cluster in a hidden layer', () => {
  test('is not left by dragging a server away, which reorders it at most', async () => {
    const diagram = await on(kolab);
    const sides = around(diagram.box('server-alice'), 600);
    expect(diagram.move('server-bob', sides.right).after).toBe(kolab);
    expect(diagram.move('server-bob', sides.left).hint).toBe('Move bob');
  });

  test('takes what is dropped on one of its servers', async () => {
    const diagram = await on(kolab);
    expect(diagram.add('server', titleOf(diagram.box('server-bob'))).hint).toBe('Add a server to kolab');
  });
});

test('the replication arrow is a drop target', async () => {
  const editor = startEditor();
  for (const name of ['alice', 'bob']) {
    editor.drop('server');
    editor.drop('disk-data', name);
  }
  editor.drop('drbd-resource');
  const diagram = await on(editor.design);
  const [from, to] = ['alice', 'bob'].map((name) => diagram.box(editor.find(`vdb on ${name}`).id));
  const point = { x: (from.x + from.width + to.x) / 2, y: middleOf(from).y };
  expect(diagram.add('mount', point).hint).toMatch(/^Mount r0/);
});

describe.each(['workbench', 'docs'])('in every template in the %s style', (style) => {
  test.each(sample(templates, everyNth(2, style === 'docs' ? 1 : 0)))(
    'no small slip of the hand changes $title, apart from its order',
    async (template) => {
      const design = withAllLayers(template);
      const diagram = await on(design, style);
      const tree = engine.nesting(design);
      const changes = boxesOf(diagram.drawing).flatMap((box) => {
        const isMember =
          box.parent && tree.node(box.id)?.form === 'container' && box.parent.id === tree.containerOf(box.id);
        const overshoots = isMember ? [5, 35].flatMap((by) => Object.values(around(box.parent, by))) : [];
        return [middleOf(box), ...overshoots].flatMap((point) => {
          const { after, hint } = diagram.move(box, point);
          const isKept =
            engine.nesting(after).containerOf(box.id) === tree.containerOf(box.id) &&
            Object.keys(after.elements).length === Object.keys(design.elements).length;
          return isKept ? [] : [hint];
        });
      });
      expect(changes).toEqual([]);
    },
  );
});

test.each(['cluster', 'gluster-volume', 'site'])(
  'a server leaves a %s only when dragged well past it',
  async (item) => {
    const editor = startEditor();
    const group = editor.drop(item);
    editor.drop('server');
    editor.move('alice', group.name);
    const { id } = editor.find('alice');
    const diagram = await on(editor.design);
    const near = diagram.move(id, around(diagram.box(group.id), 35).left);
    expect(near.after).toBe(editor.design);
    expect(near.hint).toBe(`alice stays in ${group.name}. Drag farther to move it out.`);
    const far = diagram.move(id, around(diagram.box(group.id), 300).left);
    expect(far.hint).toContain(`Remove alice from ${group.name}`);
    expect(engine.nesting(far.after).containerOf(id)).toBeUndefined();
  },
);

test('a removal names what it deletes, also for the servers that are dragged along', async () => {
  const diagram = await on(pair);
  const far = { x: 2_000, y: 0 };
  expect(diagram.move('server-bob', far).hint).toBe('Remove bob from kolab and delete fence_bob');
  expect(diagram.move('server-bob', far, ['server-alice']).hint).toMatch(/fence_bob.*fence_alice/);
});

test('a server of a cluster over two sites is dragged into the other site, and stays in the cluster', async () => {
  const design = withAllLayers(templates.find(({ title }) => title.startsWith('Two sites')));
  const diagram = await on(design);
  const north = diagram.box('server-alice').parent;
  const { after } = diagram.move('server-bob', titleOf(north));
  expect(after.elements['server-bob'].siteId).toBe(north.id);
  expect(engine.nesting(after).containerOf('server-bob')).toBe(engine.nesting(design).containerOf('server-bob'));
});

test('a row is inserted where the line shows it', async () => {
  const diagram = await on(pair);
  const first = diagram.box('service-ldap');
  const { after, landing } = diagram.move('service-web', { x: first.x + 20, y: first.y + 2 });
  expect(landing.y + landing.height / 2).toBe(first.y);
  expect((await on(after)).box('service-web').y).toBe(first.y);
});

test('a link from a disk to another server replicates it', async () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('server');
  const disk = editor.drop('disk-data', 'alice');
  const diagram = await on(editor.design);
  expect(diagram.link(disk.id, titleOf(diagram.box(editor.find('bob').id))).hint).toMatch(/^Replicate Data Disk/);
});

describe('a cluster node that is dropped on storage', () => {
  test.each(templates)('never leaves its cluster in $title', async (template) => {
    const diagram = await on(withAllLayers(template));
    const tree = engine.nesting(template);
    const boxes = boxesOf(diagram.drawing);
    const nodes = boxes.filter(
      ({ id }) =>
        template.elements[tree.containerOf(id)]?.type === 'cluster' && template.elements[id].type === 'server',
    );
    const storage = boxes.filter(({ id }) =>
      /lun|export|filer|array|switch|network|volume/.test(template.elements[id].type),
    );
    const hints = nodes.flatMap((node) => storage.map((box) => diagram.move(node, middleOf(box)).hint));
    expect(hints.filter((hint) => hint.startsWith('Remove'))).toEqual([]);
  });

  test('mounts it', async () => {
    const editor = startEditor();
    editor.drop('cluster');
    editor.drop('server', 'Cluster 1');
    const { id } = editor.drop('export', editor.drop('filer').name);
    const diagram = await on(editor.design);
    expect(diagram.move(editor.find('alice').id, middleOf(diagram.box(id))).hint).toMatch(/^Mount /);
  });
});

test('dragging a site past the other site of its cluster swaps them', async () => {
  const design = templates.find(({ title }) => title.startsWith('Two sites'));
  const diagram = await on(design);
  const [north, south] = ['server-alice', 'server-bob'].map((id) => diagram.box(id).parent);
  for (const by of [-5, 200]) {
    const { after } = diagram.move(north, around(south, by).right);
    expect(after.elements[north.id]).toEqual(design.elements[north.id]);
    const swapped = await on(after);
    expect(swapped.box(north.id).x).toBeGreaterThan(swapped.box(south.id).x);
  }
});

describe('a linked box', () => {
  const nas = engine.fromTemplate('nas');

  test.each([
    ['above', (filer, cluster) => filer.y + filer.height < cluster.y],
    ['right', (filer, cluster) => filer.y === cluster.y && filer.x > cluster.x],
    ['left', (filer, cluster) => filer.y === cluster.y && filer.x < cluster.x],
  ])('goes %s of what uses it, and back', async (side, holds) => {
    const diagram = await on(nas);
    const { after, hint, landing } = diagram.move('filer-nas1', around(diagram.box('cluster-kolab'), 60)[side]);
    expect([hint, landing !== undefined]).toEqual(['Move NAS', true]);
    const moved = await on(after);
    expect(holds(moved.box('filer-nas1'), moved.box('cluster-kolab'))).toBe(true);
    const back = await on(moved.move('filer-nas1', around(moved.box('cluster-kolab'), 60).below).after);
    expect(back.box('filer-nas1').y).toBeGreaterThan(back.box('cluster-kolab').y + back.box('cluster-kolab').height);
  });

  test('leaves the other boxes in their rows', async () => {
    const diagram = await on(templates.find(({ elements }) => elements['arrow-snapshots']));
    const moved = await on(diagram.move('box-firewall', around(diagram.box('filer'), 120).left).after);
    expect(moved.box('box-firewall').y).toBe(moved.box('filer').y);
    const tops = ['box-users', 'server-lb1', 'server-web1', 'filer', 'box-backup'].map((id) => moved.box(id).y);
    expect(tops).toEqual([...new Set(tops)].sort((a, b) => a - b));
  });

  test('gets a new server beside it, which stays there when it is linked', async () => {
    const diagram = await on(nas);
    const { after } = diagram.add('server', around(diagram.box('filer-nas1'), 200).right);
    const { id } = Object.values(after.elements).find((one) => one.type === 'server' && !nas.elements[one.id]);
    const added = await on(after);
    expect(added.box(id).y).toBe(added.box('filer-nas1').y);
    const raised = await on(added.move(id, around(added.box('cluster-kolab'), 200).right).after);
    expect(raised.box(id).y).toBe(raised.box('cluster-kolab').y);
    const linked = await on(added.link(id, titleOf(added.box('filer-nas1'))).after);
    expect(linked.box(id).y).toBe(linked.box('filer-nas1').y);
  });
});

test('a service that is dragged over a standby row of its own card stays on that server', async () => {
  const design = withAllLayers(engine.fromTemplate('drbd-cross-link'));
  const diagram = await on(design);
  const standbys = boxesOf(diagram.drawing).filter(
    ({ isStandby, parent }) => isStandby && parent.id === 'server-alice',
  );
  expect(standbys).not.toEqual([]);
  for (const row of standbys) {
    expect(diagram.move('service-ldap', middleOf(row)).after.elements['service-ldap'].serverId).toBe('server-alice');
    expect(diagram.move(row, { x: -200, y: 0 }).hint).toMatch(/^This is a standby/);
  }
});

test('a box in a hidden layer keeps its position when another is moved', async () => {
  const editor = startEditor();
  const site = editor.drop('site');
  editor.drop('server');
  editor.drop('server');
  const view = {
    ...editor.design.view,
    hiddenLayers: ['sites'],
    grid: { direction: 'row', items: [editor.find('alice').id, site.id] },
  };
  const diagram = await on({ ...editor.design, view });
  const { after, hint } = diagram.move(editor.find('bob').id, { x: 0, y: -300 });
  expect(hint).toBe('Move bob');
  expect(rowsIn(after.view.grid)).toContainEqual(view.grid.items);
});

describe.each(['workbench', 'docs'])('a link in the %s style', (style) => {
  test('goes to the box under the pointer, and never to the box around it', async () => {
    const editor = startEditor(kolab);
    const { id } = editor.drop('filer');
    const diagram = await on(editor.design, style);
    expect(diagram.link(id, middleOf(diagram.box('disk-bob-os')))).toMatchObject({
      targetId: 'disk-bob-os',
      hint: 'NAS cannot be linked to OS Disk. To link it to bob, end the link on the title of bob.',
    });
    expect(diagram.link(id, titleOf(diagram.box('server-bob'))).hint).toBe('Add an export to NAS and link it to bob');
  });
});

test('a link to a replication line goes to DRBD, not to the cluster around it', async () => {
  const editor = startEditor(pair);
  const { id } = editor.drop('network');
  const diagram = await on(editor.design);
  const [from, to] = [diagram.box('disk-alice-kolab'), diagram.box('disk-bob-kolab')];
  const point = { x: (from.x + from.width + to.x) / 2, y: middleOf(from).y };
  expect(diagram.link(id, point).hint).toMatch(/^Replicate kolab over client-2/);
});
