import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { ANNOTATED_TEXT, loadValid } from '../support/annotatedDesign.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { exportDot, hiding, importedDot, topologyOf } from './importedDot.ts';
import { everyNth, sample } from '../support/full.ts';

const CASES = TEMPLATES.map(([id]) => id);

/** A visible edge, or a node. */
const STATEMENTS = [/^.* -> (?!.*invis).*\n/gm, /^(?!.* -> | *graph ).*\bclass=(?!border).*\n/gm];

test.each(sample(CASES, everyNth(5)))('no removal from %s goes unnoticed', async (id) => {
  const dot = exportDot(templateNamed(id));
  const before = await importedDot(dot);
  const visible = dot.replace(
    /subgraph layout \{[^]*?\n *\}\n/,
    (invisible) => ' '.repeat(invisible.length - 1) + '\n',
  );
  const removals = STATEMENTS.flatMap((pattern) => [...visible.matchAll(pattern)]);
  expect(removals.length).toBeGreaterThan(3);
  const unnoticed: string[] = [];
  for (const { 0: text, index } of removals) {
    const after = await importedDot(dot.slice(0, index) + dot.slice(index + text.length));
    const isReported = after.problems.some((problem) => !before.problems.includes(problem));
    if (!isReported && isDeepStrictEqual(after.design.elements, before.design.elements)) unnoticed.push(text);
  }
  expect(unnoticed).toEqual([]);
});

async function edited(id: string, from: string | RegExp, to: string) {
  const dot = exportDot(templateNamed(id));
  expect(dot.replace(from, to)).not.toBe(dot);
  const { design, problems } = await importedDot(dot.replace(from, to));
  return { design, problems: problems.join('\n'), ...topologyOf(design) };
}

test('follows a renamed server', async () => {
  const { servers, drbd } = await edited('postgresql-drbd', '<b>bob</b>', '<b>carol</b>');
  expect(servers).toEqual(['alice', 'carol']);
  expect(drbd).toEqual(['primary alice/Data Disk 1, secondary carol/Data Disk 1']);
});

test('follows a removed path', async () => {
  const { paths } = await edited('san', /.* -> "Switch B" .*ltail.*/, '');
  expect(paths).toEqual([1, 2].map((number) => `Kolab Server ${number} > Switch A > Controller A`));
});

test('reports a removed node that its edges bring back', async () => {
  const { drbd, problems } = await edited('postgresql-drbd', /^ *"Data Disk 1" \[.*/m, '');
  expect(drbd).toEqual([]);
  expect(problems).toContain('node "Data Disk 1": Not recognized as storage. It was imported as a box.');
});

test('reports the type that it assumes for an added node', async () => {
  const { disks, problems } = await edited('postgresql-drbd', /.*<b>bob<.*/, '$& Scratch;');
  expect(disks).toContain('bob/Scratch 1 data');
  expect(problems).toContain('node "Scratch": The graph does not specify its type. It was read as class=disk.');
});

test('notes and their numbers do not become part of a name', async () => {
  const original = hiding(loadValid(ANNOTATED_TEXT), []);
  const { design, problems } = await importedDot(exportDot(original));
  expect(topologyOf(design)).toEqual(topologyOf(original));
  expect(problems).toContain('the label of the graph: Notes are not imported.');
});

test.each(CASES)('the export of %s discloses no hidden address', (id) => {
  const design = hiding(templateNamed(id), ['addresses', 'floating-addresses', 'fence-devices', 'networks']);
  expect(exportDot(design)).not.toMatch(/\d+\.\d+\.\d+\.\d+/);
});

test.each(['modern', 'kolab'])('a pair without a cluster gets none from its DOT in the %s look', async (look) => {
  const original = templateNamed('postgresql-drbd');
  const plain = engine.remove({ ...original, look }, ['cluster-postgres']);
  const clustersIn = ({ elements }) => Object.values(elements).filter(({ type }) => type === 'cluster');
  expect([clustersIn(original).length, clustersIn(plain).length]).toEqual([1, 0]);
  const { design } = await importedDot(exportDot(plain));
  expect(topologyOf(design).drbd).toEqual(topologyOf(plain).drbd);
  expect(clustersIn(design)).toEqual([]);
});
