import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { groupBy } from '../src/core/model/groupBy.ts';
import { attempt, type CommandRun } from './commands.ts';
import { listOfHosts, sketchOfBoxes } from './designs.ts';
import { FACTOR, GROWTH_COLUMNS, growthCells, MAX_GROWTH, type Cost, type Growth } from './growth.ts';
import { SHAPES, withTrailingSlashes, type Shape } from './shapes.ts';
import { range, round } from './statistics.ts';
import { table } from './table.ts';

const TIMEOUT_SECONDS = 30;

/** A command line, or a command line and the one that writes its input. They run in the order of the list, in one folder. */
type Command = readonly [label: string, line: string, inputFrom?: string];

const OF_DESIGNS: readonly Command[] = [
  ['`check`', 'check design.json'],
  ['`check --fix`', 'check slashes.json --fix -o fixed.json'],
  ['`render`, DOT', 'render design.json -o design.dot'],
  ['`render`, Graphviz SVG', 'render design.json --graphviz -o graphviz.svg'],
  ['`render`, Workbench SVG', 'render design.json --style workbench --all-views -o views'],
  ['`simulate`', 'simulate design.json --fail SERVER'],
  ['`analyze`', 'analyze design.json'],
  ['`document`, HTML', 'document design.json -o design.html'],
  ['`improve`', 'improve design.json --survive server'],
  ['`bundle`', 'bundle design.json -o bundle.zip'],
  ['`import` of the bundle', 'import bundle.zip -o imported.json', 'bundle design.json -o bundle.zip'],
  ['`diff`, SVG', 'diff design.json grown.json -o changes.svg'],
  ['`plan`', 'plan design.json grown.json'],
];

/** Other formats of the same work. They run only on the first shape, which keeps the whole run at a few minutes. */
const OTHER_FORMATS: readonly Command[] = [
  ['`render`, PNG', 'render design.json --style workbench --scale 1 -o design.png'],
  ['`render`, draw.io', 'render design.json --style workbench -o design.drawio'],
  ['`document`, Word', 'document design.json -o design.docx'],
  ['`document`, CSV', 'document design.json -o design.csv'],
  ['`diff` with the bundle', 'diff design.json bundle.zip', 'bundle design.json -o bundle.zip'],
  ['`diff`, summary', 'diff design.json grown.json --format summary'],
];

/** The commands that read no design. */
const OF_NOTHING = ['templates', 'new groupware', 'rules', 'explain cluster/fencing-off'];

/** Inputs of one size, and the commands that read them. */
interface Subject extends Pick<Shape, 'name' | 'unit' | 'usualSize'> {
  readonly commands: readonly Command[];
  /** The files by their names, and a server that can fail. */
  inputs(size: number): { readonly files: Readonly<Record<string, string>>; readonly server?: string };
}

const OTHER_INPUTS: readonly Subject[] = [
  {
    name: 'hosts',
    unit: 'rows in a list of hosts',
    usualSize: 20,
    commands: [['`import` of hosts', 'import hosts.csv -o design.json']],
    inputs: (size) => ({ files: { 'hosts.csv': listOfHosts(size) } }),
  },
  {
    name: 'sketch',
    unit: 'boxes in DOT',
    usualSize: 100,
    commands: [
      ['`import` of DOT', 'import sketch.gv -o design.json'],
      ['`render` of that DOT', 'render design.json --style workbench -o sketch.svg', 'import sketch.gv -o design.json'],
    ],
    inputs: (size) => ({ files: { 'sketch.gv': sketchOfBoxes(size) } }),
  },
];

