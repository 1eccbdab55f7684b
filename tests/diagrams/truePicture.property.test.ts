import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { putElements } from '#core/edits/edit.ts';
import { LOOK_NAMES } from '#core/model/look.ts';
import { printDiagramDot } from '#diagram/dot/printDiagramDot.ts';
import { diagramTree } from '#diagram/model/diagramTree.ts';
import { LOOKS } from '#diagram/model/docsLook.ts';
import { textsOf } from '#diagram/picture/picture.ts';
import { pictureOf } from '#diagram/picture/pictureOf.ts';
import { engine } from '#engine/engine.ts';
import { measureText } from '#formats/measureText.ts';
import { createBuilder } from '#templates/builder.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';
import { sharedPath } from '../support/shared.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { generatedDesigns } from './generatedDesigns.ts';
import { ORDINARY } from './ordinaryDesigns.ts';

const GIVEN = 'cases/figures/designs';
const MEASURE = 'oracles/figure/measure.mjs';

const given = () =>
  readdirSync(sharedPath(GIVEN)).map((file) => [
    file,
    engine.load(readFileSync(sharedPath(GIVEN, file), 'utf8')).value,
  ]);
const diagramOf = (design, events = []) => engine.draw(engine.analyze(design, events), []);
const all = (design, type) =>
  Object.values(design.elements)
    .filter((one) => one.type === type)
    .sort((a, b) => a.order - b.order);
/** The design in each look, with the layers that the look shows by default. */
const inLooks = (design) => LOOK_NAMES.map((look) => ({ ...design, look, view: engine.newDesign('').view }));

/** What a reader sees, without the names that only the DOT has. */
function sightOf(design) {
  const picture = pictureOf(diagramOf(design));
  const { boxOf, groupOf } = diagramTree(picture);
  const describePart = (id) => {
    const box = boxOf(id);
    return box
      ? [groupOf(box.parentId)?.title, box.row, box.role, textsOf(box).map(({ text }) => text)]
      : groupOf(id).title;
  };
  const parts = [
    ...picture.boxes.map(({ elementId }) => describePart(elementId)),
    ...picture.lines.map(({ from, to, heads, label }) => [describePart(from), describePart(to), heads, label]),
  ];
  return parts.map((part) => JSON.stringify(part)).sort();
}

/** Designs in which some disk holds something else, or another server may write. */
function* variantsOf(design) {
  const change = (what, ...elements) => [what, putElements(design, elements)];
  for (const resource of all(design, 'drbd-resource')
    .filter(({ mode }) => mode === 'single-primary')
    .slice(0, 2)) {
    const replicas = all(design, 'drbd-replica').filter(({ resourceId }) => resourceId === resource.id);
    const [primary, secondary] = ['primary', 'secondary'].map((role) => replicas.find((one) => one.role === role));
    const isManaged = all(design, 'member').some(({ serverId }) => serverId === primary?.serverId);
    if (!primary || !secondary) continue;
    yield change('a replica without data', { ...secondary, role: 'tie-breaker', disks: [] });
    yield change('two primaries', { ...resource, mode: 'dual-primary' }, { ...secondary, role: 'primary' });
    if (!isManaged)
      yield change('the other primary', { ...primary, role: 'secondary' }, { ...secondary, role: 'primary' });
  }
  for (const volume of all(design, 'gluster-volume')) {
    const bricks = all(design, 'brick').filter(({ volumeId }) => volumeId === volume.id);
    const layouts = [
      { form: 'distribute' },
      { form: 'replicate', setSize: 2 },
      { form: 'replicate', setSize: 3 },
      { form: 'arbiter', setSize: 3 },
      { form: 'disperse', setSize: 3, redundancy: 1 },
    ].filter(({ form, setSize = volume.setSize }) => form !== volume.form || setSize !== volume.setSize);
    for (const layout of layouts) yield change(JSON.stringify(layout), { ...volume, ...layout });
    const [first, last] = [bricks[0], bricks.at(-1)];
    if (volume.form !== 'distribute' && (bricks.length > volume.setSize || volume.form === 'arbiter')) {
      yield change(
        'bricks in other places',
        { ...first, position: last.position },
        { ...last, position: first.position },
      );
    }
  }
  for (const resource of all(design, 'drbd-resource').filter(({ mode }) => mode === 'dual-primary')) {
    const [, second] = all(design, 'drbd-replica').filter(({ resourceId }) => resourceId === resource.id);
    yield change('one primary', { ...resource, mode: 'single-primary' }, { ...second, role: 'secondary' });
  }
  for (const filesystem of all(design, 'filesystem').filter(({ fsType }) => fsType === 'gfs2')) {
    if (design.look === 'modern')
      yield change('a filesystem that is not for sharing', { ...filesystem, fsType: 'xfs' });
  }
  const isOnLun = (id) => design.elements[design.elements[id]?.backingId ?? id]?.type === 'lun';
  for (const mount of all(design, 'mount').filter(({ sourceId }) => isOnLun(sourceId))) {
    yield change('a LUN that is only read', { ...mount, options: ['ro'] });
  }
  for (const guest of all(design, 'service')
    .filter(({ role }) => role === 'guest')
    .slice(0, 1)) {
    yield ['a guest less', engine.remove(design, [guest.id])];
  }
  const isShared = ({ sourceId }) => ['gluster-volume', 'export'].includes(design.elements[sourceId]?.type);
  for (const mount of all(design, 'mount').filter(isShared).slice(0, 1)) {
    yield ['a client less', engine.remove(design, [mount.id])];
    yield change('a client that only reads', { ...mount, options: ['ro'] });
  }
}

