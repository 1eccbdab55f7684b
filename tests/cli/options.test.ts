import { expect } from 'vitest';
import { spell } from '#cli/options.ts';
import { loadCommands } from '#cli/run.ts';
import { FORMAT_SAMPLES } from '../import/formatSamples.ts';
import { template, test } from './quorate.ts';

const DESIGN = template('drbd-single-primary');
const FILES = {
  'd.json': DESIGN,
  'views.json': JSON.stringify({ ...JSON.parse(DESIGN), views: [{ name: 'Other' }] }),
  'custom.json': JSON.stringify({ ...JSON.parse(DESIGN), look: { base: 'modern', font: 'Arial' } }),
  'look.json': '{ "base": "modern", "font": "Arial" }',
  'r0.res': FORMAT_SAMPLES.drbd,
  'g.dot': 'digraph { a -> b }',
  'hosts.csv': 'Hostname,IP address\nalice,10.0.0.1\nbob,10.0.0.2\n',
};

const IMAGE_OPTIONS = ['--background theme', '--title', '--legend', '--no-badges', '--embed'];
const SHEET_OPTIONS = ['--column a=b', '--skip-rows 2', '--keep-rows 2'];

/** A command line, a condition that it does not meet, and the options that it must therefore refuse. */
const REFUSED: readonly (readonly [line: string, condition: string, options: readonly string[]])[] = [
  ['render d.json', 'with --all-views', ['--page md', '--check']],
  ['render d.json --all-views -o out', 'without --all-views', ['--view power', '--only a', '--fail a', '--isolate a']],
  ['render d.json --style workbench', 'without --style workbench', ['--graphviz']],
  ['render d.json -o x.svg', 'to DOT', ['--placed']],
  ['render d.json -o x.svg', 'to PNG', ['--scale 2', '--font f.ttf']],
  ['render d.json', 'to SVG and PNG', IMAGE_OPTIONS],
  ['render d.json -o x.drawio', 'to SVG and PNG', ['--title']],
  ['render d.json --all-views --format dot --page rst -o out', 'to SVG and PNG', ['--title']],
  ['render d.json -o x.svg --only alice', 'without --only', ['--embed']],
  ['render d.json --placed', 'to SVG, PNG and the Workbench style', ['--width 80']],
  ['render d.json -o x.drawio', 'to SVG, PNG and the Workbench style', ['--width 80']],
  ['render d.json --style workbench', 'to the Graphviz style, unless it names a file', ['--look kolab']],
  ['render views.json --view Other', 'to the Graphviz style, unless it names a file', ['--look kolab']],
  ['document d.json -o x.html', 'to .docx', ['--font f.ttf']],
  ['document d.json -o x.csv', 'without .csv', ['--customer a', '--author a', '--revision 1', '--date 2030-01-31']],
  ['document d.json -o x.csv', 'without .csv', ['--paper a4', '--look kolab', '--sections summary', '--appendix']],
  ['document d.json -o x.csv', 'without .csv', ['--repaired', '--since d.json']],
  ['check d.json', 'with --fix', ['--dry-run', '-o x.json']],
  ['check d.json views.json --fix', 'to a single FILE', ['-o x.json']],
  ['diff d.json d.json --format summary', 'to SVG', ['--width 80']],
  ['import r0.res', 'without PATH', ['--collect-script']],
  ['import hosts.csv', 'to configuration', ['--lines']],
  ['import --collect-script', 'to configuration', ['--lines']],
  ['import g.dot', 'to configuration and host lists', ['--target-os el-9']],
  ['import --collect-script', 'to configuration and host lists', ['--target-os el-9']],
  ['import r0.res', 'to a single host list', SHEET_OPTIONS],
  ['import hosts.csv', 'to a single file with DOT graphs', ['--graph 1']],
  ['import g.dot g.dot', 'to a single file with DOT graphs', ['--graph 1']],
];

const nameOf = (words: string): string => words.split(' ')[0];

test.for([
  ...REFUSED.flatMap(([line, condition, options]) =>
    options.map((option) => [`${line} ${option}`, `${nameOf(option)} applies only ${condition}.`]),
  ),
  ['render d.json --theme dark --theme light', '--theme is given twice, with different values.'],
  ['render d.json --width=', '--width is empty.'],
  ['render d.json --width wide', '--width: expected a number, not "wide".'],
  ['serve --port 65536', '--port: expected a whole number from 0 to 65535, not "65536".'],
  ['import hosts.csv --keep-rows 2 --skip-rows 2-3', 'Row 2 is in both --keep-rows and --skip-rows.'],
  ['templates nas', 'Unexpected argument "nas".'],
  ['plan d.json', 'TARGET is missing.'],
  ['analyze', 'FILE is missing.'],
  ['bundle d.json', '-o FOLDER|FILE.zip is missing.'],
])('quorate %s is a usage error', async ([line, cause], { folder, quorate }) => {
  folder.writeAll('.', FILES);
  const { status, out, err } = await quorate(line);
  expect([status, out]).toEqual([2, '']);
  expect(err).toContain(`quorate: ${cause}\nUsage: quorate ${nameOf(line)}`);
  expect(folder.list()).toEqual(Object.keys(FILES).toSorted());
});

test('the table has every declared condition of every option', async () => {
  const declared = [...(await loadCommands())].flatMap(([command, { only = {} }]) =>
    Object.entries(only).flatMap(([condition, names]) => names.map((name) => `${command} ${spell(name)} ${condition}`)),
  );
  const tested = REFUSED.flatMap(([line, condition, options]) =>
    options.map((option) => `${nameOf(line)} ${nameOf(option)} ${condition}`),
  );
  expect(new Set(tested)).toEqual(new Set(declared));
});

test.for([
  ['render d.json --style workbench', '--width 80'],
  ['render d.json --style workbench', '--look look.json'],
  ['render custom.json --style workbench', '--look modern'],
])('quorate %s changes with %s', async ([line, option], { folder, quorate }) => {
  folder.writeAll('.', FILES);
  const [plain, changed] = [await quorate(line), await quorate(`${line} ${option}`)];
  expect([plain.status, changed.status]).toEqual([0, 0]);
  expect(changed.out).not.toBe(plain.out);
});

test('the help of each command has its options, and fits 100 columns', async ({ quorate }) => {
  for (const [name, { options }] of await loadCommands()) {
    const { out } = await quorate([name, '--help']);
    expect(out).not.toMatch(/.{101}/);
    for (const { help } of Object.values(options)) expect(out.replace(/\s+/g, ' ')).toContain(help);
  }
});
