import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import { legendOf } from '../../src/diagram/legend/legendOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { everyNth, sample } from '../support/full.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { withRandomSketch } from './generatedSketches.ts';
import { defects, readPicture, type Picture, type Rect } from './svgGeometry.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

async function pictureOf(design: Design, view?: string): Promise<Picture> {
  return readPicture((await renderDesign(design, { format: 'svg', style: 'workbench', view, embed: true })) as string);
}

/** A random graph is not planar, so its lines take detours and cross frames. They still stay out of cards, labels and titles. */
function collisions(picture: Picture): string[] {
  return defects(picture).filter(
    (defect) =>
      !/ long, not /.test(defect) && !picture.frames.has(/^arrow-\S+ passes through (\S+)$/.exec(defect)?.[1] ?? ''),
  );
}

const contains = (outer: Rect, { x, y, width, height }: Rect): boolean =>
  outer.x < x && outer.y < y && x + width < outer.x + outer.width && y + height < outer.y + outer.height;

const box = (id: string, fields = {}) => ({ id, type: 'box', name: id, icon: 'none', ...fields });
const frame = (id: string, fields = {}) => ({ id, type: 'frame', name: id, ...fields });
const arrow = (id: string, fromId: string, toId: string, name = '') => ({
  id,
  type: 'arrow',
  name,
  fromId,
  toId,
  direction: 'forward',
  line: 'solid',
});

function sketch(elements: readonly { id: string; type: string; name: string }[], base = engine.newDesign('')): Design {
  return putElements(
    base,
    elements.map((element, at) => ({ ...element, order: 1_000 + at })),
  );
}

describe('random sketches', () => {
  const seeds = Array.from({ length: 24 }, (_, at) => at + Number(process.env['QUORATE_DIAGRAM_SEED'] ?? 1));

  test.each(sample(seeds, everyNth(12)))(
    '%i has every arrow and no collision, and each frame surrounds exactly its boxes',
    async (seed) => {
      const size = { boxes: 4 + (seed % 17), frames: seed % 7, arrows: 3 + 2 * (seed % 19), dependencies: seed % 8 };
      const design = withRandomSketch(engine.newDesign(''), size, seed);
      const picture = await pictureOf(design);
      expect(collisions(picture)).toEqual([]);
      expect(picture.lines.filter(({ id }) => id.startsWith('arrow-arrow-'))).toHaveLength(size.arrows);
      const around = (id: string | undefined): string[] =>
        id === undefined ? [] : [`group-${id}`, ...around(design.elements[id]!.frameId)];
      for (const { id, type, frameId } of Object.values(design.elements).filter((one) => one.type !== 'arrow')) {
        const rect = picture.boxes.get(`${type === 'box' ? 'box' : 'group'}-${id}`)!;
        expect([...picture.frames].filter((one) => contains(picture.boxes.get(one)!, rect)).sort(), id).toEqual(
          around(frameId).sort(),
        );
      }
    },
  );

  test.each(
    TEMPLATES.map(
      ([id, design], at) =>
        [id, withRandomSketch(design, { boxes: 5, frames: 3, arrows: 9, dependencies: 4 }, at)] as const,
    ),
  )('around %s have no collision, and are the same on the page and in a file', async (_id, design) => {
    for (const view of ['everything', 'overview', 'storage'])
      expect(collisions(await pictureOf(design, view)), view).toEqual([]);
    const analysis = engine.analyze(design);
    const diagram = engine.draw(analysis, []);
    const layout = await layoutDiagram(diagram);
    if (!layout.ok) throw new Error(layout.error);
    const { view } = await tiledDrawingOf(engine.drawSections(analysis));
    const exported = makeDrawing(layout.value, diagram, { style: 'workbench', theme: 'light' }).view;
    expect([view.width, view.height]).toEqual([expect.closeTo(exported.width), expect.closeTo(exported.height)]);
  });
});

test('a long row wraps to the width of a page', async () => {
  const ids = Array.from({ length: 12 }, (_, at) => `target-${at}`);
  const picture = await pictureOf(sketch([box('users', { callsIds: ids }), ...ids.map((id) => box(id))]));
  expect(collisions(picture)).toEqual([]);
  expect(new Set(ids.map((id) => picture.boxes.get(`box-${id}`)!.y)).size).toBe(2);
  // At this width, the smallest text has 6 points on an A4 page.
  expect(picture.view.width).toBeLessThan(890);
});

test('dense arrows to one box merge, and each still runs from its start to that box', async () => {
  const [uppers, lowers] = ['upper', 'lower'].map((name) => [0, 1, 2, 3, 4].map((at) => `${name}-${at}`)) as [
    string[],
    string[],
  ];
  const arrows = uppers.flatMap((from) => lowers.map((to) => arrow(`${from}-${to}`, from, to)));
  const boxes = [...uppers.map((id, at) => box(id, at < 2 ? { frameId: 'f' } : {})), ...lowers.map((id) => box(id))];
  const design = sketch([frame('f'), ...boxes, ...arrows]);
  expect(collisions(await pictureOf(design))).toEqual([]);
  const lines = (await drawingOf(design)).items.flatMap(({ connector }) => connector ?? []);
  expect(lines.map(({ fromKey, toKey }) => `${fromKey} ${toKey}`).sort()).toEqual(
    arrows.map(({ fromId, toId }) => `box ${fromId} box ${toId}`),
  );
  expect(new Set(lines.map(({ points }) => String(points.at(-1)))).size).toBe(lowers.length);
});