function expectDistinct(design) {
  for (const own of inLooks(design)) {
    const sight = sightOf(own);
    for (const [what, variant] of variantsOf(own)) expect(sightOf(variant), `${own.look}: ${what}`).not.toEqual(sight);
  }
}

function expectNamed(design) {
  const [modern] = inLooks(design);
  const { boxes, groups, lines } = pictureOf(diagramOf(modern));
  const textOn = (id) =>
    boxes
      .filter(({ elementId }) => elementId === id)
      .flatMap((box) => textsOf(box).map(({ text }) => text))
      .join('\n');
  for (const { resourceId, disks } of all(design, 'drbd-replica')) {
    const onDisks = disks.filter(({ backingId }) => design.elements[backingId].type === 'disk');
    for (const { backingId } of onDisks)
      expect(textOn(backingId)).toContain(`DRBD ${design.elements[resourceId].resourceName}`);
  }
  for (const { id, mode } of all(design, 'drbd-resource')) {
    const labels = [
      ...lines.filter(({ elementId }) => elementId === id),
      ...boxes.flatMap((box) => [box, ...box.members]).filter(({ of }) => of === id),
    ];
    expect(labels.map(({ label }) => label).join()).toContain(mode === 'dual-primary' ? 'Two-Way' : 'One-Way');
  }
  for (const { id, name, form } of all(design, 'gluster-volume')) {
    const type = { replicate: 'replica', disperse: 'dispersed', distribute: 'distributed' }[form] ?? 'arbiter';
    expect(textOn(id)).toMatch(new RegExp(`^${name}\\nGlusterFS .*${type}`));
  }
  // The technology shows, whatever the name is.
  const renamed = pictureOf(
    diagramOf(
      putElements(
        modern,
        [...all(design, 'lun'), ...all(design, 'export')].map((one) => ({ ...one, name: 'x' })),
      ),
    ),
  );
  for (const box of renamed.boxes.filter(({ shape }) => shape === 'lun' || shape === 'export'))
    expect(
      textsOf(box)
        .map(({ text }) => text)
        .join(),
    ).toMatch(box.shape === 'lun' ? /^x,LUN/ : /^x,NFS \d/);
  for (const { id, sourceId } of all(design, 'mount')) {
    const { fsType = '' } = design.elements[sourceId] ?? {};
    if (fsType.endsWith('fs2')) expect(textOn(id)).toContain(fsType.toUpperCase());
  }
  for (const { volumeId, backingId } of all(design, 'brick'))
    expect(textOn(backingId)).toContain(design.elements[volumeId].volumeName);

  // The word on a disk is the judge of the role beside the server's name.
  for (const { elementId, title, remarks } of groups.filter(({ shape }) => shape === 'server')) {
    expect(title).toBe(design.elements[elementId].name);
    const replicas = boxes.filter(
      (box) => box.parentId === elementId && /DRBD .*\n(read-write|copy, no access)/.test(textOn(box.elementId)),
    );
    const writable = replicas.filter(({ role }) => role === 'writable').length;
    const role = writable === 0 ? /^Slave$/ : writable === replicas.length ? /^Master$/ : /^Master for /;
    expect(remarks.filter((one) => one !== 'Standby').map((one) => role.test(one))).toEqual(
      replicas.length > 0 && !remarks.includes('Standby') ? [true] : [],
    );
  }
}