/** Times every command on each shape, at its usual size and at ten times that. */
export function benchWideCommands(program: string): string[] {
  const shapes = SHAPES.map((shape, at): Subject => ({
    ...shape,
    commands: at === 0 ? [...OF_DESIGNS, ...OTHER_FORMATS] : OF_DESIGNS,
    inputs: (size) => inputsOf(shape, size),
  }));
  const subjects = [...shapes, ...OTHER_INPUTS];
  const byCommand = groupBy(
    subjects.flatMap((subject) => growthsOf(program, subject)),
    ({ label }) => label,
  );
  const fixed = OF_NOTHING.map((line) => attempt([program, ...line.split(' ')], tmpdir()).milliseconds);
  return [
    '## Commands at ten times the size',
    `The inputs have these shapes: ${subjects.map(titleOf).join('; ')}.`,
    `Each time is one run in milliseconds, and includes the start of the process. The table has the range over all shapes, and the largest growth of the time and of the peak memory, whose limit is ${MAX_GROWTH} times. ` +
      `\`check --fix\` removes a slash after each mount point. \`plan\` and the \`diff\` of two designs are for disks of twice the size. The commands that read no design take ${range(fixed)} ms.`,
    table([['command', ...GROWTH_COLUMNS], ...[...byCommand].map(([label, own]) => [label, ...growthCells(own)])]),
  ];
}

function titleOf({ name, unit, usualSize }: Subject): string {
  return `\`${name}\`, ${usualSize} and ${usualSize * FACTOR} ${unit}`;
}

function inputsOf(shape: Shape, size: number): ReturnType<Subject['inputs']> {
  const text = shape.text(size);
  let server = '';
  const grown = JSON.stringify(JSON.parse(text), (_, value: { type?: unknown; name: string; size?: number } | null) => {
    if (value?.type === 'server') server ||= value.name;
    return value?.type === 'disk' && value.size ? { ...value, size: value.size * 2 } : value;
  });
  return { files: { 'design.json': text, 'slashes.json': withTrailingSlashes(text), 'grown.json': grown }, server };
}

function growthsOf(program: string, subject: Subject): (Growth & { readonly label: string })[] {
  console.log(`  ${subject.name}`);
  const runs = [1, FACTOR].map((factor) => runAll(program, subject, subject.usualSize * factor));
  return subject.commands.map(([label], at) => {
    const [usual, large] = [outcomeOf(runs[0]?.[at]), outcomeOf(runs[1]?.[at])];
    const times = [usual, large].map((cost) => (typeof cost === 'string' ? cost : `${round(cost.milliseconds)} ms`));
    console.log(`    ${label}: ${times.join(', ')}`);
    return { label, shape: subject.name, usual, large };
  });
}

/** The run of each command. Undefined where the command that writes its input did not succeed. */
function runAll(program: string, subject: Subject, size: number): (CommandRun | undefined)[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-bench-'));
  const { files, server = '' } = subject.inputs(size);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text);
  const runs = new Map<string, CommandRun>();
  for (const [, line, inputFrom] of subject.commands) {
    if (inputFrom !== undefined && runs.get(inputFrom)?.status !== 0) continue;
    const args = line.split(' ').map((word) => (word === 'SERVER' ? server : word));
    runs.set(line, attempt([program, ...args], folder.path, TIMEOUT_SECONDS * 1000));
  }
  return subject.commands.map(([, line]) => runs.get(line));
}

function outcomeOf(run: CommandRun | undefined): Cost | string {
  if (!run) return 'no input';
  if (hasAnswered(run)) return run;
  if (isRefused(run)) return 'refused';
  return run.milliseconds >= TIMEOUT_SECONDS * 1000 ? `**over ${TIMEOUT_SECONDS} s**` : '**failed**';
}

/** Exit code 1 is an answer too: a difference, or a goal that cannot be met. Node also exits with it after an uncaught error. */
function hasAnswered(run: CommandRun): boolean {
  return run.status === 0 || (run.status === 1 && !isRefused(run) && !/^\s+at /m.test(run.messages));
}

function isRefused({ status, messages }: CommandRun): boolean {
  return status !== 0 && status !== null && /\blimit(ed)?\b/i.test(messages);
}
