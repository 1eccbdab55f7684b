import { describe, expect, test } from 'vitest';
import { importDot, QuorateError, render } from '../../src/api/index.ts';
import { engine } from '../../src/engine/engine.ts';
import { Arrow, Box, Frame } from '../../src/kinds/common/index.ts';
import { drawingOf } from './drawingOf.ts';
import { importedDot } from './importedDot.ts';
import { defects, readPicture } from './svgGeometry.ts';

async function imported(dot: string) {
  const { design, problems } = await importedDot(dot);
  const { index } = engine.analyze(design);
  const nameOf = (id: string | undefined) => index.get(id)?.name;
  return {
    design,
    problems,
    types: new Set(index.elements.map(({ type }) => type)),
    boxes: index.all(Box),
    arrows: index.all(Arrow),
    ends: index.all(Arrow).map(({ fromId, toId, direction }) => `${nameOf(fromId)} ${direction} ${nameOf(toId)}`),
    frames: Object.fromEntries(
      index
        .all(Frame)
        .map(({ id, name }) => [name, index.elements.filter(({ frameId }) => frameId === id).map((one) => one.name)]),
    ),
  };
}

describe('a node', () => {
  test.each([
    ['several lines', 'a [label="One\\lTwo\\n\\nThree"]', 'One', 'Two\nThree'],
    ['a name with a line break', '"One\\nTwo"', 'One', 'Two'],
    ['a record', 'a [shape=record, label="<p> One|{Two \\| 2|\\N}"]', 'One', 'Two | 2\na'],
    [
      'a table',
      'a [label=<<table><tr><td><b>One</b> &lt;1&gt;</td><td>Tw&ouml;<br/>3</td></tr></table>>]',
      'One <1> | Twö',
      '3',
    ],
    [
      'rows of a table',
      'a [label=<<TABLE> <TR><TD COLSPAN="3">alice</TD></TR> <HR/> <TR><TD>CPU</TD><VR/><TD> </TD><TD><I>8</I></TD></TR> </TABLE>>]',
      'alice',
      'CPU | 8',
    ],
    [
      'cells of several lines',
      'a [label=<<table><tr><td>bob</td></tr><tr><td>eno1<br/>eno2</td><td>up<br/>down</td></tr></table>>]',
      'bob',
      'eno1 | up\neno2 | down',
    ],
    [
      'a nested table',
      'a [label=<<table><tr><td>bob</td><td><table><tr><td>sda</td><td>OS</td></tr><tr><td>sdb</td><td>r0</td></tr></table></td></tr></table>>]',
      'bob',
      'sda | OS\nsdb | r0',
    ],
    ['rows of a record', 'a [shape=record, label="{bob|{sda|OS}|{sdb|r0}}"]', 'bob', 'sda | OS\nsdb | r0'],
    ['rows of a turned record', 'rankdir=LR; a [shape=Mrecord, label="bob|{sda|OS}|sdb"]', 'bob', 'sda | OS\nsdb'],
    ['a label that replaces an HTML default', 'node [label=<x>]; a [label=One, xlabel=Two]', 'One', 'Two'],
    ['a point', 'a [shape=point]', '', undefined],
  ])('with %s keeps its text', async (_what, statement, name, description) => {
    const [box] = (await imported(`digraph { ${statement} }`)).boxes;
    expect([box?.name, box?.description]).toEqual([name, description]);
  });

  test.each([
    ['color=steelblue', '#4682b4'],
    ['color="0.5 1 1"', '#00ffff'],
    ['colorscheme=blues9, color=3', '#c6dbef'],
    ['color="#FF000080"', '#ff0000'],
    ['style=filled, fillcolor="red;0.3:blue", color=green', '#ff0000'],
    ['fillcolor=red', undefined],
    ['color=transparent', undefined],
    ['color=nosuchcolor', undefined],
  ])('with %s has the color %s', async (attributes, color) => {
    expect((await imported(`digraph { a [${attributes}] }`)).boxes[0]?.color).toBe(color);
  });

  test('gets an icon only if its name or shape clearly calls for one', async () => {
    const { boxes } = await imported(
      'digraph { Users; "Edge firewall #2"; "User database"; Spool [shape=cylinder]; "Firewall rules"; dealer_router; "ou=Special Users" }',
    );
    expect(boxes.map(({ icon }) => icon)).toEqual(['users', 'firewall', 'database', 'storage', 'none', 'none', 'none']);
  });
});

test('edges keep their direction, style and labels, and parallel ones stay apart', async () => {
  const { ends, arrows } = await imported(`digraph {
    a -> b; a -> b [style=dashed, color=red, taillabel=1, label="\\T to \\H"]; a -> c [dir=back]; b -> b [dir=both, penwidth=3]; b -> c [arrowhead=none] }`);
  expect(ends).toEqual(['a forward b', 'a forward b', 'c forward a', 'b both b', 'b none c']);
  expect(arrows[1]).toMatchObject({ name: '1\na to b', line: 'dashed', color: '#ff0000' });
  expect(arrows[3]?.line).toBe('bold');
  expect((await imported('graph { a -- b; b -- c [dir=forward] }')).ends).toEqual(['a none b', 'b forward c']);
});