function expectTrueLines(design) {
  const { elements } = design;
  for (const own of inLooks(design)) {
    const picture = pictureOf(diagramOf(own));
    const { pathOf, boxOf, machineOf } = diagramTree(picture);
    const partsAt = (id) =>
      [...picture.groups, ...picture.boxes]
        .filter(({ elementId }) => pathOf(elementId).includes(id))
        .flatMap((part) => [part, ...(part.members ?? [])].map(({ of, elementId }) => of ?? elementId));
    const serversAt = (id) =>
      (boxOf(id) ? [machineOf(id)] : partsAt(id)).filter((one) => elements[one]?.type === 'server');
    const dataAt = (id) => [
      ...partsAt(id).filter((one) => elements[one].type === 'drbd-resource'),
      ...all(design, 'drbd-replica').flatMap(({ resourceId, disks }) =>
        disks.some(({ backingId }) => partsAt(id).includes(backingId)) ? resourceId : [],
      ),
      ...all(design, 'brick').flatMap((brick) =>
        [brick.id, brick.backingId].some((one) => partsAt(id).includes(one)) ? brick.volumeId : [],
      ),
    ];
    const mounts = (serverId, to) =>
      all(design, 'mount').some(({ sourceId, standbyIds, ...mount }) => {
        const source = elements[sourceId] ?? {};
        return (
          [mount.serverId, ...standbyIds].includes(serverId) &&
          [sourceId, source.backingId, source.poolId].some((id) => partsAt(to).includes(id))
        );
      });
    const hasPath = (serverId, switchId) =>
      all(design, 'san-path').some((path) => path.serverId === serverId && path.switchId === switchId);
    const untrue = picture.lines.filter(({ meaning, from, to, isLevel }) => {
      if (meaning === 'replication') return !dataAt(from).some((id) => dataAt(to).includes(id));
      if (meaning === 'path' && elements[to]?.type === 'san-switch')
        return !serversAt(from).every((id) => hasPath(id, to));
      if (meaning !== 'use' || isLevel || (boxOf(from) && machineOf(from) === machineOf(to))) return false;
      // A client uses a volume, never a brick.
      return boxOf(to)?.shape === 'disk' || !serversAt(from).every((id) => mounts(id, to));
    });
    expect(untrue.map(({ id }) => id)).toEqual([]);
  }
}

function expectClearFailures(design) {
  const [server] = all(design, 'server');
  const machines = [server, ...all(design, 'filer'), ...all(design, 'san-array'), all(design, 'server').at(-1)];
  for (const own of inLooks(design)) {
    for (const { id } of new Set(machines)) {
      const analysis = engine.analyze(own, [{ type: 'fail', elementId: id }]);
      const { groups, boxes, lines } = pictureOf(engine.draw(analysis, []));
      const down = groups.filter(({ role }) => role === 'down').map(({ elementId }) => elementId);
      expect(down).toContain(id);
      expect(
        down.filter((one) => design.elements[one].type === 'server' && !analysis.simulation.failed.has(one)),
      ).toEqual([]);
      const dead = boxes.filter(({ parentId }) => parentId === id);
      expect(dead.filter(({ role, word }) => role !== 'failed' || word === '')).toEqual([]);
      const ends = new Set([id, ...dead.map(({ elementId }) => elementId)]);
      const touching = lines.filter(({ from, to, meaning }) => meaning !== 'plain' && (ends.has(from) || ends.has(to)));
      expect(touching.filter(({ role }) => role !== 'interrupted').map((line) => line.id)).toEqual([]);
    }
  }
}

/** Designs with one more disk, service or client. */
function* additionsTo(design) {
  const [server, mount] = [all(design, 'server').at(-1), all(design, 'mount')[0]];
  const [source] = [...all(design, 'gluster-volume'), ...all(design, 'export')];
  const edits = {
    disk: (builder) => builder.drop('disk-data', server.id),
    service: (builder) => builder.drop('service-smtp', mount?.id ?? server.id),
    ...(source && { client: (builder) => builder.move(source.id, builder.drop('server')) }),
  };
  for (const [what, edit] of Object.entries(edits)) {
    let count = 0;
    const builder = createBuilder(engine, design, (type) => `${type}-added-${(count += 1)}`);
    if (what === 'service' && all(design, 'service').some(({ role }) => role === 'smtp')) continue;
    edit(builder);
    yield [what, builder.design];
  }
}

