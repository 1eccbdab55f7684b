import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { arrangeCards } from '../../src/diagram/cards/arrangeCards.ts';
import { chainNetworks } from '../../src/diagram/dot/chainNetworks.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { printDrawio, printImage } from '../../src/diagram/image/printImage.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import type { DrawingStyle, DrawingTheme } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { generatedDesigns } from '../diagrams/generatedDesigns.ts';
import { everyNth, sample } from '../support/full.ts';

const STYLES = ['docs', 'workbench'] as const;
const CASES = engine.templates.flatMap(({ id }) =>
  STYLES.flatMap((style) => ([[], ['alice', 'kolab1']] as const).map((failing) => [id, style, failing] as const)),
);

function designOf(id: string): Design {
  const design = engine.fromTemplate(id);
  if (!design) throw new Error(`no template ${id}`);
  return design;
}

/** The picture in good health, or after the first of the named servers that exists has failed; with everything shown. */
function diagramOf(design: Design, failing: readonly string[]): Diagram {
  const elementId = failing.map((name) => `server-${name}`).find((candidate) => design.elements[candidate]);
  return engine.draw(engine.analyze(design, elementId === undefined ? [] : [{ type: 'fail', elementId }]));
}

function dotOf(diagram: Diagram, style: DrawingStyle, theme: DrawingTheme = 'light'): string {
  return printDiagramDot(diagram, { style, theme });
}

/** How many visible nodes, clusters and edges an SVG of Graphviz shows. */
function countSvg(svg: string): { nodes: number; clusters: number; edges: number } {
  const count = (kind: string): number =>
    [...svg.matchAll(new RegExp(`<g id="[^"]*" class="${kind}(?: [^"]+)?">([\\s\\S]*?)</g>`, 'g'))].filter(
      ([, body = '']) => /<(ellipse|polygon|path|polyline|text)/.test(body),
    ).length;
  return { nodes: count('node'), clusters: count('cluster'), edges: count('edge') };
}

function countDiagram({ boxes, groups, arrows, cards }: Diagram, style: DrawingStyle): ReturnType<typeof countSvg> {
  if (style === 'docs') return { nodes: boxes.length, clusters: groups.length, edges: arrows.length };
  const parts = arrangeCards(cards);
  const blocks = parts.flatMap((part) => part.blocks).map(chainNetworks);
  const buses = blocks.flatMap((block) => block.buses);
  return {
    nodes: blocks.flatMap((block) => block.cards).length + buses.length,
    clusters:
      blocks.flatMap((block) => block.spans.filter(({ first, last }) => last - first + 1 === block.cards.length))
        .length + new Set(blocks.flatMap((block) => block.regions)).size,
    edges: [...blocks, ...buses].flatMap((one) => one.links).length + parts.flatMap((part) => part.edges).length,
  };
}

function native(dot: string): { svg: string; warnings: string } {
  const run = spawnSync('dot', ['-Tsvg'], { input: dot, encoding: 'utf8', timeout: 60_000 });
  if (run.error) throw run.error;
  // Fonts of the machine are none of the graph's business.
  return { svg: run.stdout, warnings: run.stderr.replace(/^.*(fontconfig|Fontconfig|pango|Pango).*\n/gm, '') };
}

describe('every Graphviz version draws every diagram completely', () => {
  test.each(sample(CASES, everyNth(17)))('%s, %s, failing %j', async (id, style, failing) => {
    const diagram = diagramOf(designOf(id), failing);
    const dot = dotOf(diagram, style);
    const { svg, warnings } = native(dot);
    expect(warnings).toBe('');
    expect(countSvg(svg)).toEqual(countDiagram(diagram, style));
    expect(countSvg((await loadGraphviz()).layout(dot, 'svg', 'dot'))).toEqual(countDiagram(diagram, style));
    expect(countSvg((await loadGraphviz()).layout(dot, 'svg', 'dot'))).toEqual(countDiagram(diagram, style));
  });

  const ways = [...engine.templates, ...productionExamples].flatMap((template) =>
    (['LR', 'TB'] as const).flatMap((direction) =>
      ([true, false] as const).map((all) => ({ id: template.id, template, direction, all })),
    ),
  );
  test.each(sample(ways, everyNth(9)))(
    '$id, $direction, everything shown: $all',
    async ({ template, direction, all }) => {
      const design = engine.startFrom(template);
      const view = { ...design.view, direction, ...(all && { hiddenLayers: [] }) };
      const diagram = diagramOf({ ...design, view }, []);
      for (const style of STYLES) {
        const { svg, warnings } = native(dotOf(diagram, style));
        expect(warnings).toBe('');
        expect(countSvg(svg)).toEqual(countDiagram(diagram, style));
        expect(await layoutDiagram(diagram, style)).toMatchObject({ ok: true });
      }
    },
  );
});

