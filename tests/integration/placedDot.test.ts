// What the installed and the bundled Graphviz make of placed DOT, measured against the SVG of the same view.
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { render } from '../../src/api/index.ts';
import { viewName, viewsOf } from '../../src/core/model/views.ts';
import { imageDrawing } from '../../src/diagram/image/printImage.ts';
import { engine } from '../../src/engine/engine.ts';
import { figureOf } from '../../src/figures/figure.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { layoutOf, TEMPLATES } from '../diagrams/drawingOf.ts';
import { withRandomSketch } from '../diagrams/generatedSketches.ts';
import { readPicture } from '../diagrams/svgGeometry.ts';
import { everyNth, sample } from '../support/full.ts';
import { DRAWING_NAMES, drawnDesign } from '../support/caseDesigns.ts';
import { hasTools } from './hasTools.ts';

const TOLERANCE = 2;

function native(dot) {
  const { stdout, stderr } = spawnSync('dot', ['-Tjson'], { input: dot, encoding: 'utf8', maxBuffer: 1e8 });
  expect(stderr).toBe('');
  return stdout;
}

/** The points of the first outline that Graphviz paints. An ellipse gives two corners of its bounds. */
function paintedPoints({ _draw_: operations }) {
  const { points, rect: [x, y, rx, ry] = [] } = operations.find((one) => one.points ?? one.rect);
  return points ?? [-1, 1].map((sign) => [x + sign * rx, y + sign * ry]);
}

function sidesOf(points) {
  return [Math.min, Math.max].flatMap((pick) => [0, 1].map((axis) => pick(...points.map((point) => point[axis]))));
}

function expectSame(json, { view, boxes, lines, texts }, path) {
  const { objects, edges = [] } = JSON.parse(json);
  const byId = new Map([...objects, ...edges].map((one) => [one.id, one]));
  const [centerX, centerY] = objects.find(({ name }) => name === 'page').pos.split(',');
  const pointsOf = (id) =>
    paintedPoints(byId.get(id)).map(([x, y]) => [
      view.x + view.width / 2 + x - centerX,
      view.y + view.height / 2 - y + +centerY,
    ]);
  for (const [id, { x, y, width, height }] of boxes) {
    if (id.startsWith('arrow-')) continue;
    const gaps = sidesOf(pointsOf(id)).map((side, at) => Math.abs(side - [x, y, x + width, y + height][at]));
    expect(Math.max(...gaps), `${path} ${id}`).toBeLessThan(TOLERANCE);
  }
  for (const { id, points } of lines.filter(({ isBus }) => !isBus)) {
    const joints = pointsOf(id).filter((_point, at) => at % 3 === 0);
    const gapTo =
      (others) =>
      ([x, y]) =>
        Math.min(...others.map((other) => Math.hypot(other[0] - x, other[1] - y)));
    const gaps = [...joints.map(gapTo(points)), ...[points[0], points.at(-1)].map(gapTo(joints))];
    expect(Math.max(...gaps), `${path} ${id}`).toBeLessThan(TOLERANCE);
    const edge = byId.get(id);
    expect(
      [edge.tail, edge.head].map((at) => objects[at].id),
      `${path} ${id}`,
    ).not.toContain(undefined);
  }
  expect(
    objects.flatMap(({ _ldraw_: own = [] }) => own.filter(({ op }) => op === 'T')),
    path,
  ).toHaveLength(texts.length);
}

/** The geometry of the Graphviz style, in the form that `readPicture` gives that of Workbench. */
async function graphvizPictureOf(design, view) {
  const { diagram } = figureOf(engine, design, view, { style: 'docs' });
  const drawing = imageDrawing(await layoutOf(diagram, 'docs'), diagram, { style: 'docs', theme: 'light' }, {});
  const items = drawing.items.map((item) => ({ ...item, id: item.key.replaceAll(' ', '-') }));
  return {
    view: drawing.view,
    // A member of a group is only a line of text.
    boxes: new Map(
      items.filter(({ frame, shapes }) => frame && shapes[0].tag !== 'text').map(({ id, frame }) => [id, frame]),
    ),
    lines: items.flatMap(({ id, connector }) => (connector ? { id, points: connector.points } : [])),
    texts: items.flatMap(({ shapes }) => shapes.filter(({ tag }) => tag === 'text')),
  };
}

async function expectPlaced(design) {
  for (const view of viewsOf(design)) {
    for (const style of ['workbench', 'docs']) {
      const options = { style, badges: false, view: viewName(view) };
      const dot = await render(design, { ...options, placed: true });
      const picture =
        style === 'docs' ? await graphvizPictureOf(design, view) : readPicture(await render(design, options));
      for (const json of [native(dot), (await loadGraphviz()).layout(dot, 'json', 'dot')])
        expectSame(json, picture, `${style} ${options.view}`);
    }
  }
}

describe.skipIf(!hasTools('dot'))('Graphviz draws the boxes and routes of every view as the SVG has them', () => {
  test.each(sample(TEMPLATES, ([id]) => id === 'web-application'))('%s', (_id, design) => expectPlaced(design));

  test.each(sample([...TEMPLATES.keys()], everyNth(17)))('random sketch %i', (seed) =>
    expectPlaced(withRandomSketch(TEMPLATES[seed][1], { boxes: 5, frames: 3, arrows: 9, dependencies: 4 }, seed)),
  );

  test.each(sample(DRAWING_NAMES, everyNth(6, 2)))('drawn design %s', (name) => expectPlaced(drawnDesign(name)));
});
