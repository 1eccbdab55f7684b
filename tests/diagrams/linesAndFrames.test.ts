import { describe, expect, test } from 'vitest';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { ViewSettings } from '../../src/core/model/design.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import type { Drawing } from '../../src/diagram/drawing/drawing.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { paletteOf } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';

const CASES = engine.templates.flatMap(({ id }) =>
  (['straight', 'angular'] as const).flatMap((lines) =>
    (['docs', 'workbench'] as const).map((style) => [id, lines, style] as const),
  ),
);

function diagramOf(id: string, view: Partial<ViewSettings>): Diagram {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  return engine.draw(engine.analyze({ ...design, view: { ...design.view, ...view } }));
}

test.each(CASES)('%s with %s lines in the style %s shows everything', async (id, lines, style) => {
  const diagram = diagramOf(id, { lines });
  const layout = await layoutDiagram(diagram, style);
  if (!layout.ok) throw new Error(layout.error);
  if (style === 'docs') {
    expect(layout.value.rects.size).toBe(diagram.boxes.length + diagram.groups.length);
    expect(layout.value.routes.size).toBe(diagram.arrows.length);
  }
  const keysOf = ({ items }: Drawing): string[] => items.map(({ key }) => key);
  expect(keysOf(makeDrawing(layout.value, diagram, { style, theme: 'light' }))).toEqual(
    keysOf(await drawingOf(templateNamed(id), [], style)),
  );
});

test('in the workbench style, lines turn with round corners, with sharp ones, or run diagonally', async () => {
  const design = templateNamed('drbd-two-sites');
  const slants = async (lines: ViewSettings['lines']): Promise<number> => {
    const { items } = await drawingOf({
      ...design,
      view: { ...design.view, hiddenLayers: [], ...(lines && { lines }) },
    });
    const paths = items.flatMap(({ kind, shapes: [line] }) =>
      kind === 'arrow' && line?.tag === 'path' ? [line.d] : [],
    );
    // The longest piece that is neither horizontal nor vertical.
    const pieces = paths.flatMap((d) => {
      const joints = [...d.matchAll(/([\d.]+),([\d.]+)/g)].filter((_match, at) => at % 3 === 0);
      return joints
        .slice(1)
        .map(([, x, y], at) => Math.min(Math.abs(+x! - +joints[at]![1]!), Math.abs(+y! - +joints[at]![2]!)));
    });
    return Math.max(...pieces);
  };
  expect(await slants('angular')).toBe(0);
  expect(await slants(undefined)).toBe(await slants('curved'));
  expect(await slants('curved')).toBeGreaterThan(0);
  expect(await slants('curved')).toBeLessThanOrEqual(7);
  expect(await slants('straight')).toBeGreaterThan(7);
});

test('in the docs style, straight lines have no curved piece, and curved ones are the default', async () => {
  const bends = async (view: Partial<ViewSettings>): Promise<boolean> => {
    const { items } = await drawingOf(patchView(templateNamed('san'), view), [], 'docs');
    const curves = items
      .filter(({ kind }) => kind === 'arrow')
      .map(({ shapes: [{ d }] }) =>
        d
          .split(/[MC ]/)
          .slice(1)
          .map((pair) => pair.split(',').map(Number)),
      );
    // A straight line has corners where it goes around something.
    const pieces = curves.flatMap((curve) =>
      curve.flatMap((_point, at) => (at % 3 === 0 && at > 0 ? [curve.slice(at - 3, at + 1)] : [])),
    );
    return pieces.some((curve) => {
      const [[x0, y0], [x1, y1]] = [curve[0] ?? [0, 0], curve.at(-1) ?? [0, 0]];
      const length = Math.hypot(x1 - x0, y1 - y0);
      return curve.some(([x, y]) => Math.abs((x1 - x0) * (y - y0) - (y1 - y0) * (x - x0)) / length > 1);
    });
  };
  expect(await bends({})).toBe(true);
  expect(await bends({ lines: 'curved' })).toBe(true);
  expect(await bends({ lines: 'straight' })).toBe(false);
});

describe('the DOT export has the same settings', () => {
  const dot = (view: Partial<ViewSettings>): string =>
    printDiagramDot(diagramOf('san', view), { style: 'workbench', theme: 'light' });

  test.each([
    [{}, undefined],
    [{ lines: 'curved' }, undefined],
    [{ lines: 'straight' }, 'splines=line'],
    [{ lines: 'angular' }, 'splines=polyline'],
  ] as const)('%o', (view, wanted) => {
    const splines = /splines=\w+/.exec(dot(view))?.[0];
    expect(splines).toBe(wanted);
  });

  test('outlined frames have no fill', () => {
    expect(dot({})).toContain('style="rounded,filled"');
    expect(dot({ frames: 'outlined' })).not.toContain('rounded,filled');
  });
});

test.each(['docs', 'workbench'] as const)('outlined frames show the paper in the style %s', async (style) => {
  const diagram = diagramOf('glusterfs', { frames: 'outlined' });
  const layout = await layoutDiagram(diagram, style);
  if (!layout.ok) throw new Error(layout.error);
  const { items, paper } = makeDrawing(layout.value, diagram, { style, theme: 'light' });
  const fills = items
    .filter(({ kind, isCaption }) => kind === 'group' && !isCaption)
    .map(({ shapes }) => shapes[0]?.fill);
  expect(new Set(fills)).toEqual(new Set([style === 'docs' ? paletteOf(style, 'light').group.fill : paper]));
});