describe('native Graphviz gives the workbench style the same structure', () => {
  const templates = [...engine.templates, ...productionExamples].map((one) => engine.startFrom(one));
  const everything = templates.map((design) => ({ ...design, view: { ...design.view, hiddenLayers: [] } }));
  const designs = [...templates, ...everything, ...generatedDesigns(12, 1)];

  test.each(
    sample(
      designs.map((design, at) => [at, design.title, design] as const),
      everyNth(3),
    ),
  )('%i: %s', (_at, _title, design) => {
    // Without their types, all nodes are named after their elements.
    const diagram = { ...diagramOf(design, []), types: {} };
    const run = spawnSync('dot', ['-Tjson'], { input: dotOf(diagram, 'workbench'), encoding: 'utf8', maxBuffer: 1e8 });
    const graph = JSON.parse(run.stdout) as {
      objects: { name: string; pos?: string }[];
      edges?: { dir?: string; style?: string; _hdraw_?: unknown; _tdraw_?: unknown }[];
    };
    const centerOf = (id: string) =>
      graph.objects
        .find(({ name }) => name === id)!
        .pos!.split(',')
        .map(Number);
    for (const { blocks, edges } of arrangeCards(diagram.cards)) {
      for (const { cards } of blocks) {
        const centers = cards.map(({ elementId }) => centerOf(elementId));
        expect(new Set(centers.map(([, y]) => y)).size).toBe(1);
        expect(centers).toEqual(centers.toSorted((a, b) => a[0]! - b[0]!));
      }
      // Graphviz counts y upward.
      for (const { upper, lower } of edges)
        expect(centerOf(upper.blockId)[1]).toBeGreaterThan(centerOf(lower.blockId)[1]!);
    }
    for (const { dir, _hdraw_, _tdraw_ } of (graph.edges ?? []).filter(({ style }) => style !== 'invis')) {
      const drawn = _hdraw_ ? (_tdraw_ ? 'both' : 'forward') : _tdraw_ ? 'back' : 'none';
      expect(drawn).toBe(dir);
    }
  });
});

test('the SVG of a design with hostile names is well-formed XML without active content', async () => {
  const design = designOf('drbd-cross-link');
  const hostile = [
    '"><script>window.marker = 1</script>',
    '--> ]]> & <b>',
    "' onload='window.marker = 1",
    '\u0001\ud800\ufffe',
    'x'.repeat(300),
  ];
  const elements = Object.values(design.elements).map((element, at) => ({
    ...element,
    name: hostile[at % hostile.length] ?? '',
  }));
  const renamed = {
    ...design,
    title: hostile.join(' '),
    elements: Object.fromEntries(elements.map((element) => [element.id, element])),
  };
  const diagram = diagramOf(renamed, []);
  for (const style of STYLES) {
    const layout = await layoutDiagram(diagram, style);
    if (!layout.ok) throw new Error(layout.error);
    const image = printImage(layout.value, diagram, { style, theme: 'dark' }, { hasTitle: true });
    const svg = image.withDesign(JSON.stringify(renamed));
    const lint = spawnSync('xmllint', ['--noout', '-'], { input: svg, encoding: 'utf8' });
    if (lint.error) throw lint.error;
    expect(lint.stderr).toBe('');
    const drawio = printDrawio(layout.value, diagram, { style, theme: 'light' });
    expect(spawnSync('xmllint', ['--noout', '-'], { input: drawio, encoding: 'utf8' }).stderr).toBe('');
    expect(native(dotOf(diagram, style)).warnings).toBe('');
    const markup = svg.replace(/>[^<]*</g, '><');
    expect(markup).not.toMatch(/<(script|style|foreignObject|image|use|a)\b|href|\son\w+=|style=/);
  }
});