test('loops, parallel arrows and arrows between a frame and its content stay separate', async () => {
  const arrows = [
    arrow('one', 'a', 'b', 'first'),
    arrow('two', 'a', 'b', 'second'),
    arrow('back', 'b', 'a'),
    arrow('loop', 'a', 'a', 'again'),
    arrow('in', 'f', 'a'),
    arrow('out', 'b', 'f'),
  ];
  const picture = await pictureOf(
    sketch([frame('f'), box('a', { frameId: 'f' }), box('b', { frameId: 'f' }), ...arrows]),
  );
  expect(collisions(picture)).toEqual([]);
  expect(picture.lines.map(({ id }) => id).sort()).toEqual(arrows.map(({ id }) => `arrow-${id}~line`).sort());
});

test('an arrow between boxes that the author put side by side is straight', async () => {
  const positions = { a: { x: 400, y: 0, row: 0, keepsRow: true }, b: { x: 0, y: 0, row: 0, keepsRow: true } };
  const picture = await pictureOf(
    patchView(sketch([box('a'), box('b'), arrow('ab', 'a', 'b', 'copies')]), { positions }),
  );
  expect(defects(picture)).toEqual([]);
  const { points } = picture.lines[0]!;
  expect(points.at(-1)![0]).toBeLessThan(points[0]![0]);
  expect(new Set(points.map(([, y]) => Math.round(y))).size).toBe(1);
});

test('a site that holds a chain of boxes is one frame', async () => {
  const site = { id: 'north', type: 'site', name: 'North', scale: 'site' };
  const picture = await pictureOf(
    sketch([site, box('a', { siteId: 'north', callsIds: ['b'] }), box('b', { siteId: 'north' })]),
  );
  expect([...picture.frames]).toEqual(['group-north']);
  expect(['box-a', 'box-b'].map((id) => contains(picture.boxes.get('group-north')!, picture.boxes.get(id)!))).toEqual([
    true,
    true,
  ]);
});

test('an arrow to a hidden service ends at its server', async () => {
  const design = sketch([box('users'), arrow('mail', 'users', 'service-imap')], templateNamed('drbd-single-primary'));
  const { items } = await drawingOf(patchView(design, { hiddenLayers: ['service-imap'] }));
  expect(items.find(({ key }) => key === 'arrow mail~line')?.connector?.toKey).toBe('group server-alice');
});

test('dependencies within a cluster are text in their rows', () => {
  const { cards, links } = engine.draw(
    engine.analyze(patchView(templateNamed('drbd-single-primary'), { hiddenLayers: [] })),
  ).cards;
  expect(links.filter(({ meaning }) => meaning === 'dependency')).toEqual([]);
  expect(cards.flatMap(({ rows }) => rows).find(({ id }) => id === 'service-imap')?.details).toContainEqual(
    expect.stringMatching(/^needs .*LDAP/),
  );
});

test('a failure marks the broken path up to the users, and the legend explains it', async () => {
  const design = templateNamed('web-application');
  const marked = async (failed: string): Promise<string[]> =>
    (await drawingOf(design, [failed])).items
      .map(({ label }) => label)
      .filter((label) => /depends on.*interrupted|^(Users|Web tier), unavailable/.test(label));
  expect(await marked('server-web1')).toEqual([]);
  expect((await marked('filer')).sort()).toEqual([
    'Firewall depends on Load balancers, interrupted',
    'Load balancers depends on Web tier, interrupted',
    'Users depends on Firewall, interrupted',
    'Users, unavailable',
    'Web tier, unavailable',
  ]);
  const diagram = engine.draw(engine.analyze(design, [{ type: 'fail', elementId: 'filer' }]));
  for (const style of ['workbench', 'docs'] as const) {
    expect(legendOf(diagram, style).map(({ sample }) => sample)).toEqual(
      expect.arrayContaining(['dependency', 'plain', 'broken']),
    );
  }
});

test('the overview has one row for each server, and keeps the dependencies', async () => {
  const design = templateNamed('kolab-tiers');
  const [full, overview] = [await pictureOf(design, 'services'), await pictureOf(design, 'overview')];
  const needs = ({ lines }: Picture) => lines.map(({ id }) => id).filter((id) => id.includes('~needs-'));
  expect(needs(overview)).toEqual(needs(full));
  expect([...overview.boxes.keys()].filter((id) => /disk|mount/.test(id))).toEqual([]);
  expect(overview.texts.map(({ text }) => text).join(' ')).toContain('IMAP, Database, Mail delivery');
});