/** For the frames of one part, and for the disks of one server, which is left of or above which. */
async function orderOf(design) {
  const items = (await drawingOf(design, [], 'docs')).items.filter(({ frame, isCaption }) => frame && !isCaption);
  const { peers } = pictureOf(diagramOf(design));
  const isDisk = ({ elementId }) => design.elements[elementId]?.type === 'disk';
  const isComparable = (a, b) =>
    isDisk(a) && isDisk(b)
      ? a.parentKey === b.parentKey
      : peers.has(a.elementId) && peers.get(a.elementId) === peers.get(b.elementId);
  return items.flatMap((a) =>
    items.flatMap((b) => {
      if (a.key.startsWith('arrow') || !isComparable(a, b)) return [];
      if (a.frame.y + a.frame.height <= b.frame.y) return `${a.key} above ${b.key}`;
      return !isDisk(a) && a.frame.x + a.frame.width <= b.frame.x ? `${a.key} left of ${b.key}` : [];
    }),
  );
}

async function expectStableOrder(design) {
  for (const own of inLooks(design)) {
    const before = await orderOf(own);
    for (const [what, added] of additionsTo(own)) {
      const after = new Set(await orderOf(added));
      expect(
        before.filter((fact) => !after.has(fact)),
        [own.look, what].join(': a '),
      ).toEqual([]);
    }
  }
}

async function expectSpokenTexts(design) {
  for (const own of inLooks(design)) {
    for (const failed of [[], [all(design, 'server')[0].id]]) {
      const { items } = await drawingOf(own, failed, 'docs');
      const unspoken = items
        .filter(({ isCaption }) => !isCaption)
        .flatMap(({ label, shapes }) =>
          shapes
            .flatMap(({ tag, text }) => (tag === 'text' ? text.split('·') : []))
            .filter((text) => !label.includes(text.trim()))
            .map((text) => `"${text}" is not in "${label}"`),
        );
      expect(unspoken).toEqual([]);
    }
  }
}

const PROPERTIES = {
  'differs if a disk holds something else, or another server may write': expectDistinct,
  'names servers, resources and volumes, with their roles and types': expectNamed,
  'has lines only between what is connected': expectTrueLines,
  'shows what has failed, and nothing else as failed': expectClearFailures,
  'keeps its order with one more disk, service or client': expectStableOrder,
  'tells a screen reader every text that it shows': expectSpokenTexts,
};

const CORPUS = [
  ...TEMPLATES.map(([id, design]) => [id, () => design]),
  ...Object.entries(ORDINARY),
  ...Array.from({ length: sampleRuns(30, 1) }, (_, at) => [
    `generated design ${at}`,
    () => generatedDesigns(1, at + 1)[0],
  ]),
];

describe.each(Object.entries(PROPERTIES).map((entry, at) => [...entry, at]))(
  'the picture %s',
  (_title, expectIt, at) => {
    // In a quick run, each property has other designs.
    test.each(sample([...CORPUS.slice(at), ...CORPUS.slice(0, at)], everyNth(5)))('%s', (_name, designOf) =>
      expectIt(designOf()),
    );

    describeShared('of the given designs', [GIVEN], () => {
      test('all', async () => {
        for (const [, design] of sample(given(), everyNth(5))) await expectIt(design);
      });
    });
  },
);

describeShared('the measure of figures', [GIVEN, MEASURE], () => {
  test.each([
    ['given designs', given, 18],
    ['templates', () => TEMPLATES, 17],
    ['ordinary designs', () => Object.entries(ORDINARY).map(([name, designOf]) => [name, designOf()]), 20],
  ])('finds the %s clean in the Modern look', (_name, designsOf, least) => {
    const folder = mkdtempSync(join(tmpdir(), 'figures-'));
    const files = designsOf().map(([name, design]) => {
      writeFileSync(join(folder, name), printDiagramDot(diagramOf({ ...design, look: 'modern' })));
      return join(folder, name);
    });
    const { stdout } = spawnSync(process.execPath, [sharedPath(MEASURE), ...files], { encoding: 'utf8' });
    rmSync(folder, { recursive: true });
    expect(Number(/(\d+) of \d+ figures/.exec(stdout)?.[1]), stdout).toBeGreaterThanOrEqual(least);
  });
});

