import type { StageResult } from '../report.ts';
import type { CheckGroup } from '../stages/stage.ts';
import { faultStageName, UPDATE_STAGE } from '../stages/stagesOf.ts';
import { LabError } from '../support/system.ts';
import { RELEASE_RUNS } from './releaseRuns.ts';

const HEADER = `| Template | Options | Kill | Storage fault | Drill | Update | Lost records | Minutes | Commit |
|---|---|--:|--:|--:|--:|---|--:|---|
`;

/** The row of a run that has passed. */
export function printRow(template: string, results: readonly StageResult[], commit: string): string {
  const eventsOf = (prefix: string): readonly CheckGroup[] =>
    results.filter(({ name }) => name.startsWith(prefix)).flatMap(({ groups }) => groups.slice(1));
  const outage = (prefix: string): string => {
    const seconds = figuresOf(eventsOf(prefix), 'outage');
    return seconds.length === 0 ? '–' : `${Math.max(...seconds)} s`;
  };
  // The clients of a stage count from its start, so its last event has the total.
  const records = figuresOf(
    results.flatMap(({ groups }) => groups.slice(-1)),
    'records',
  );
  const cells = [
    `\`${template}\``,
    `\`${RELEASE_RUNS[template]?.join(' ')}\``,
    ...[...(['kill', 'storage', 'drill'] as const).map(faultStageName), UPDATE_STAGE].map(outage),
    `0 of ${sum(records).toLocaleString('en-US')}`,
    Math.round(sum(results.map(({ seconds }) => seconds)) / 60),
    commit,
  ];
  return `| ${cells.join(' | ')} |`;
}

/** The rows of the table in the text of the lab page, by template. */
export function readRows(page: string): ReadonlyMap<string, string> {
  const { rows } = splitPage(page);
  return new Map(rows.map((row) => [/^\| `([^`]+)`/.exec(row)?.[1] ?? '', row]));
}

/** The page with the row of a template added or replaced. */
export function withRow(page: string, template: string, row: string): string {
  const { before, after } = splitPage(page);
  const rows = new Map([...readRows(page), [template, row]]);
  const ordered = Object.keys(RELEASE_RUNS).flatMap((name) => rows.get(name) ?? []);
  return `${before}${HEADER}${ordered.map((line) => `${line}\n`).join('')}${after}`;
}

function splitPage(page: string): {
  readonly before: string;
  readonly rows: readonly string[];
  readonly after: string;
} {
  const [before = '', rest] = page.split(HEADER);
  if (rest === undefined) throw new LabError(`The lab page has no table with this header:\n${HEADER}`);
  const [table = ''] = /^(?:\|.*\n)*/.exec(rest) ?? [];
  return { before, rows: table.split('\n').filter(Boolean), after: rest.slice(table.length) };
}

function figuresOf(groups: readonly CheckGroup[], name: 'outage' | 'records'): readonly number[] {
  return groups.flatMap(({ checks }) => checks).flatMap(({ figure }) => (figure?.name === name ? figure.value : []));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
