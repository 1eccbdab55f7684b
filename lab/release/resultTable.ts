import { TARGET_OS } from '../../src/core/model/design.ts';
import type { StageResult } from '../report.ts';
import type { CheckGroup } from '../stages/stage.ts';
import { faultStageName, UPDATE_STAGE } from '../stages/stagesOf.ts';
import { LabError } from '../support/system.ts';
import { RELEASE_OS, RELEASE_RUNS } from './releaseRuns.ts';

const HEADER = `| Design | System | Options | Kill | Stop | Storage fault | Drill | Update | Lost records | Minutes | Release |
|---|---|---|--:|--:|--:|--:|--:|---|--:|---|
`;

export interface ResultRow {
  /** A template, or the path of a design file without its extension. */
  readonly design: string;
  readonly system: string;
  readonly options: string;
  /** The longest outage after a kill, in seconds. */
  readonly kill: number | undefined;
  readonly line: string;
}

/** The row of a run that has passed. */
export function printRow(template: string, results: readonly StageResult[], release: string): string {
  const eventsOf = (prefix: string): readonly CheckGroup[] =>
    results.filter(({ name }) => name.startsWith(prefix)).flatMap(({ groups }) => groups.slice(1));
  const outage = (prefix: string): string => {
    const events = eventsOf(prefix);
    const seconds = figuresOf(events, 'outage');
    if (seconds.length > 0) return `${Math.max(...seconds)} s`;
    return events.length > 0 ? 'blocks' : '–';
  };
  // The clients of a stage count from its start, so its last event has the total.
  const records = figuresOf(
    results.flatMap(({ groups }) => groups.slice(-1)),
    'records',
  );
  const cells = [
    `\`${template}\``,
    TARGET_OS[RELEASE_OS],
    `\`${RELEASE_RUNS[template]?.join(' ')}\``,
    ...[...(['kill', 'stop', 'storage', 'drill'] as const).map(faultStageName), UPDATE_STAGE].map(outage),
    `0 of ${sum(records).toLocaleString('en-US')}`,
    Math.round(sum(results.map(({ seconds }) => seconds)) / 60),
    release,
  ];
  return `| ${cells.join(' | ')} |`;
}

/** The rows of the table in the text of the lab page. */
export function readRows(page: string): readonly ResultRow[] {
  return splitPage(page).rows.map((line) => {
    const [, design = '', system = '', options = '', kill = ''] = line
      .split('|')
      .map((cell) => /`(.*?)`/.exec(cell)?.[1] ?? cell.trim());
    return { design, system, options, kill: kill === '–' ? undefined : parseInt(kill, 10), line };
  });
}

export function releaseRowOf(page: string, template: string): ResultRow | undefined {
  return readRows(page).find(
    ({ design, system, options }) =>
      design === template && system === TARGET_OS[RELEASE_OS] && options === RELEASE_RUNS[template]?.join(' '),
  );
}

/** The page with the release row of a template replaced, or added at the top. */
export function withRow(page: string, template: string, row: string): string {
  const { before, rows, after } = splitPage(page);
  const old = releaseRowOf(page, template)?.line;
  const lines = old === undefined ? [row, ...rows] : rows.map((line) => (line === old ? row : line));
  return `${before}${HEADER}${lines.join('\n')}\n${after}`;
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
