import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { groupBy } from '../../src/core/model/groupBy.ts';
import { PRESET_NAMES } from '../../src/diagram/model/layerPresets.ts';
import { engine } from '../../src/engine/engine.ts';
import { Member } from '../../src/kinds/cluster/index.ts';
import { Mount, Server } from '../../src/kinds/common/index.ts';
import { GlusterVolume, Peer } from '../../src/kinds/gluster/index.ts';
import { Export } from '../../src/kinds/nas/index.ts';
import { everyNth, sample } from '../support/full.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { generatedDesigns } from './generatedDesigns.ts';
import { crossings, defects, readPicture, type Picture } from './svgGeometry.ts';

async function pictureOf(
  design: Design,
  view: string | undefined = 'everything',
  style = 'workbench',
): Promise<Picture> {
  return readPicture((await renderDesign(design, { format: 'svg', style, view, embed: true })) as string);
}

describe('the templates', () => {
  test('have at most 24 crossings in total with everything shown', async () => {
    const found = [];
    for (const [, design] of TEMPLATES) found.push(...crossings(await pictureOf(design)));
    expect(TEMPLATES).toHaveLength(18);
    expect(found.length, found.join('\n')).toBeLessThanOrEqual(24);
  });

  test.each(TEMPLATES)('%s has no defect in any view', async (id, design) => {
    for (const view of sample(PRESET_NAMES, (name, at) => name === 'everything' || at % 6 === id.length % 6))
      expect(defects(await pictureOf(design, view)), view).toEqual([]);
  });

  test.each(TEMPLATES)('%s has text of at least 6 points on an A4 page with 15 mm margins', async (_id, design) => {
    const svg = (await renderDesign(design, {
      embed: true,
      format: 'svg',
      style: 'workbench',
      view: 'everything',
      badges: false,
    })) as string;
    const smallest = Math.min(...[...svg.matchAll(/font-size="([\d.]+)"/g)].map((match) => Number(match[1])));
    const textWidth = (180 / 25.4) * 72;
    expect((smallest * textWidth) / readPicture(svg).view.width).toBeGreaterThanOrEqual(6);
  });
});

/** The members of each cluster and pool, and the clients of each volume and export, in the design's order. */
function peersOf(design: Design): string[][] {
  const { index } = engine.analyze(design);
  const members = [
    ...index.all(Member).map((one) => [one.clusterId, one.serverId]),
    ...index.all(Peer).map((one) => [one.poolId, one.serverId]),
  ];
  const clients = index
    .all(Mount)
    .flatMap(({ sourceId, serverId }) =>
      index.find(GlusterVolume, sourceId) || index.find(Export, sourceId) ? [[sourceId, serverId]] : [],
    );
  return [...groupBy([...members, ...clients], ([id]) => id).values()].map((group) =>
    index.all(Server).flatMap(({ id }) => (group.some(([, serverId]) => serverId === id) ? [id] : [])),
  );
}

describe('stacked members', () => {
  // Lines between stacked cards go around their side, so the limit on detours does not apply.
  const collisions = (picture: Picture): string[] => defects(picture).filter((defect) => !/ long, not /.test(defect));
  const designs = [...TEMPLATES, ...generatedDesigns(20, 27).map((design, at) => [`design ${at}`, design] as const)];

  test.each(sample(designs, everyNth(6)))(
    '%s has no defect, and each cluster and pool is a column',
    async (_id, design) => {
      const frames = engine
        .draw(engine.analyze(design), [])
        .cards.frames.filter(({ memberIds }) => memberIds.length > 1);
      const memberLayouts = Object.fromEntries(frames.map(({ elementId }) => [elementId, 'column'] as const));
      const stacked = { ...design, view: { ...design.view, memberLayouts } };
      expect(collisions(await pictureOf(stacked, 'storage'))).toEqual([]);
      const picture = await pictureOf(stacked);
      expect(collisions(picture)).toEqual([]);
      for (const { memberIds } of frames) {
        const cards = memberIds.map((id) => picture.boxes.get(`group-${id}`)!);
        expect(new Set(cards.map(({ x, width }) => `${x} ${width}`)).size).toBe(1);
        expect(new Set(cards.map(({ y }) => y)).size).toBe(cards.length);
      }
    },
  );
});

