import { describe, expect, test } from 'vitest';
import type { ViewSettings } from '../../src/core/model/design.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import type { Drawing } from '../../src/diagram/drawing/drawing.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { engine } from '../../src/engine/engine.ts';
import { drawingOf, layoutOf, templateNamed } from './drawingOf.ts';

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
  const keysOf = ({ items }: Drawing): string[] => items.map(({ key }) => key);
  expect(keysOf(makeDrawing(await layoutOf(diagram, style), diagram, { style, theme: 'light' }))).toEqual(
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

describe('the DOT of the Graphviz style has the same settings', () => {
  const dot = (view: Partial<ViewSettings>): string => printDiagramDot(diagramOf('san', view));

  test.each([
    [{}, undefined],
    [{ lines: 'curved' }, undefined],
    [{ lines: 'straight' }, 'splines=line'],
    [{ lines: 'angular' }, 'splines=polyline'],
  ] as const)('%o', (view, wanted) => {
    const splines = /splines=\w+/.exec(dot(view))?.[0];
    expect(splines).toBe(wanted);
  });
});

test.each(['docs', 'workbench'] as const)('outlined frames show the paper in the style %s', async (style) => {
  const diagram = diagramOf('glusterfs', { frames: 'outlined' });
  const { items, paper } = makeDrawing(await layoutOf(diagram, style), diagram, { style, theme: 'light' });
  const fills = items
    .filter(({ kind, isCaption }) => kind === 'group' && !isCaption)
    .map(({ shapes }) => shapes[0]?.fill);
  expect(new Set(fills)).toEqual(new Set([style === 'docs' ? 'none' : paper]));
});
