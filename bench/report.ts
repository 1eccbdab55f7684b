import { round } from './statistics.ts';

/** A measured figure and the limit that it has to meet. */
export interface Target {
  readonly what: string;
  readonly value: number;
  readonly bound: 'at least' | 'at most';
  readonly limit: number;
  /** "×" for a ratio. */
  readonly unit: string;
}

/** The results of one part of the benchmark. */
export interface Report {
  readonly title: string;
  readonly targets: readonly Target[];
  /** Markdown blocks: the method and the figures. */
  readonly blocks: readonly string[];
}

/** The results as a Markdown page: all targets with their verdicts, then a section for each part. */
export function printReports(machine: string, reports: readonly Report[]): string {
  const targets = reports.flatMap((report) => report.targets);
  const blocks = [
    '# Performance',
    `One run of \`npm run bench\` on ${machine}. Times are in milliseconds; one frame is 16.7 ms.`,
    ...(targets.length === 0 ? [] : [table([['what', 'measured', 'target', 'verdict'], ...targets.map(targetRow)])]),
    ...reports.flatMap(({ title, blocks: own }) => [`## ${title}`, ...own]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function targetRow({ what, value, bound, limit, unit }: Target): string[] {
  const isMet = bound === 'at least' ? value >= limit : value <= limit;
  return [what, `${round(value)} ${unit}`, `${bound} ${limit} ${unit}`, isMet ? 'met' : '**missed**'];
}

/** A Markdown table. The first row is the header. */
export function table([head = [], ...rows]: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
