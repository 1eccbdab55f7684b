import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { succeed, type Result } from '#core/result.ts';
import { printImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { MAX_LINK_LENGTH, packLink } from '#formats/link/designLink.ts';
import { parseGraphs } from '#import/importGraphs.ts';
import { readInput } from '#import/readInput.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { readDot } from '#platform/layout/readDot.ts';
import { layoutOf } from '#tests/diagrams/drawingOf.ts';
import { designOf } from '#tests/support/designOf.ts';
import { isFull } from '#tests/support/full.ts';
import { importChoices } from '../../commands/openText.ts';
import { dotOf } from '../export/dotOf.ts';
import { readLink } from '../links/readLink.ts';
import { generate } from '#tests/support/generate.ts';

type Opened = Result<Design, readonly LoadProblem[]>;

/** The entry points for untrusted input. The e2e tests show that files, drops and pastes go through them. */
const ENTRY_POINTS: Readonly<Record<string, (content: string) => Promise<Opened>>> = {
  'file or drop': async (content) => {
    const text = await decodeBlob(new Blob([content]));
    return text.ok ? byText(text.value.text) : { ok: false, error: [{ place: '', message: text.error }] };
  },
  paste: byText,
  link: (content) => Promise.resolve(readLink(packLink(content))),
};

async function byText(text: string): Promise<Opened> {
  const input = readInput(text, engine.load);
  if (!input.ok) return input;
  if (input.value.format !== 'dot') return succeed(input.value.design);
  const choices = importChoices(await parseGraphs(input.value.graphs, readDot));
  return choices.ok ? succeed(engine.openDraft(choices.value[0].draft)) : choices;
}

const LOOK = { style: 'docs', theme: 'light' } as const;

/** The diagram exports of a design: the SVG with the embedded design, and the DOT text. */
async function exportsOf(design: Design): Promise<{ readonly svg: string; readonly dot: string }> {
  const analysis = engine.analyze(design);
  const diagram = engine.draw(analysis);
  const image = printImage(await layoutOf(diagram, LOOK.style), diagram, LOOK);
  return { svg: image.withDesign(printDesign(design)), dot: (await dotOf(analysis, LOOK)).value };
}

/** A graph that the import recognizes, with extra attributes wherever Graphviz accepts them. */
function diagramWith({ graph = '', node = '', edge = '', cluster = '', label = '"Data Disk"' } = {}): string {
  return `digraph figure { graph [rankdir=LR ${graph}]; node [${node}]; edge [${edge}];
    subgraph cluster_m { label="Master"; graph [${cluster}]; md [label=${label}, color=green ${node && `, ${node}`}] }
    subgraph cluster_s { label="Slave"; sd [label="Data Disk", color=red] }
    md -> sd [label="One-Way Replication" ${edge && `, ${edge}`}] }`;
}

/** Sets one attribute on the graph, nodes, edges and clusters, directly and as defaults. */
function everywhere(attribute: string): string {
  return diagramWith({ graph: `, ${attribute}`, node: attribute, edge: attribute, cluster: attribute });
}

const ADDRESSES = ['URL', 'href', 'edgeURL', 'headURL', 'tailURL', 'labelURL'];

/** None of these attributes may appear in any output. The import uses a graph only as evidence of a deployment. */
const DROPPED: readonly (readonly [string, string])[] = [
  ...(
    [
      ['S-01 script as address', 'javascript:marker'],
      ['S-02 blank and mixed case', ' JaVaScRiPt:marker'],
      ['S-03 tab', 'java\tscript:marker'],
      ['S-03 tab as a reference', 'java&#9;script:marker'],
      ['S-03 letter as a reference', '&#106;avascript:marker'],
      ['S-04 comment and line end', 'javascript://%0amarker'],
      ['S-05 vbscript', 'vbscript:marker'],
      ['S-05 page as data', 'data:text/html,marker'],
      ['S-05 picture as data', 'data:image/svg+xml,marker'],
      ['S-05 blob', 'blob:marker'],
      ['S-05 file', 'file:///marker'],
      ['S-06 address without scheme', '//marker.example'],
    ] as const
  ).map(([what, address]) => [what, everywhere(ADDRESSES.map((name) => `${name}="${address}"`).join(', '))] as const),
  [
    'S-07 table with addresses',
    diagramWith({
      label: '<<TABLE HREF="javascript:marker"><TR><TD HREF="javascript:marker">Data Disk</TD></TR></TABLE>>',
    }),
  ],
  ['S-08 font that breaks out of its attribute', everywhere(String.raw`fontname="x\" onmouseover=\"marker"`)],
  [
    'S-09 font that breaks out of its element',
    everywhere(String.raw`fontname="x\"/><animate onbegin=\"marker\"/><text y=\""`),
  ],
  ['S-10 font of a label', diagramWith({ label: '<<FONT FACE="x&quot; onmouseover=&quot;marker">Data Disk</FONT>>' })],
  ['S-11 font of edge labels', everywhere(String.raw`labelfontname="x\" onmouseover=\"marker"`)],
  ['S-12 style sheet that breaks out', everywhere(String.raw`stylesheet="x\"?><g id=\"marker\"/><?x \""`)],
  ['S-12 style sheet elsewhere', everywhere('stylesheet="//marker.example/x.css"')],
  [
    'S-13 tooltip, id, class and comment',
    everywhere(String.raw`tooltip="\"><g marker>", id="marker", class="marker", comment="--> ]]> marker"`),
  ],
  [
    'S-15 pictures',
    everywhere('image="//marker.example/x.png", shapefile="//marker.example/x.png", _background="marker"'),
  ],
];

describe.each(Object.entries(ENTRY_POINTS).filter(([entryPoint]) => entryPoint !== 'link'))(
  'a graph by %s',
  (_entryPoint, open) => {
    test.each(DROPPED)('%s: dropped', async (_what, figure) => {
      const opened = await open(figure);
      if (!opened.ok) throw new Error(opened.error[0]?.message);
      const { svg, dot } = await exportsOf(opened.value);
      expect(`${printDesign(opened.value)}${svg}${dot}`).not.toMatch(/marker|javascript/i);
    });
  },
);

test.each(DROPPED)('a link holds no figures: %s', async (_what, figure) => {
  expect(await ENTRY_POINTS['link']?.(figure)).toMatchObject({
    ok: false,
    error: [{ message: expect.stringMatching(/DOT graph, not a design/) }],
  });
});

const MARKUP = [
  '"><script>marker</script>',
  '-->',
  ']]>',
  '<img src=x onerror=marker>',
  '</metadata>',
  "' onload='marker",
];

/** The SVG elements that an exported image may contain. */
const ELEMENTS = new Set([
  'svg',
  'title',
  'desc',
  'metadata',
  'rect',
  'g',
  'text',
  'path',
  'polygon',
  'line',
  'circle',
  'ellipse',
  'polyline',
]);

describe.each(Object.entries(ENTRY_POINTS))('a design by %s', (_entryPoint, open) => {
  test.each(MARKUP)('S-13, S-14, S-15 names with %s: text in the picture, and nothing else', async (text) => {
    const opened = await open(designNamed(text));
    if (!opened.ok) throw new Error(opened.error[0]?.message);
    const { svg } = await exportsOf(opened.value);
    const tags = [...svg.matchAll(/<([a-zA-Z!][\w:-]*)([^>]*)>/g)];
    expect(tags.map(([, name = '']) => name).filter((name) => !ELEMENTS.has(name))).toEqual([]);
    expect(
      tags.filter(([, , attributes = '']) => /\b(on\w+|style|href)\s*=/.test(attributes.replace(/"[^"]*"/g, '""'))),
    ).toEqual([]);
    expect(opened.value.title).toBe(text);
  });

  test.each([
    ['S-19 __proto__ as an element', '{"format":"cluster-design","elements":{"__proto__":{"polluted":1}}}'],
    ['S-19 constructor as an element', designWith({ elements: { constructor: { polluted: 1 } } })],
    ['S-19 toString as a type', designWith({ elements: { x: { id: 'x', type: 'toString', name: 'x', order: 0 } } })],
    ['S-19 __proto__ as a version', designWith({}).replace('"versions":{', '"versions":{"__proto__":1,')],
    ['S-19 __proto__ at the top', designWith({}).replace('{', '{"__proto__":{"polluted":1},')],
    [
      'S-19 hasOwnProperty in an element',
      designWith({ elements: { x: { id: 'x', type: 'server', name: 'x', order: 0, hasOwnProperty: 1 } } }),
    ],
    ['S-20 only a byte order mark', '\uFEFF'],
    ['S-20 nothing', ''],
    ['S-22 JSON nested 100,000 deep', '['.repeat(100_000)],
    ['S-22 objects nested 100,000 deep', '{"a":'.repeat(100_000)],
    [
      'S-22 elements nested deep',
      designWith({}).replace('"elements":{}', `"elements":{"x":${'{"a":'.repeat(50_000)}1${'}'.repeat(50_000)}}`),
    ],
    ['S-34 a page', '<html><script>marker</script></html>'],
    ['S-34 a foreign picture', '<svg xmlns="http://www.w3.org/2000/svg" onload="marker"/>'],
    ['S-34 a picture with markup for a design', '<svg><metadata>&lt;img src=x onerror=marker&gt;</metadata></svg>'],
    ['S-34 noise', '\u0000\u0001\u0002'.repeat(10_000)],
  ])('%s: refused with a sentence', async (_what, text) => {
    const opened = await open(text);
    expect(opened.ok ? 'opened' : opened.error[0]?.message).toMatch(/^.{10,400}[.]$/s);
    expect(Object.keys(Object.prototype)).toEqual([]);
  });

  test.each([
    ['a byte order mark', `\uFEFF${designNamed('x')}`],
    ['line ends of Windows', designNamed('x').replaceAll('\n', '\r\n')],
  ])('S-20 %s: ignored', async (_what, text) => {
    expect(await open(text)).toMatchObject({ ok: true, value: { title: 'x' } });
  });

  test.each(['"', 'ends in \\', '\\N \\G \\l', '&amp;', '&#10;', '%3', 'node', 'a:b:n'])(
    'S-18 names like %s: shown as written',
    async (text) => {
      const opened = await open(designNamed(text));
      if (!opened.ok) throw new Error(opened.error[0]?.message);
      const { svg } = await exportsOf(opened.value);
      expect(svg.replaceAll('&quot;', '"').replaceAll('&amp;', '&')).toContain(`>${text}</text>`);
    },
  );

  test.each(['../../x', 'a\nreboot', 'a; reboot', '$(reboot)'])(
    'S-27, S-29 the host name %j: no bundle',
    async (hostName) => {
      const opened = await open(printDesign(patchElement(designOf('drbd-single-primary'), 'server-bob', { hostName })));
      if (!opened.ok) throw new Error(opened.error[0]?.message);
      expect(generator.bundle(engine.analyze(opened.value), { images: {} }).ok).toBe(false);
    },
  );

  test('S-20 control characters and unpaired surrogates are kept out of images and DOT', async () => {
    const opened = await open(designNamed('a\u0000b\u0001\ud800c\uffff'));
    if (!opened.ok) throw new Error(opened.error[0]?.message);
    const { svg, dot } = await exportsOf(opened.value);
    expect(svg + dot).not.toMatch(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|\p{Surrogate}/u);
  });
});

/** Graphs that break the layout. They are parsed or refused, but never laid out as given. */
const HARMFUL = [
  [
    'S-21 rank sets across nested frames',
    'digraph{subgraph cluster_p{subgraph cluster_a{a1->a2}subgraph cluster_b{b1->b2}{rank=same;a1;b1}{rank=same;a2;b2}}}',
  ],
  ['S-22 braces nested 400 deep', `digraph{${'subgraph{'.repeat(400)}${'}'.repeat(401)}`],
  ['S-22 braces nested 5,000 deep', `digraph{${'subgraph{'.repeat(5_000)}${'}'.repeat(5_001)}`],
  ['S-22 polygon of 99,999,999 sides', everywhere('shape=polygon, sides=99999999')],
  ['S-22 100,000 outlines', everywhere('peripheries=100000')],
  ['S-22 label of 2 MB', diagramWith({ label: `"${'x'.repeat(2_000_000)}"` })],
  ['S-22 random edges', isFull ? randomGraph(300, 600) : randomGraph(40, 80)],
] as const;

describe.each(HARMFUL)('a graph that attacks the layout: %s', (_what, figure) => {
  async function expectNextIsRight() {
    const next = await byText(diagramWith());
    expect(next.ok && Object.values(next.value.elements).filter(({ name }) => name === 'Data Disk')).toHaveLength(2);
  }

  test('is read or refused by each entry point, and the next is right (S-23)', async () => {
    // The layout is slow, so a design that two entry points agree on is exported once.
    const exported = new Set<string>();
    for (const [entryPoint, open] of Object.entries(ENTRY_POINTS)) {
      const opened = await open(figure);
      if (!opened.ok) expect(opened.error[0]?.message, entryPoint).toMatch(/./);
      else if (!exported.has(withoutIds(opened.value))) {
        exported.add(withoutIds(opened.value));
        expect((await exportsOf(opened.value)).dot, entryPoint).not.toMatch(/\b(sides|peripheries)=/);
      }
      await expectNextIsRight();
    }
  });
});

/** A design as text, with positions in place of its element ids. */
function withoutIds(design: Design): string {
  const positions = new Map(Object.keys(design.elements).map((id, at) => [id, at]));
  return JSON.stringify(Object.values(design.elements), (_key, value) => positions.get(value) ?? value);
}

test.each([
  ['S-20 UTF-16 with half a character', [0xff, 0xfe, 0x7b, 0x00, 0x00, 0xd8], /UTF-16/],
  ['S-20 bytes that are no UTF-8', [0x7b, 0xc3, 0x28, 0x7d], /UTF-8/],
  ['S-26 a zip, whatever is in it', [0x50, 0x4b, 0x03, 0x04, 0x00], /ZIP archive/],
  ['S-34 a foreign PNG', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0], /has no embedded design/],
  ['S-34 a program', [0x7f, 0x45, 0x4c, 0x46, 0x80, 0xff], /UTF-8/],
])('%s: refused as a file', async (_what, bytes, message) => {
  const text = await decodeBlob(new Blob([Uint8Array.from(bytes)]));
  expect(text).toMatchObject({ ok: false, error: expect.stringMatching(message) });
});

test('S-34 a huge file: refused unread', async () => {
  const unread: Blob = Object.defineProperty(new Blob(['x']), 'size', { value: 65_000_000 });
  expect(await decodeBlob(unread)).toMatchObject({ ok: false, error: expect.stringMatching(/The limit is 64 MB/) });
});

test('S-24 a short link that holds thousands of elements: refused, and the same number as a file is not', async () => {
  const servers = Array.from({ length: 4_001 }, (_, at) => ({
    id: `server-${at}`,
    type: 'server',
    name: `s${at}`,
    hostName: `s${at}`,
    order: at,
  }));
  const elements = Object.fromEntries(servers.map((server) => [server.id, server]));
  const fragment = packLink(designWith({ elements }));
  expect(fragment.length).toBeLessThan(MAX_LINK_LENGTH);
  expect(readLink(fragment)).toMatchObject({
    ok: false,
    error: [{ message: expect.stringMatching(/contains 4001 elements, but the limit for links is 4000/) }],
  });
  expect((await byText(designWith({ elements }))).ok).toBe(true);
  const fewer = Object.fromEntries(Object.entries(elements).slice(1));
  expect(readLink(packLink(designWith({ elements: fewer }))).ok).toBe(true);
});

function designWith(change: object): string {
  return JSON.stringify({ ...engine.newDesign('x'), ...change });
}

/** The NAS template with the text as title and as every element's name. */
function designNamed(text: string): string {
  const design = engine.fromTemplate('nas') ?? engine.newDesign('');
  const named = Object.entries(design.elements).map(([id, element]) => [id, { ...element, name: text }]);
  return JSON.stringify({ ...design, title: text, elements: Object.fromEntries(named) }, null, 1);
}

/** A graph with pseudorandom edges that is the same on every call. */
function randomGraph(nodes: number, edges: number): string {
  const ends = generate(fc.noBias(fc.tuple(fc.nat(nodes - 1), fc.nat(nodes - 1))), edges, 22);
  const lines = ends.map(([from, to]) => `n${from} -> n${to}`);
  return `digraph { ${lines.join('; ')} }`;
}
