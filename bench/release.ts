import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { measure, summarize, type CommandCost } from './commands.ts';
import { table } from './table.ts';
import { round } from './statistics.ts';
import { sketchOfBoxes } from './designs.ts';

const RELEASE = { version: '0.3.0', commit: '60c77e96' };
const RUNS = 5;

const render = (boxes: number): string[] => ['render', `${boxes}.json`, '--style', 'workbench', '-o', 'boxes.svg'];

const COMMANDS = [
  { what: '`check` of a template', args: ['check', 'drbd-single-primary.json'] },
  { what: '`analyze` of `groupware`', args: ['analyze', 'groupware.json'] },
  { what: '`render` of 300 boxes', args: render(300) },
];

/** Compares whole commands with those of a release, which is built from the git history. */
export function benchAgainstRelease(program: string): string[] {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const released = buildRelease(cwd);
    const prepare = (...args: string[]): unknown => measure([released, ...args], cwd, 'ignore');
    for (const id of ['drbd-single-primary', 'groupware']) prepare('new', id, '-o', `${id}.json`);
    for (const boxes of [100, 300, 1_000]) {
      writeFileSync(join(cwd, 'boxes.gv'), sketchOfBoxes(boxes));
      prepare('import', 'boxes.gv', '-o', `${boxes}.json`);
    }
    const results = COMMANDS.map((one) => ({
      ...one,
      ...inTurn([released, ...one.args], [program, ...one.args], cwd),
    }));
    const growth = inTurn([program, ...render(100)], [program, ...render(1_000)], cwd);
    return [
      '## Commands',
      table([
        ['command', 'ms', 'peak memory, MB', `speed against ${RELEASE.version}`, `memory against ${RELEASE.version}`],
        ...results.map(({ what, base, own }) => [
          what,
          round(own.milliseconds),
          round(own.bytes / 1e6),
          `${round(base.milliseconds / own.milliseconds)} ×`,
          `${round(own.bytes / base.bytes)} ×`,
        ]),
      ]),
      `\`render\` of 1,000 boxes takes ${round(growth.own.milliseconds / growth.base.milliseconds)} times as long as that of 100, and ${round(growth.own.bytes / growth.base.bytes)} times the memory. ` +
        `The sketches are generated. Times include the start of the process, and are medians of ${RUNS} runs in turn with the release.`,
    ];
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function inTurn(base: readonly string[], own: readonly string[], cwd: string): Record<'base' | 'own', CommandCost> {
  const runs = Array.from({ length: RUNS }, () => ({ base: measure(base, cwd), own: measure(own, cwd) }));
  return { base: summarize(runs.map((run) => run.base)), own: summarize(runs.map((run) => run.own)) };
}

function buildRelease(cwd: string): string {
  execFileSync('git', ['archive', '-o', join(cwd, 'release.tar'), RELEASE.commit]);
  execFileSync('tar', ['xf', 'release.tar'], { cwd });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--config', 'vite.cli.config.ts'], { cwd });
  return join(cwd, 'dist/cli/quorate.js');
}