test('clusters nest, and edges end at them where Graphviz would', async () => {
  const { frames, ends, design } = await imported(`digraph { compound=true; rankdir=LR; { rank=same; a; b }
    subgraph cluster_o { label=Outer; a; subgraph cluster_h { style=invis; subgraph i { cluster=true; style=solid; label=Inner; b } } }
    c -> b [lhead=cluster_o]; a -> b [ltail=cluster_o]; label=Title }`);
  expect(frames).toEqual({ Outer: ['a', 'Inner'], Inner: ['b'] });
  expect(ends.toSorted()).toEqual(['a forward b', 'c forward Outer']);
  expect(design).toMatchObject({ title: 'Title', view: { direction: 'LR' } });
});

test('what is not kept is listed once, and invisible parts are left out', async () => {
  const { problems, boxes, arrows } = await imported(`digraph { nodesep=1; node [shape=star, URL="marker"];
    a [color=nosuchcolor]; b [label="${'x'.repeat(301)}"]; c [style=invis]; a -> b [style=invis]; a -> c; b -> c [weight=2] }`);
  expect([boxes.length, arrows.length]).toEqual([2, 0]);
  expect(problems).toEqual([
    'node "b": The text was cut to 300 characters.',
    'edge "a" -> "c" and 1 more: Not imported: the edge ends at an invisible node.',
    'the whole graph: Attributes that were not kept: nodesep.',
    'node "a" and 1 more: Attributes that were not kept: URL, color (unknown color), shape.',
    'edge "b" -> "c": Attributes that were not kept: weight.',
  ]);
});

test.each([
  [
    'replicating databases',
    'subgraph cluster_a { "LDAP 1" } subgraph cluster_b { "LDAP 2" } "LDAP 1" -> "LDAP 2" [label=replication]',
  ],
  [
    'words that contain "lv" and "drive"',
    'subgraph cluster_a { solver } subgraph cluster_b { driver } solver -> driver',
  ],
  [
    'peers in nested frames',
    'subgraph cluster_x { subgraph cluster_a { a } subgraph cluster_b { b } } a -> b [dir=both]',
  ],
])('%s do not become storage', async (_what, body) => {
  expect((await imported(`digraph { ${body} }`)).types).toEqual(new Set(['box', 'frame', 'arrow']));
});

test('the rest of a partly recognized graph becomes boxes, frames and arrows', async () => {
  const { types, frames, ends, problems } = await imported(`digraph {
    subgraph cluster_a { label=alice; a [label="Data Disk"]; Monitor }
    subgraph cluster_b { label=bob; b [label="Data Disk"] }
    subgraph cluster_c { label=Office; Printer }
    a -> b; Printer -> Monitor; b -> Tape }`);
  expect(types).toContain('drbd-resource');
  expect(frames).toEqual({ Office: ['Printer'] });
  expect(ends.toSorted()).toEqual(['Data Disk forward Tape', 'Printer forward Monitor']);
  expect(problems).toContainEqual(expect.stringMatching(/^node "Monitor": .*placed beside it/));
});

test('a graph whose design would be too large is refused', async () => {
  const nodes = Array.from({ length: 9_000 }, (_, at) => `n${at} -> n${at + 1} -> n${at};`).join(' ');
  const dot = `digraph { node [label="a\\n${'b'.repeat(999)}"]; edge [label="${'c'.repeat(300)}"]; ${nodes} }`;
  await expect(importedDot(dot)).rejects.toThrow('more than 16,000,000 characters');
}, 60_000);

test('a picture whose lines stand for too many connections is refused', async () => {
  const servers = Array.from(
    { length: 300 },
    (_, at) => `subgraph cluster_s${at} { class=server; d${at} [class=disk] }`,
  );
  const lines = Array.from({ length: 300 }, (_, at) => `d0 -> w${at} [dir=none, ltail=cluster_all];`);
  const dot = `digraph { class=modern; subgraph cluster_all { class=cluster; ${servers.join(' ')} } ${lines.join(' ')} }`;
  await expect(importedDot(dot)).rejects.toThrow('too many elements or connections');
});

test('the API imports a graph, and refuses other text', async () => {
  const { design, remarks } = await importDot('digraph { a -> b [weight=2] }');
  expect(
    Object.values(design.elements)
      .map(({ type }) => type)
      .sort(),
  ).toEqual(['arrow', 'box', 'box']);
  expect(remarks).toHaveLength(1);
  await expect(importDot('digraph { a -> }')).rejects.toThrow(QuorateError);
  await expect(importDot(JSON.stringify(design))).rejects.toThrow('no DOT graph');
});

