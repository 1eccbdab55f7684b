import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printDesign } from '../src/core/model/printDesign.ts';
import { DOCUMENT_FORMATS } from '../src/formats/printers/printDocument.ts';
import { measure, summarize } from './commands.ts';
import { designOfDependencies, designOfPairs } from './designs.ts';
import { table, type Report } from './report.ts';
import { round } from './statistics.ts';

const RUNS = 3;
const COMMANDS: readonly (readonly string[])[] = [
  ['analyze'],
  ['render', '--all-views', '-o', 'output'],
  ...DOCUMENT_FORMATS.map((format) => ['document', '-o', `output/design.${format}`]),
];

/** Times the document of 100 servers in each format, against the analysis and the figures that it needs. */
export function benchDocument(program: string): Report {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const results = Object.entries({ pairs: designOfPairs(100), dependencies: designOfDependencies(100) }).map(
      ([name, design]) => {
        writeFileSync(join(folder, 'design.json'), printDesign(design));
        // The commands take turns, so that a change in the machine's speed affects all of them.
        const runs = Array.from({ length: RUNS }, () =>
          COMMANDS.map((args) => measure([program, ...args, 'design.json'], folder, 'ignore')),
        );
        return { name, times: COMMANDS.map((_, at) => summarize(runs.flatMap((run) => run[at] ?? [])).milliseconds) };
      },
    );
    return {
      title: 'Design document',
      targets: results.map(({ name, times: [analyze = 0, render = 0, ...documents] }) => ({
        what: 'document of 100 servers in its slowest format, against analyze and render --all-views together',
        edit: name,
        value: Math.max(...documents) / (analyze + render),
        bound: 'at most',
        limit: 2,
        unit: '×',
      })),
      blocks: [
        table([
          ['design', 'analyze', 'render', ...DOCUMENT_FORMATS],
          ...results.map(({ name, times }) => [name, ...times.map((time) => round(time))]),
        ]),
      ],
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