describe('a scenario', () => {
  const pair = templateNamed('drbd-single-primary');
  const fail = (elementId) => ({ type: 'fail', elementId });
  const statesOf = (design, events) => {
    const { groups, boxes, lines } = pictureOf(diagramOf(design, events));
    return {
      titles: groups.map(({ title, remarks, role }) => [title, ...remarks, `(${role})`].join(' ')),
      disks: boxes.filter(({ description }) => description?.length).map(({ role }) => role),
      lines: lines.map(({ from, role }) => `${from} ${role}`),
    };
  };

  test('leaves the winner of a partition its role and its look', () => {
    expect(statesOf(pair, [{ type: 'isolate', elementId: 'server-alice', fromId: 'server-bob' }])).toMatchObject({
      titles: ['alice Master cut off from bob (active)', 'bob fenced (down)'],
      disks: ['writable', 'failed'],
    });
  });

  test('tells an outdated replica from a failed one', () => {
    expect(statesOf(pair, [fail('network-replication')]).disks).toEqual(['writable', 'outdated']);
  });

  test('leads the arrow from the newest data when both servers have failed', () => {
    expect(statesOf(pair, [fail('server-alice'), fail('server-bob')]).lines).toEqual(['disk-bob-kolab interrupted']);
  });

  test('shows a GlusterFS volume without its servers as unavailable', () => {
    const design = templateNamed('glusterfs');
    const { boxes } = pictureOf(diagramOf(design, [fail('server-gluster1'), fail('server-gluster2')]));
    const users = boxes.filter(({ shape }) => shape === 'volume' || shape === 'mount');
    expect(users.map(({ role }) => role)).toEqual(['unavailable', 'unavailable', 'unavailable']);
  });

  test.each(LOOK_NAMES.flatMap((look) => ['light', 'dark'].map((theme) => [look, theme])))(
    'has a fill for each state in %s, %s',
    (look, theme) => {
      const { pens } = LOOKS[look][theme];
      const states = ['writable', 'read-only', 'passive', 'outdated', 'unavailable', 'failed'];
      expect(new Set(states.map((role) => pens[role].fill)).size).toBe(states.length);
      // In gray too, a failed disk is far from a healthy secondary.
      const grayOf = (color) =>
        (color === 'red' ? 'ff0000' : color.slice(1))
          .match(/../g)
          .reduce((sum, part, at) => sum + [0.3, 0.59, 0.11][at] * parseInt(part, 16), 0);
      expect(Math.abs(grayOf(pens.failed.fill) - grayOf(pens.passive.fill))).toBeGreaterThan(40);
    },
  );
});

test('a cluster of some servers of a pool is inside the pool', () => {
  const { groups } = diagramOf(ORDINARY['self-mounted with an address']());
  const pool = groups.find(({ shape }) => shape === 'pool');
  const { pathOf } = diagramTree({ groups, boxes: [] });
  expect(groups.map(({ elementId }) => pathOf(elementId).at(-1))).toEqual(Array(5).fill(pool.elementId));
});

test('a rack goes with its only server', () => {
  const design = templateNamed('drbd-tie-breaker');
  const view = { ...design.view, appearance: { 'server-charlie': { hidden: true } } };
  const racks = diagramOf({ ...design, view }).groups.filter(({ shape }) => shape === 'site');
  expect(racks.map(({ label }) => label)).toEqual(['Rack 1', 'Rack 2']);
});

test.each(LOOK_NAMES)('labels in a wide script fit their boxes, frames and picture in the %s look', async (look) => {
  const design = templateNamed('web-application');
  const name = '冗長化された共有記憶装置の名前';
  const elements = Object.values(design.elements).map((one) => ({ ...one, name }));
  const { items, view } = await drawingOf({ ...putElements(design, elements), look, note: name.repeat(9) }, [], 'docs');
  const cut = items.flatMap(({ key, shapes, frame = view }) =>
    shapes
      .filter(({ tag }) => tag === 'text')
      .flatMap(({ x, text, fontSize, textAnchor }) => {
        const width = measureText(text.trimEnd(), fontSize);
        const left = textAnchor === 'middle' ? x - width / 2 : x;
        return left < frame.x - 1 || left + width > frame.x + frame.width + 1 ? `${key}: ${text}` : [];
      }),
  );
  expect(items.filter(({ shapes }) => shapes.some(({ text }) => text?.includes(name))).length).toBeGreaterThan(20);
  expect(cut).toEqual([]);
});

test.each(['東京の主サーバー', 'ЖУРНАЛ-ШЛЮЗ', 'Œuvre'])(
  'no text starts inside the name of the server %s',
  async (name) => {
    const design = templateNamed('drbd-tie-breaker');
    const renamed = putElements(design, [{ ...design.elements['server-alice'], name }]);
    const { items } = await drawingOf(renamed, [], 'docs');
    const shapes = items.filter(({ elementId }) => elementId === 'server-alice').flatMap((item) => item.shapes);
    expect(shapes.flatMap(({ text }) => text ?? [])).toEqual([`${name} · Master`]);
  },
);
