import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printDesign } from '../src/core/model/printDesign.ts';
import type { Improvement } from '../src/core/resilience/improvement.ts';
import { measure, summarize, type CommandCost } from './commands.ts';
import { designOfPairs } from './designs.ts';
import { table, type Report } from './report.ts';
import { round } from './statistics.ts';

const RUNS = 3;

/** Times `quorate analyze` at order 2. The time of `simulate` on the same file stands for start-up and loading. */
export function benchResilience(program: string): Report {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    spawnSync(process.execPath, [program, 'new', 'groupware', '-o', 'groupware.json'], { cwd: folder });
    for (const servers of [10, 100])
      writeFileSync(join(folder, `${servers}.json`), printDesign(designOfPairs(servers)));
    const cost = (name: string): CommandCost & { readonly own: number } => {
      const runs = Array.from({ length: RUNS }, () => ({
        whole: measure([program, 'analyze', `${name}.json`], folder),
        start: measure([program, 'simulate', `${name}.json`], folder),
      }));
      const whole = summarize(runs.map((run) => run.whole));
      return { ...whole, own: whole.milliseconds - summarize(runs.map((run) => run.start)).milliseconds };
    };
    const [groupware, small, large] = [cost('groupware'), cost('10'), cost('100')];
    const halved = halfDowntimeOf(program, folder);
    const improvement = summarize(
      Array.from({ length: RUNS }, () =>
        measure([program, 'improve', 'groupware.json', '--max-downtime', halved], folder),
      ),
    );
    const rows = Object.entries({
      '`groupware`': groupware,
      '10 servers in pairs': small,
      '100 servers in pairs': large,
    });
    return {
      title: 'Resilience analysis',
      targets: [],
      blocks: [
        'The built CLI at order 2; medians. The start-up is taken to be the time of `simulate` on the same file.',
        `\`improve\` of \`groupware\` to half its downtime: ${round(improvement.milliseconds)}.`,
        table([
          ['design', 'whole command', 'without start-up', 'peak memory'],
          ...rows.map(([name, { milliseconds, own, bytes }]) => [
            name,
            round(milliseconds),
            round(own),
            `${round(bytes / 1e6)} MB`,
          ]),
        ]),
      ],
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** In minutes per year. A goal that is already met gives the current figure. */
function halfDowntimeOf(program: string, folder: string): string {
  const args = [program, 'improve', 'groupware.json', '--max-downtime', '1e9', '--format', 'json'];
  const { before } = JSON.parse(
    spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stdout,
  ) as Improvement;
  return String((before.downtimeMinutes ?? 0) / 2);
}
