import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { attempt, type CommandRun } from './commands.ts';
import { listOfHosts, sketchOfBoxes } from './designs.ts';
import { SHAPES, withTrailingSlashes, type Shape } from './shapes.ts';
import { round } from './statistics.ts';
import { table } from './table.ts';

const FACTOR = 10;
/** How many times the time and the memory a command may need for `FACTOR` times the size. */
const MAX_GROWTH = 12;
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
    commands: [['`import`', 'import hosts.csv -o design.json']],
    inputs: (size) => ({ files: { 'hosts.csv': listOfHosts(size) } }),
  },
  {
    name: 'sketch',
    unit: 'boxes in DOT',
    usualSize: 100,
    commands: [
      ['`import`', 'import sketch.gv -o design.json'],
      [
        '`render`, Workbench SVG',
        'render design.json --style workbench -o sketch.svg',
        'import sketch.gv -o design.json',
      ],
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
  const columns = shapes.map((shape) => cellsOf(program, shape));
  const others = OTHER_INPUTS.flatMap((subject) =>
    cellsOf(program, subject).map((cell, at) => [titleOf(subject), subject.commands[at]?.[0] ?? '', cell]),
  );
  const fixed = OF_NOTHING.map((line) => `\`${line}\` ${secondsOf(attempt([program, ...line.split(' ')], tmpdir()))}`);
  return [
    '## Commands at ten times the size',
    `Each cell has the seconds at the usual size and at ${FACTOR} times that, and then the growth of the time and of the peak memory. ` +
      `Bold cells miss the limit of ${MAX_GROWTH} ×, or lack an answer. Each is one run, which includes the start of the process and is stopped after ${TIMEOUT_SECONDS} s. ` +
      '`check --fix` removes a slash after each mount point. `plan` and the `diff` of two designs are for disks of twice the size.',
    table([
      ['command', ...shapes.map(titleOf)],
      ...[...OF_DESIGNS, ...OTHER_FORMATS].map(([label], at) => [label, ...columns.map((cells) => cells[at] ?? '')]),
    ]),
    table([['input', 'command', 'seconds and growth'], ...others]),
    `Seconds of the commands that read no design: ${fixed.join(', ')}.`,
  ];
}

function titleOf({ name, unit, usualSize }: Subject): string {
  return `\`${name}\`: ${usualSize} → ${usualSize * FACTOR} ${unit}`;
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

function cellsOf(program: string, subject: Subject): string[] {
  console.log(`  ${subject.name}`);
  const large = runAll(program, subject, subject.usualSize * FACTOR);
  return runAll(program, subject, subject.usualSize).map((usual, at) => cellOf(usual, large[at]));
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

function cellOf(usual: CommandRun | undefined, large: CommandRun | undefined): string {
  const times = `${secondsOf(usual)} → ${secondsOf(large)}`;
  if (!usual || !large) return times;
  if (!hasAnswered(usual) || !hasAnswered(large)) {
    return [usual, large].every((run) => hasAnswered(run) || isRefused(run)) ? times : `**${times}**`;
  }
  const growth = [large.milliseconds / usual.milliseconds, large.bytes / usual.bytes];
  const cell = `${times}; ${growth.map((factor) => `${round(factor)} ×`).join(', ')}`;
  return Math.max(...growth) > MAX_GROWTH ? `**${cell}**` : cell;
}

function secondsOf(run: CommandRun | undefined): string {
  if (!run) return 'no input';
  if (hasAnswered(run)) return round(run.milliseconds / 1000);
  if (isRefused(run)) return 'refused by a limit';
  return run.milliseconds >= TIMEOUT_SECONDS * 1000 ? `over ${TIMEOUT_SECONDS}` : 'failed';
}

/** Exit code 1 is an answer too: a difference, or a goal that cannot be met. Node also exits with it after an uncaught error. */
function hasAnswered(run: CommandRun): boolean {
  return run.status === 0 || (run.status === 1 && !isRefused(run) && !/^\s+at /m.test(run.messages));
}

function isRefused({ status, messages }: CommandRun): boolean {
  return status !== 0 && status !== null && /\blimit(ed)?\b/i.test(messages);
}
