import { describe, expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { LOOK_NAMES } from '../../src/core/model/look.ts';
import { diagramDot } from '../../src/diagram/dot/diagramDot.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { pictureOf } from '../../src/diagram/picture/pictureOf.ts';
import { engine } from '../../src/engine/engine.ts';
import type { DotStatement } from '../../src/formats/dot/dotAst.ts';
import { printDot } from '../../src/formats/dot/printDot.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { arbitraryDesign } from '../arbitraries/design.ts';
import { nearDesign } from '../arbitraries/nearDesign.ts';
import { threeReplicaDesign } from '../support/drbdVariants.ts';
import { sampleRuns } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { DRAWN } from './drawnDesigns.ts';
import { generatedDesigns } from './generatedDesigns.ts';
import { withRandomSketch } from './generatedSketches.ts';
import { aspectOf, collisionsOf, countLines, disorderOf, PICTURES, type Graph } from './graphvizGeometry.ts';
import { exportDot, hiding, importedDot } from './importedDot.ts';
import { generate } from '../support/generate.ts';

const draw = (design: Design): Diagram => engine.draw(engine.analyze(design), []);

async function layOut(diagram: Diagram): Promise<Graph> {
  const json = (await loadGraphviz()).layout(printDot(diagramDot(diagram)), 'json', 'dot');
  return JSON.parse(json) as Graph;
}

describe('the bundled Graphviz', () => {
  test.each(PICTURES)('draws %s in order and without collisions', async (_name, diagramOf) => {
    const diagram = diagramOf();
    const graph = await layOut(diagram);
    expect([...disorderOf(diagram, graph), ...collisionsOf(graph)]).toEqual([]);
    expect(aspectOf(graph)).toBeLessThan(3.5);
  });

  test('keeps peers in order from top to bottom', async () => {
    const diagram = draw(patchView(DRAWN.gluster, { autoDirection: undefined, direction: 'LR' }));
    expect(printDot(diagramDot(diagram))).toContain('rankdir=LR');
    expect(disorderOf(diagram, await layOut(diagram))).toEqual([]);
  });

  test('wraps unconnected parts', async () => {
    const pairs = sideBySide(Array<Design>(9).fill(templateNamed('postgresql-drbd')), true);
    expect(aspectOf(await layOut(draw(pairs)))).toBeLessThan(3.5);
  });

  test('stays usable after a label whose first line is empty', async () => {
    const box = { id: 'box-1', type: 'box', name: '', icon: 'none', description: 'Firewall', order: 0 };
    const diagram = draw(putElements(engine.newDesign(''), [box]));
    const graphviz = await loadGraphviz();
    for (const dot of [diagramDot(diagram)].map(printDot)) {
      expect(dot).not.toContain('label="\\n');
      for (let run = 0; run < 3; run += 1) expect(graphviz.layout(dot, 'json', 'dot')).toContain('Firewall');
    }
  });

  const runs = sampleRuns(120, 4);
  const sketch = { boxes: 5, frames: 3, arrows: 8, dependencies: 3 };
  test.each<[string, () => readonly Design[]]>([
    ['three replicas', () => [hiding(threeReplicaDesign(), [])]],
    ['generated designs', () => generatedDesigns(runs, 1).map((one, at) => (at % 2 === 0 ? one : hiding(one, [])))],
    ['arbitrary designs', () => generate(arbitraryDesign, runs, 1)],
    ['nearly sound designs', () => generate(nearDesign, runs, 1)],
    [
      'random sketches',
      () =>
        Array.from({ length: runs }, (_, at) =>
          withRandomSketch(TEMPLATES.at(-1 - (at % TEMPLATES.length))![1], sketch, at),
        ),
    ],
  ])('draws every line of %s, and each part has one statement', async (_name, designsOf) => {
    const designs = designsOf().flatMap((design) => LOOK_NAMES.map((look) => ({ ...design, look })));
    for (const diagram of designs.map(draw)) {
      const { groups, boxes, lines } = pictureOf(diagram);
      const ids = [...groups, ...boxes].map(({ elementId }) => elementId);
      expect(partIdsOf(diagramDot(diagram).statements).sort()).toEqual([...ids, ...lines.map(({ id }) => id)].sort());
      expect(countLines(await layOut(diagram))).toBe(lines.length);
      // Only the address of a standby is left out.
      const shown = new Set(boxes.flatMap((box) => [box, ...box.members].map(({ elementId }) => elementId)));
      expect(
        diagram.boxes.filter((box) => !shown.has(box.elementId) && !(box.shape === 'address' && box.isStandby)),
      ).toEqual([]);
    }
  });
});

function partIdsOf(statements: readonly DotStatement[]): string[] {
  return statements.flatMap((one) => [
    ...('partId' in one && one.partId !== undefined ? [one.partId] : []),
    ...(one.statement === 'subgraph' ? partIdsOf(one.statements) : []),
  ]);
}

test.each(['postgresql-drbd', 'san'])('the import of %s keeps the direction and the order of servers', async (id) => {
  const original = patchView(templateNamed(id), { direction: 'LR' });
  const { design } = await importedDot(exportDot(original, 'docs'));
  const summary = ({ direction, groups }: Diagram) => [direction, groups.map(({ label }) => label)];
  expect(summary(draw(design))).toEqual(summary(draw(original)));
});
