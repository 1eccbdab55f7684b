import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { once } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { everyNth, sample } from '../support/full.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { generatedDesigns, withGlusterClients } from './generatedDesigns.ts';
import { withRandomSketch } from './generatedSketches.ts';
import { defects, readPicture, type Picture, type Rect } from './svgGeometry.ts';

async function render(design: Design, options: object) {
  const warnings: string[] = [];
  const svg = await renderDesign(design, {
    format: 'svg',
    badges: false,
    embed: !('only' in options),
    onWarning: (message) => warnings.push(message),
    ...options,
  });
  return { svg: svg as string, picture: readPicture(svg as string), warnings };
}

/** The places of all frames, cards and boxes, relative to the first. A row is left out, because its id follows its element to another card. */
function placesOf({ boxes }: Picture, ids: readonly string[]): Record<string, number[]> {
  const rectOf = (id: string): Rect | undefined => boxes.get(id);
  const origin = rectOf(ids[0]!)!;
  const round = (value: number) => Math.round(value * 10) / 10 + 0;
  return Object.fromEntries(
    ids.map((id) => {
      const { x, y, width, height } = rectOf(id)!;
      return [id, [x - origin.x, y - origin.y, width, height].map(round)];
    }),
  );
}

function expectSamePlaces(failure: Picture, healthy: Picture, ids: readonly string[], what: string): void {
  const [own, wanted] = [placesOf(failure, ids), placesOf(healthy, ids)];
  const moved = ids.filter((id) => own[id]!.some((value, at) => Math.abs(value - wanted[id]![at]!) > 0.25));
  expect(moved, what).toEqual([]);
}

/** The servers and boxes, and one element of each other type that can fail. */
function failuresOf(design: Design, most: number): string[] {
  const all = Object.values(design.elements).filter(({ type }) => engine.catalog.get(type)!.canFail);
  const main = all.filter(({ type }) => type === 'server' || type === 'box').slice(0, most);
  const others = all.filter((one) => all.find(({ type }) => type === one.type) === one && !main.includes(one));
  return [...main, ...others.slice(0, most)].map(({ id }) => id);
}

/** A new line gets no room of its own, so it can cross a frame, and so can its label. It stays out of cards and texts. */
function collisions(picture: Picture): string[] {
  return defects(picture).filter(
    (defect) =>
      !/ long, not | crosses the border of /.test(defect) &&
      !picture.frames.has(/^arrow-\S+ passes through (\S+)$/.exec(defect)?.[1] ?? ''),
  );
}

async function expectHeld(design: Design, view: string | undefined, most: number): Promise<void> {
  const style = 'workbench';
  const healthy = await render(design, { style, view });
  const healthyCollisions = once(() => collisions(healthy.picture));
  const before = engine.draw(engine.analyze(design), []);
  const { cards } = before;
  const rows = new Set(cards.cards.flatMap((card) => card.rows.flatMap((row) => [row.id, row.elementId])));
  for (const elementId of failuresOf(design, most)) {
    const failure = await render(design, { style, view, fail: [elementId] });
    // The caption of a failure can make a figure that fills its page too tall, which moves no box.
    expect(
      failure.warnings.filter((warning) => !warning.includes('taller than its page')),
      elementId,
    ).toEqual([]);
    const isLeftOut = (id: string): boolean => {
      const element = design.elements[id.replace(/^(box|group)-/, '')];
      if (!element) return true;
      return (
        rows.has(element.id) ||
        ['service', 'mount', 'network', 'floating-address'].includes(element.type) ||
        (id.startsWith('box-') && !['box', 'tier'].includes(element.type))
      );
    };
    const ids = [...healthy.picture.boxes.keys()].filter((id) => !isLeftOut(id));
    expectSamePlaces(failure.picture, healthy.picture, ids, elementId);
    expect(collisions(failure.picture), elementId).toEqual(healthyCollisions());
  }
}

describe('in Workbench, boxes stay where they are in the healthy figure', () => {
  test.each(sample(TEMPLATES, everyNth(4)).map(([id, design], turn) => [id, design, turn]))(
    '%s',
    async (_id, design, turn) => {
      for (const view of sample([undefined, 'everything', 'overview'], everyNth(3, turn)))
        await expectHeld(design, view, 3);
    },
  );

  const seed = Number(process.env['QUORATE_DIAGRAM_SEED'] ?? 1);
  test.each(sample(generatedDesigns(10, seed), (_, at) => at < 1).map((design, at) => [at, design] as const))(
    'generated design %i with a sketch around it',
    async (at, base) => {
      const sketched = withRandomSketch(base, { boxes: 4, frames: 2, arrows: 4, dependencies: 4 }, seed + at);
      const design = { ...sketched, view: { ...sketched.view, clients: 'separate' as const } };
      await expectHeld(design, undefined, 3);
    },
  );
});

test('a dependency ends at the server that has taken the service over', async () => {
  const { svg } = await render(templateNamed('kolab-tiers'), { style: 'workbench', fail: ['mail1'] });
  expect(svg).toContain('Webmail (needs 1 of 2) depends on mail2 (needs IMAP)');
  expect(svg).not.toContain('depends on mail1');
  expect(svg).toContain('Scenario: mail1 fails.');
});

test('in the Graphviz style, a service that fails over moves to its new server, and interrupted replication is dotted', async () => {
  const design = templateNamed('ha-nfs');
  const { svg } = await render(design, { style: 'docs', fail: ['alice'] });
  expect(svg).toMatch(/<g id="group-nfs-server">\n<title>NFS, [^<]*in bob</);
  const dotted = /One-Way Replication[^<]*<\/title>\n<path[^>]*stroke-dasharray/;
  expect(svg).toMatch(dotted);
  expect((await render(design, { style: 'docs' })).svg).not.toMatch(dotted);
  expect(await renderDesign(design, { format: 'dot', style: 'docs', fail: ['alice'] })).toMatch(
    /One-Way Replication[^\n]*dotted/,
  );
});

test.each(['workbench', 'docs'])('a selection in the %s style leaves out what it depends on', async (style) => {
  const options = { style, only: ['Web tier', 'NAS'], fail: ['db1'] };
  const { svg, warnings } = await render(templateNamed('web-application'), options);
  expect(svg).toContain('group-server-web1');
  expect(svg).not.toContain('server-db');
  expect(warnings).toEqual([]);
});

test('DOT marks a failed server in both styles', async () => {
  const dot = (style: string) => renderDesign(templateNamed('groupware'), { format: 'dot', style, fail: ['alice'] });
  expect(await dot('docs')).toMatch(/alice[^\n]*failed[^\n]*dotted/);
  expect(await dot('workbench')).toMatch(/<b>(failed|fenced)</);
});

test('a failure that splits a card of identical clients gets its own layout, with a warning', async () => {
  const design = withGlusterClients(templateNamed('glusterfs'), 8);
  const client = Object.values(design.elements).findLast(({ type }) => type === 'server')!;
  const { svg, warnings } = await render(design, { style: 'workbench', fail: [client.id] });
  expect(warnings).toEqual([expect.stringContaining('not where they are in the healthy figure')]);
  expect(svg).toContain(`id="group-${client.id}"`);
});
