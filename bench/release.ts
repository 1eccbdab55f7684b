import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease, RELEASE } from './buildRelease.ts';
import { measure, summarize, type CommandCost } from './commands.ts';
import { SHAPES, withTrailingSlashes } from './shapes.ts';
import { round } from './statistics.ts';
import { table } from './table.ts';

/** The runs of the current build. The release takes so long that one run of it is exact enough. */
const RUNS = 3;

interface Target {
  readonly command: string;
  readonly shape: string;
  readonly size: number;
  readonly hasSlashes?: true;
  /** How many times as fast as the release the command must be. */
  readonly speed: number;
}

const TARGETS: readonly Target[] = [
  { command: 'analyze', shape: 'san', size: 40, speed: 10 },
  { command: 'analyze', shape: 'drbd', size: 20, speed: 10 },
  { command: 'check --fix', shape: 'gluster', size: 60, hasSlashes: true, speed: 8 },
  { command: 'bundle', shape: 'drbd', size: 200, speed: 4 },
];

/** Compares whole commands with those of the release. */
export function benchAgainstRelease(program: string): string[] {
  const released = join(buildRelease(), 'cli/quorate.js');
  const rows = TARGETS.flatMap(({ command, shape, size, hasSlashes, speed }) => {
    const text = SHAPES.find(({ name }) => name === shape)?.text(size);
    if (text === undefined) return [];
    const run = (file: string): CommandCost => {
      using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-bench-'));
      writeFileSync(join(folder.path, 'design.json'), hasSlashes ? withTrailingSlashes(text) : text);
      return measure([file, ...command.split(' '), 'design.json', '-o', 'output'], folder.path);
    };
    const [base, own] = [run(released), summarize(Array.from({ length: RUNS }, () => run(program)))];
    const reached = base.milliseconds / own.milliseconds;
    return [
      [
        `\`${command}\` of \`${shape} ${size}\`${hasSlashes ? ', with a slash after each mount point' : ''}`,
        ...[base, own].map(({ milliseconds }) => round(milliseconds / 1000)),
        `${round(reached)} ×`,
        `${speed} ×, ${reached >= speed ? 'met' : '**missed**'}`,
        `${round(own.bytes / base.bytes)} ×`,
      ],
    ];
  });
  return [
    `## Commands against ${RELEASE.version}`,
    table([['command', `${RELEASE.version}, s`, 'now, s', 'speed', 'target', 'peak memory'], ...rows]),
    `Times include the start of the process. The release runs once, and the current build ${RUNS} times, of which the median counts.`,
  ];
}
