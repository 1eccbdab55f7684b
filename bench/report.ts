import { round } from './statistics.ts';

/** A measured figure and the limit that it has to meet. */
export interface Target {
  readonly what: string;
  /** The edit that was measured, if several have this target. It is met only if all of them meet it. */
  readonly edit?: string;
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
  /** A paragraph for the page of results. */
  readonly method?: string;
  /** The raw figures, as Markdown blocks. */
  readonly blocks: readonly string[];
}

/** The page of results: the targets and the method. */
export function printPage(commit: string, machine: string, reports: readonly Report[]): string {
  const blocks = [
    '# Performance',
    ...printTargets(reports.flatMap(({ targets }) => targets)),
    '## Method',
    `One run of \`npm run bench\` at commit ${commit}, on ${machine}. It writes the raw times to \`${RAW_RESULTS}\`.`,
    ...reports.flatMap(({ method }) => method ?? []),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** Git ignores this file. */
export const RAW_RESULTS = 'bench/results.md';

export function printRawResults(reports: readonly Report[]): string {
  return `${['Times are in milliseconds.', ...reports.flatMap(({ title, blocks }) => [`## ${title}`, ...blocks])].join('\n\n')}\n`;
}

function printTargets(targets: readonly Target[]): string[] {
  if (targets.length === 0) return [];
  const groups = [...new Set(targets.map(({ what }) => what))].map((what) =>
    targets.filter((one) => one.what === what),
  );
  return [
    `${groups.filter((group) => group.every(isMet)).length} of ${groups.length} targets are met. A row is met only if each of its figures is.`,
    table([['what', 'target', 'measured', 'result'], ...groups.map(targetRow)]),
  ];
}

function isMet({ value, bound, limit }: Target): boolean {
  return bound === 'at least' ? value >= limit : value <= limit;
}

/** One row for the edits that have the same target. */
function targetRow(targets: readonly Target[]): string[] {
  const figures = targets.map(({ edit, value, limit, unit }) => {
    // Rounding must not make a missed target look met.
    const figure = Number(round(value)) === limit ? value.toPrecision(4) : round(value);
    return `${edit === undefined ? '' : `${edit} `}${figure}${edit === undefined ? ` ${unit}` : ''}`;
  });
  return [
    ...targets.slice(0, 1).flatMap(({ what, bound, limit, unit }) => [what, `${bound} ${limit} ${unit}`]),
    figures.join(', '),
    targets.every(isMet) ? 'met' : '**missed**',
  ];
}

/** A Markdown table. The first row is the header. */
export function table([head = [], ...rows]: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
