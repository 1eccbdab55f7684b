import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sequentialIds } from '../src/core/edits/sequentialIds.ts';
import { importConfig } from '../src/engine/importConfig.ts';
import { measure } from './commands.ts';
import { CONFIG_TEXTS } from './configTexts.ts';
import { table, type Report } from './report.ts';
import { percentile, round } from './statistics.ts';

const [SMALL, LARGE] = [120, 1_200];
const RUNS = 7;

/** Measures the import of each format at two sizes. */
export function benchConfigImport(program: string): Report {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const rows = Object.entries(CONFIG_TEXTS).map(([format, textOf]) => {
      const [small, large] = [textOf(SMALL), textOf(LARGE)];
      // The small input is imported ten times, so that both measurements include their share of garbage collection.
      const runs = Array.from({ length: RUNS }, () => ({ small: time(small, LARGE / SMALL), large: time(large, 1) }));
      const median = (size: 'small' | 'large'): number =>
        percentile(
          runs.map((run) => run[size]),
          0.5,
        );
      const memory = (text: string): number => {
        writeFileSync(join(folder, 'input'), text);
        return measure([program, 'import', 'input', '-o', 'design.json'], folder, 'ignore').bytes;
      };
      return {
        format,
        kilobytes: large.length / 1_000,
        small: median('small'),
        large: median('large'),
        memory: memory(large) / memory(small),
      };
    });
    const what = 'import of configuration at ten times the size, worst format';
    return {
      title: 'Import of configuration',
      targets: [
        {
          what: `${what}: time`,
          value: Math.max(...rows.map(({ small, large }) => large / small)),
          bound: 'at most',
          limit: 15,
          unit: '×',
        },
        {
          what: `${what}: peak memory`,
          value: Math.max(...rows.map(({ memory }) => memory)),
          bound: 'at most',
          limit: 10,
          unit: '×',
        },
      ],
      blocks: [
        'Generated files with 120 and 1,200 resources, volumes or entries. The times are medians in one process; the memory is that of the built CLI.',
        table([
          ['format', 'larger file', '120', '1,200', 'peak memory, 1,200 relative to 120'],
          ...rows.map(({ format, kilobytes, small, large, memory }) => [
            format,
            `${round(kilobytes)} kB`,
            round(small),
            round(large),
            `${round(memory)} ×`,
          ]),
        ]),
      ],
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The mean time of one import. */
function time(text: string, count: number): number {
  const started = performance.now();
  for (let run = 0; run < count; run += 1) {
    const result = importConfig([{ name: 'input', text }], { newId: sequentialIds() });
    if (!result.ok) throw new Error(JSON.stringify(result.error));
  }
  return (performance.now() - started) / count;
}
