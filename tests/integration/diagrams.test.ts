import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { printDrawio, printImage, printPlacedDot } from '../../src/diagram/image/printImage.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { pictureOf } from '../../src/diagram/picture/pictureOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { layoutOf } from '../diagrams/drawingOf.ts';
import { everyNth, sample } from '../support/full.ts';

const STYLES = ['docs', 'workbench'] as const;
const CASES = engine.templates.flatMap(({ id }) =>
  ([[], ['alice', 'kolab1']] as const).map((failing) => [id, failing] as const),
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

/** How many visible nodes, clusters and edges an SVG of Graphviz shows. */
function countSvg(svg: string): { nodes: number; clusters: number; edges: number } {
  const count = (kind: string): number =>
    [...svg.matchAll(new RegExp(`<g id="[^"]*" class="${kind}(?: [^"]+)?">([\\s\\S]*?)</g>`, 'g'))].filter(
      ([, body = '']) => /<(ellipse|polygon|path|polyline|text)/.test(body),
    ).length;
  return { nodes: count('node'), clusters: count('cluster'), edges: count('edge') };
}

function countDiagram(diagram: Diagram): ReturnType<typeof countSvg> {
  const { boxes, groups, lines } = pictureOf(diagram);
  return { nodes: boxes.length, clusters: groups.length, edges: lines.length };
}

function native(dot: string): { svg: string; warnings: string } {
  const run = spawnSync('dot', ['-Tsvg'], { input: dot, encoding: 'utf8', timeout: 60_000 });
  if (run.error) throw run.error;
  // Fonts of the machine are none of the graph's business.
  return { svg: run.stdout, warnings: run.stderr.replace(/^.*(fontconfig|Fontconfig|pango|Pango).*\n/gm, '') };
}

describe('every Graphviz version draws every diagram completely', () => {
  test.each(sample(CASES, everyNth(9)))('%s, failing %j', async (id, failing) => {
    const diagram = diagramOf(designOf(id), failing);
    const dot = printDiagramDot(diagram);
    const { svg, warnings } = native(dot);
    expect(warnings).toBe('');
    expect(countSvg(svg)).toEqual(countDiagram(diagram));
    expect(countSvg((await loadGraphviz()).layout(dot, 'svg', 'dot'))).toEqual(countDiagram(diagram));
    expect(countSvg((await loadGraphviz()).layout(dot, 'svg', 'dot'))).toEqual(countDiagram(diagram));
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
      const { svg, warnings } = native(printDiagramDot(diagram));
      expect(warnings).toBe('');
      expect(countSvg(svg)).toEqual(countDiagram(diagram));
    },
  );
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
    const layout = await layoutOf(diagram, style);
    const image = printImage(layout, diagram, { style, theme: 'dark' }, { hasTitle: true });
    const svg = image.withDesign(JSON.stringify(renamed));
    const lint = spawnSync('xmllint', ['--noout', '-'], { input: svg, encoding: 'utf8' });
    if (lint.error) throw lint.error;
    expect(lint.stderr).toBe('');
    const drawio = printDrawio(layout, diagram, { style, theme: 'light' });
    expect(spawnSync('xmllint', ['--noout', '-'], { input: drawio, encoding: 'utf8' }).stderr).toBe('');
    const dot =
      style === 'docs' ? printDiagramDot(diagram) : printPlacedDot(layout, diagram, { style, theme: 'light' });
    expect(native(dot).warnings).toBe('');
    const markup = svg.replace(/>[^<]*</g, '><');
    expect(markup).not.toMatch(/<(script|style|foreignObject|image|use|a)\b|href|\son\w+=|style=/);
  }
});