test.each(['row', 'column'])('long titles of nested frames wrap around members in a %s', async (layout) => {
  const base = templateNamed('drbd-two-sites');
  const frames = Object.values(base.elements).filter(({ type }) => type === 'site' || type === 'cluster');
  const design = putElements(
    base,
    frames.map((one) => ({ ...one, name: `${one.name} ${'and more '.repeat(18)}end` })),
  );
  const memberLayouts = Object.fromEntries(frames.map(({ id }) => [id, layout]));
  const found = defects(await pictureOf(patchView(design, { memberLayouts }), 'storage'));
  expect(found.filter((defect) => !/ long, not /.test(defect))).toEqual([]);
});

describe('generated designs', () => {
  const designs = generatedDesigns(50, Number(process.env['QUORATE_DIAGRAM_SEED'] ?? 27));
  const withClients = (type: typeof GlusterVolume | typeof Export) =>
    designs.filter((design) => {
      const { index } = engine.analyze(design);
      return index.elements.some((one) => one.type === type.type && index.by(Mount, 'sourceId', one.id).length >= 2);
    });

  test('are 50, from 2 to 12 servers, and include GlusterFS and NAS with several clients', () => {
    const sizes = designs.map((design) => engine.analyze(design).index.all(Server).length);
    expect([designs.length, Math.min(...sizes), Math.max(...sizes)]).toEqual([50, 2, 12]);
    expect(withClients(GlusterVolume).length).toBeGreaterThanOrEqual(10);
    expect(withClients(Export).length).toBeGreaterThanOrEqual(10);
  });

  test.each(sample([...designs.entries()], everyNth(5)))(
    '%i has no defect, and its peers are aligned and in order',
    async (_at, design) => {
      expect(defects(await pictureOf(design))).toEqual([]);
      expect(defects(await pictureOf(design, 'storage'))).toEqual([]);
      const separate = await pictureOf({ ...design, view: { ...design.view, clients: 'separate' } });
      expect(defects(separate)).toEqual([]);
      for (const peers of peersOf(design)) {
        const cards = peers.map((id) => ({ ...separate.boxes.get(`group-${id}`)!, ...design.elements[id] }));
        expect(new Set(cards.map(({ width, height }) => `${width} ${height}`)).size).toBe(1);
        // Only the replica sets of a pool get rows of their own, and a rack keeps its servers together.
        const { index } = engine.analyze(design);
        const isPool = peers.length > 3 && index.by(Peer, 'serverId', peers[0]).length > 0;
        expect(new Set(cards.map(({ y }) => y)).size).toBeLessThanOrEqual(isPool ? Math.ceil(peers.length / 2) : 1);
        for (const row of groupBy(cards, ({ y, siteId }) => `${y} ${siteId}`).values())
          expect(row.map(({ x }) => x)).toEqual(row.map(({ x }) => x).sort((a, b) => a - b));
      }
    },
  );
});

describe('the measurement', () => {
  const group = (id: string, body: string) => `<g id="${id}">${body}</g>`;
  const line = (id: string, ...points: number[][]) =>
    group(
      `arrow-${id}`,
      `<path d="M${points[0]}C${points
        .slice(1)
        .map((to, at) => `${points[at]} ${to} ${to}`)
        .join(' ')}"/>`,
    );
  const text = (words: string, x: number, y: number) => `<text x="${x}" y="${y}" font-size="12">${words}</text>`;
  const card = group('group-a', `<rect x="100" y="100" width="50" height="50"/>`);
  const read = (...parts: string[]) => readPicture(`<svg viewBox="0 0 400 400">${parts.join('')}</svg>`);

  test('finds a crossing', () => {
    expect(crossings(read(line('a', [0, 50], [90, 50]), line('b', [40, 0], [40, 90])))).toHaveLength(1);
  });

  test.each([
    ['passes through group-a', [card, line('x', [0, 120], [300, 120])]],
    ['passes through "label"', [group('arrow-y', text('label', 10, 54)), line('x', [0, 50], [90, 50])]],
    ['long, not 20', [line('x', [0, 0], [0, 200], [20, 200], [20, 0])]],
    ['"one" overlaps "two"', [group('notes', text('one', 10, 50) + text('two', 20, 52))]],
    ['crosses the border of group-a', [card, group('caption-a', text('much too long', 105, 120))]],
    ['is outside the image', [group('notes', text('at the edge', 380, 50))]],
  ])('finds that something %s', (defect, parts) => {
    expect(defects(read(...parts))).toEqual([expect.stringContaining(defect)]);
  });
});
