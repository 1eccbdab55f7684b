import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { ANNOTATED_TEXT, loadValid } from '../support/annotatedDesign.ts';
import { threeReplicaDesign } from '../support/drbdVariants.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { exportDot, hiding, importedDot, topologyOf, type Style } from './importedDot.ts';
import { everyNth, sample } from '../support/full.ts';

const STYLES = ['docs', 'workbench'] as const;
const CASES = TEMPLATES.flatMap(([id]) => STYLES.map((style) => [id, style] as const));

/** A visible edge, a node of the docs style, a whole card, or a row with text. */
const STATEMENTS = [
  /^.* -> (?!.*invis).*\n/gm,
  /^.*\bclass=\w+\];\n/gm,
  /^.*\[label=<[^]*?>\];\n/gm,
  /^.*<td port=[^>]*>(?! <).*\n/gm,
];

test.each(sample(CASES, everyNth(5)))('no removal from %s in the %s style goes unnoticed', async (id, style) => {
  const dot = exportDot(templateNamed(id), style);
  const before = await importedDot(dot);
  const removals = STATEMENTS.flatMap((pattern) => [...dot.matchAll(pattern)]);
  expect(removals.length).toBeGreaterThan(3);
  const unnoticed: string[] = [];
  for (const { 0: text, index } of removals) {
    const after = await importedDot(dot.slice(0, index) + dot.slice(index + text.length));
    const isReported = after.problems.some((problem) => !before.problems.includes(problem));
    if (!isReported && isDeepStrictEqual(after.design.elements, before.design.elements)) unnoticed.push(text);
  }
  expect(unnoticed).toEqual([]);
});

async function edited(id: string, style: Style, from: string | RegExp, to: string) {
  const dot = exportDot(templateNamed(id), style);
  expect(dot.replace(from, to)).not.toBe(dot);
  const { design, problems } = await importedDot(dot.replace(from, to));
  return { design, problems: problems.join('\n'), ...topologyOf(design) };
}

describe('the docs style', () => {
  test('follows a renamed server', async () => {
    const { servers, drbd } = await edited('postgresql-drbd', 'docs', 'label=bob', 'label=carol');
    expect(servers).toEqual(['alice', 'carol']);
    expect(drbd).toEqual(['primary alice/Data Disk 1, secondary carol/Data Disk 1']);
  });

  test('follows a removed path', async () => {
    const { paths } = await edited('san', 'docs', /.*"SAN Mount" -> "Switch B".*/, '');
    expect(paths.filter((path) => path.startsWith('Kolab Server 1'))).toEqual([
      'Kolab Server 1 > Switch A > Controller A',
    ]);
  });

  test('reports a removed node that its edges bring back outside the server', async () => {
    const { drbd, problems } = await edited('postgresql-drbd', 'docs', /^ *"Data Disk 1" \[.*/m, '');
    expect(drbd).toEqual([]);
    expect(problems).toContain('node "Data Disk 1": Not recognized');
  });

  test('reports the type that it assumes for an added node', async () => {
    const { disks, problems } = await edited('postgresql-drbd', 'docs', 'label=bob;', 'label=bob; Scratch;');
    expect(disks).toContain('bob/Scratch 1 data');
    expect(problems).toContain('node "Scratch": The graph does not specify its type. It was read as class=disk.');
  });
});

describe('the workbench style', () => {
  test('follows a renamed host', async () => {
    const { design } = await edited('postgresql-drbd', 'workbench', '<b>bob</b>', '<b>db2.example.org</b>');
    expect(
      engine
        .analyze(design)
        .index.all(Server)
        .map(({ hostName }) => hostName),
    ).toEqual(['alice', 'db2.example.org']);
  });

  test('follows a reversed replication edge, and reports the rows that contradict it', async () => {
    const { drbd, problems } = await edited('drbd-single-primary', 'workbench', 'minlen=6, dir=forward', 'dir=back');
    expect(drbd).toEqual(['primary bob/Data Disk 1, secondary alice/Data Disk 1']);
    expect(problems).toContain('The role in the row contradicts the replication direction');
  });

  test('follows a removed replication edge', async () => {
    const { drbd, problems } = await edited('drbd-single-primary', 'workbench', /.* -> .*/, '');
    expect(drbd).toEqual([]);
    expect(problems).toContain('names DRBD kolab, but has no replication edge');
  });

  test('reports the mounts that still name a renamed filer', async () => {
    const { exports, problems } = await edited('nas', 'workbench', '>nas1 · ', '>nas2 · ');
    expect(exports).toEqual(['NAS:/export/kolab']);
    expect(problems).toContain('The row is on "nas1:/export/kolab", which is not drawn');
  });

  test('does not expand a range of clients without bounds', async () => {
    const range = '<b>web1 … web999999999</b><br/>999999999 identical clients<br/>';
    const { servers, problems } = await edited('gluster-arbiters', 'workbench', '<b>Web 1</b>', range);
    expect(servers).toHaveLength(4);
    expect(problems).toContain('node "server-web1": Not recognized');
  });
});

test.each(STYLES)('notes and their numbers do not become part of a name in the %s style', async (style) => {
  const original = hiding(loadValid(ANNOTATED_TEXT), []);
  const { design, problems } = await importedDot(exportDot(original, style));
  expect(topologyOf(design)).toEqual(topologyOf(original));
  expect(problems).toContain('the label of the graph: Notes are not imported.');
});

test.each(CASES)('the export of %s in the %s style discloses no hidden address', (id, style) => {
  const design = hiding(templateNamed(id), ['addresses', 'floating-addresses', 'fence-devices', 'networks']);
  expect(exportDot(design, style)).not.toMatch(/\d+\.\d+\.\d+\.\d+/);
});

describe('a network between the cards of a cluster', () => {
  const design = templateNamed('drbd-tie-breaker');
  const networksOf = ({ elements }: Design): string[] =>
    Object.values(elements)
      .flatMap((element) => ('cidr' in element ? [`${element.name} ${String(element.cidr)}`] : []))
      .sort();

  test.each([[[]], [['addresses']]])('is imported once from its lines, with %j hidden', async (hidden) => {
    const imported = await importedDot(exportDot(hiding(design, ['fence-devices', ...hidden]), 'workbench'));
    expect(networksOf(imported.design)).toEqual(networksOf(design));
    expect(imported.problems.filter((problem) => /not recognized|not imported|was used/i.test(problem))).toEqual([]);
  });

  test('is imported from a node, as earlier versions wrote it', async () => {
    const dot = exportDot(hiding(design, ['fence-devices']), 'workbench').replace(
      /("[^"]+") -> ("[^"]+") \[tailport="fact.*taillabel=("[^"]+").*/g,
      '$3 [shape=underline, label=$3]; $1 -> $3 [dir=none]; $2 -> $3 [dir=none];',
    );
    expect(dot).toContain('underline');
    expect(networksOf((await importedDot(dot)).design)).toEqual(networksOf(design));
  });
});

test('a replication line that passes below a card is imported', async () => {
  const design = hiding(threeReplicaDesign(), []);
  const dot = exportDot(design, 'workbench');
  expect(dot).toContain('tailport="below_disk');
  expect(topologyOf((await importedDot(dot)).design).drbd).toEqual(topologyOf(design).drbd);
});
