import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../../src/engine/engine.ts';
import { importDot } from '../../src/engine/importDot.ts';
import { readDot } from '../../src/platform/layout/readDot.ts';
import { describeShared } from '../support/describeShared.ts';
import { KOLAB_FIGURES, KOLAB_ORIGINALS, readKolabFixture } from '../support/kolabGraphs.ts';
import { sharedPath } from '../support/shared.ts';
import { canonicalGraph, type CanonicalGraph } from './canonicalGraph.ts';

function seed(file: string): string {
  return readFileSync(sharedPath('seed', file), 'utf8');
}

async function canonical(dot: string): Promise<CanonicalGraph> {
  const graph = await readDot(dot);
  if (!graph.ok) throw new Error(graph.error);
  return canonicalGraph(graph.value);
}

async function names(dot: string): Promise<string[]> {
  const graph = await readDot(dot);
  if (!graph.ok) throw new Error(graph.error);
  return graph.value.nodes.flatMap(({ name, attributes }) => (attributes['style'] === 'invis' ? [] : name)).sort();
}

function docsDot(design: Design): string {
  return printDiagramDot(engine.draw(engine.analyze(design)));
}

function template(id: string): Design {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  return { ...design, look: 'kolab' };
}

async function expectImported(dot: string, id: string): Promise<void> {
  const graph = await readDot(dot);
  if (!graph.ok) throw new Error(graph.error);
  let count = 0;
  const draft = importDot(graph.value, (type) => `${type}-${(count += 1)}`);
  if (!draft.ok) throw new Error(draft.error);
  const design = engine.openDraft(draft.value);
  expect(engine.load(printDesign(design))).toMatchObject({ ok: true });
  expect(await canonical(docsDot(design))).toEqual(await canonical(dot));
  expect(await names(docsDot(design))).toEqual(await names(docsDot(template(id))));
  expect(draft.value.problems.filter((problem) => /^(node|edge|subgraph)/.test(problem.place))).toEqual([]);
  const errors = engine.analyze(design).findings.filter((finding) => finding.severity === 'error');
  // Two copies without an arbiter are what that figure shows, and what is wrong with it.
  expect(errors.map((finding) => finding.ruleId)).toEqual(
    id === 'glusterfs' ? ['gluster/replica-2-without-arbiter'] : [],
  );
}

describe('the fixtures of the Kolab diagrams', () => {
  test.each(KOLAB_FIGURES)('$template is drawn as $fixture', async ({ template: id, fixture }) => {
    expect(await canonical(docsDot(template(id)))).toEqual(await canonical(readKolabFixture(fixture)));
  });

  test.each(KOLAB_FIGURES)('$fixture is imported and drawn again', async ({ template: id, fixture }) => {
    await expectImported(readKolabFixture(fixture), id);
  });

  test.each([
    ['another colour', 'cross-link.gv', /color=red/, 'color=green'],
    ['no fill', 'cross-link.gv', /Master, style=filled/, 'Master'],
    ['another frame colour', 'cross-link.gv', /color=lightgrey/, 'color=grey'],
    ['another label', 'cross-link.gv', /label="OS Disk"/, 'label="System Disk"'],
    ['another edge label', 'cross-link.gv', /One-Way/, 'Two-Way'],
    ['a missing edge', 'cross-link.gv', /directory -> alice_r0/, ''],
    ['an edge turned round', 'cross-link.gv', /directory -> alice_r0/, 'alice_r0 -> directory'],
    ['another head', 'cross-link.gv', /dir=back/, 'dir=both'],
    ['another end', 'cross-link.gv', /directory -> alice_r0/, 'directory -> alice_r1'],
    ['another frame title', 'cross-link.gv', /label=Slave/, 'label=Master'],
    ['another name of the graph', 'cross-link.gv', /digraph drbd/, 'digraph gfs'],
    ['no border', 'glusterfs.gv', / \[lhead=cluster_gfs0\]/, ''],
    ['another border', 'glusterfs.gv', /lhead=cluster_gfs0/, 'lhead=cluster_store2'],
    ['not compound', 'glusterfs.gv', /compound=true, /, ''],
    ['a helper shown', 'glusterfs.gv', /style=invis/, 'style=solid'],
    ['one-way bricks', 'glusterfs.gv', / \[dir=both\]/, ''],
  ])('the comparison sees %s', async (_what, file, from, to) => {
    const dot = readKolabFixture(file);
    expect(dot).toMatch(from);
    expect(await canonical(dot.replace(from, to))).not.toEqual(await canonical(dot));
  });
});

describeShared('the figures of the Kolab documentation', KOLAB_ORIGINALS, () => {
  test.each(KOLAB_FIGURES)('$original shows the same as $fixture', async ({ fixture, original }) => {
    expect(await canonical(readKolabFixture(fixture))).toEqual(await canonical(seed(original)));
  });

  test.each(KOLAB_FIGURES)(
    '$template gives the nodes and clusters of $original their names',
    async ({ template: id, original }) => {
      expect(await names(docsDot(template(id)))).toEqual(await names(seed(original)));
      const clusters = (dot: string): string[] => [...new Set(dot.match(/(?<=subgraph )cluster\w+/g))].sort();
      expect(clusters(docsDot(template(id)))).toEqual(clusters(seed(original)));
    },
  );

  test.each(KOLAB_FIGURES)(
    'the unmodified $original is imported and drawn again',
    async ({ template: id, original }) => {
      await expectImported(seed(original), id);
    },
  );
});