test.each([
  ['a record', 'shape=record, label="<top> sw|{<p> ge-1|<q> ge-2}"'],
  [
    'a table',
    'label=<<table><tr><td port="top">sw</td><TD PORT="P"><b>ge-1</b></TD><td port="q">ge-2</td></tr></table>>',
  ],
])('an arrow names the fields of %s at which it ends', async (_what, attributes) => {
  const { arrows, problems } = await imported(
    `digraph { a [${attributes}]; a:p:e -> b [label=uplink]; b -> a:q; a:p -> a:q; a:top -> b }`,
  );
  expect(arrows.map(({ name }) => name).sort()).toEqual(['', 'sw: ge-1\nsw: ge-2', 'sw: ge-2', 'uplink\nsw: ge-1']);
  expect(JSON.stringify(problems)).not.toMatch(/tailport|headport/);
});

test('a port without text is listed as not kept', async () => {
  const { arrows, problems } = await imported('digraph { a:e -> b }');
  expect([arrows[0].name, JSON.stringify(problems)]).toEqual(['', expect.stringContaining('tailport')]);
});

test.each([
  ['image="icons/network/firewall.png"', 'firewall'],
  ['image="icons/aws/database/aurora.png"', 'database'],
  ['image="C:\\icons\\Edge_Router.svg"', 'router'],
  ['label=<<table><tr><td><img src="storage/ceph.png"/></td><td>x</td></tr></table>>', 'storage'],
  ['image="/Users/logo.png"', 'none'],
  ['image="/storage/icons/nginx.png"', 'none'],
])('a node with %s has the icon %s', async (attributes, icon) => {
  expect((await imported(`digraph { a [${attributes}] }`)).boxes[0].icon).toBe(icon);
});

test('long titles and labels keep all their lines, and a PNG has their symbols', async () => {
  const [title, label] = ['Zone '.repeat(30), 'step '.repeat(36)];
  const { design } = await imported(
    `digraph { subgraph cluster_a { label="${title}\\nsecond line"; a; b } c -> a [label="${label}80 → 8080 ✓"] }`,
  );
  const picture = readPicture(await render(design, { style: 'workbench' }));
  const texts = picture.texts.map(({ text }) => text);
  expect(defects(picture)).toEqual([]);
  expect(texts).toContain('second line');
  expect(texts.join(' ')).toContain(title);
  expect(texts.join(' ')).toContain(`${label}80 → 8080 ✓`);

  const warnings = [];
  const pngOf = async (sign) =>
    render((await imported(`digraph { "a ${sign} b" }`)).design, {
      format: 'png',
      embed: false,
      onWarning: (text) => warnings.push(text),
    });
  // Missing glyphs would be the same empty box.
  expect(await pngOf('→')).not.toEqual(await pngOf('←'));
  expect(warnings).toEqual([]);
});

test('placed DOT opens as boxes, not as a node for each shape and text', async () => {
  const { design } = await imported('digraph { a -> b }');
  expect((await imported(await render(design, { placed: true }))).ends).toEqual(['a forward b']);
  await expect(render(design, { placed: true, format: 'svg' })).rejects.toThrow('only to DOT');
});

describe.each(['docs', 'workbench'] as const)('in the %s style', (style) => {
  test.each([
    ['LR', 'x', 'y'],
    ['TB', 'y', 'x'],
  ])('with rankdir=%s, the contents of each frame are lined up across the flow', async (rankdir, along, across) => {
    const { design, boxes } = await imported(`digraph {
      rankdir=${rankdir}
      subgraph cluster_office { label=Office; laptop; phone }
      subgraph cluster_hall {
        label=Hall
        subgraph cluster_mail { label=Mail; alice; bob }
        subgraph cluster_files { label=Files; charlie }
      }
      laptop -> alice; phone -> bob; phone -> charlie
    }`);
    const { items } = await drawingOf(design, [], style);
    const spansOf = (names: string[], axis: string) =>
      names.map((name) => {
        const { id } = boxes.find((box) => box.name === name);
        const { frame } = items.find((item) => item.frame && item.elementId === id);
        return { start: frame[axis], end: frame[axis] + frame[axis === 'x' ? 'width' : 'height'] };
      });
    const ranks = [
      ['laptop', 'phone'],
      ['alice', 'bob', 'charlie'],
    ];
    for (const names of ranks) {
      const spans = spansOf(names, along);
      expect(Math.max(...spans.map(({ start }) => start))).toBeLessThan(Math.min(...spans.map(({ end }) => end)));
      expect(new Set(spansOf(names, across).map(({ start }) => start)).size).toBe(names.length);
    }
    const [laptop, alice] = spansOf(['laptop', 'alice'], along);
    expect(alice.start).toBeGreaterThan(laptop.end);
  });
});
