import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { measure, summarize, type CommandCost } from './commands.ts';
import { table, type Report, type Target } from './report.ts';
import { round } from './statistics.ts';
import { sketchOfBoxes } from './designs.ts';

const RELEASE = '60c77e96';
const RUNS = 5;

/** Outside material. Without it, a generated sketch of the same size is drawn. */
const BOXES = resolve('../shared/cases/drawing/boxes-300.gv');

const render = (boxes: number): string[] => ['render', `${boxes}.json`, '--style', 'workbench', '-o', 'boxes.svg'];

const COMMANDS = [
  { what: '`check` of a template', args: ['check', 'drbd-single-primary.json'], limit: 2 },
  { what: '`analyze` of `groupware`', args: ['analyze', 'groupware.json'], limit: 2 },
  { what: '`render` of 300 boxes', args: render(300), limit: 5 },
];

/** Compares whole commands with those of a release, which is built from the git history. */
export function benchAgainstRelease(program: string): Report {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const released = buildRelease(cwd);
    const prepare = (...args: string[]): unknown => measure([released, ...args], cwd, 'ignore');
    for (const id of ['drbd-single-primary', 'groupware']) prepare('new', id, '-o', `${id}.json`);
    for (const boxes of [100, 300, 1_000]) {
      writeFileSync(join(cwd, 'boxes.gv'), sketchOfBoxes(boxes));
      prepare('import', boxes === 300 && existsSync(BOXES) ? BOXES : 'boxes.gv', '-o', `${boxes}.json`);
    }
    const results = COMMANDS.map((one) => ({
      ...one,
      ...inTurn([released, ...one.args], [program, ...one.args], cwd),
    }));
    const growth = {
      what: '`render` of 1,000 boxes, against 100',
      ...inTurn([program, ...render(100)], [program, ...render(1_000)], cwd),
    };
    const linear = { what: growth.what, bound: 'at most', limit: 10, unit: '×' } as const;
    return {
      title: `Commands against ${RELEASE}`,
      targets: [
        ...results.map(({ what, limit, base, own }): Target => ({
          what: `${what}: speed, against ${RELEASE}`,
          value: base.milliseconds / own.milliseconds,
          bound: 'at least',
          limit,
          unit: '×',
        })),
        ...results.map(({ args: [edit = ''], base, own }): Target => ({
          what: `their peak memory, against ${RELEASE}`,
          edit,
          value: own.bytes / base.bytes,
          bound: 'at most',
          limit: 1,
          unit: '×',
        })),
        { ...linear, edit: 'time', value: growth.own.milliseconds / growth.base.milliseconds },
        { ...linear, edit: 'memory', value: growth.own.bytes / growth.base.bytes },
      ],
      method: `**Commands** are timed by the clock, with their start-up; the median of ${RUNS} runs, in turn with the release at commit ${RELEASE}.`,
      blocks: [
        table([
          ['command', 'compared with', 'MB', 'measured', 'MB'],
          ...[...results, growth].map(({ what, base, own }) => [
            what,
            ...[base, own].flatMap(({ milliseconds, bytes }) => [round(milliseconds), round(bytes / 1e6)]),
          ]),
        ]),
      ],
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function inTurn(base: readonly string[], own: readonly string[], cwd: string): Record<'base' | 'own', CommandCost> {
  const runs = Array.from({ length: RUNS }, () => ({ base: measure(base, cwd), own: measure(own, cwd) }));
  return { base: summarize(runs.map((run) => run.base)), own: summarize(runs.map((run) => run.own)) };
}

function buildRelease(cwd: string): string {
  execFileSync('git', ['archive', '-o', join(cwd, 'release.tar'), RELEASE]);
  execFileSync('tar', ['xf', 'release.tar'], { cwd });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--config', 'vite.cli.config.ts'], { cwd });
  return join(cwd, 'dist/cli/quorate.js');
}
