import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { engine } from '#engine/engine.ts';
import { describePlace } from '#hosts/hostTable.ts';
import { faultyLines, planEntry, type EntryPlan } from '#hosts/planEntry.ts';
import type { Pasted, SheetReading } from '#hosts/readPaste.ts';
import { SIZE_UNITS, unitChoiceOf } from '#hosts/sheet.ts';
import { MAX_SHEET_ROWS } from '#import/limits.ts';
import type { HostFile } from '#platform/readHostFile.ts';
import { Failure, printError } from '../command.ts';
import { UsageError } from '../options.ts';
import { formatProblem } from './input.ts';

type SheetOptions = Readonly<Record<'column' | 'keep-rows' | 'skip-rows', readonly string[] | undefined>>;

/**
 * Fills an empty design from a list of hosts, as the host table does, and prints how the list was read.
 * @throws Failure that names the row, the column and the cause of each error.
 */
export function importHostList(empty: Design, path: string, file: HostFile, given: SheetOptions): Design {
  const included = new Map(linesOf(given, 'keep-rows').map((line) => [line, true]));
  for (const line of linesOf(given, 'skip-rows')) {
    if (included.get(line)) throw new UsageError(`Row ${line} is in both --keep-rows and --skip-rows.`);
    included.set(line, false);
  }
  const sheet: Pasted = { ...file, included };
  const wishes = given.column ?? [];
  const found = wishes.length > 0 ? planEntry(engine, empty, [sheet], sequentialIds()).reading : undefined;
  const chosen = { ...sheet, choices: new Map(found && wishes.map((wish) => readChoice(wish, found))) };
  const first = planEntry(engine, empty, [chosen], sequentialIds());
  // Nobody can confirm a larger subnet here. It stays marked as an example value.
  const widened = new Map(first.proposals.map(({ cell, cidr }) => [cell.key, cidr]));
  const plan = widened.size > 0 ? planEntry(engine, empty, [chosen, widened], sequentialIds()) : first;
  const tell = (message: string): string => formatProblem(path, { place: '', message });
  const { columns = [], options = [], rows = [], remarks = [] } = plan.reading ?? {};
  const filled = columns.filter((_, at) => rows.some(({ values }) => values[at]));
  for (const [target, same] of groupBy(filled, (one) => one.target)) {
    const titles = same.map(({ title }) => `“${title}”`).join(', ');
    printError(tell(`${options.find(({ key }) => key === target)?.title} <- ${titles}`));
  }
  for (const remark of [...remarks, ...[...widened.values()].map((cidr) => `The subnet ${cidr} is assumed.`)])
    printError(tell(remark));
  const errors = describeErrors(plan);
  if (errors.length > 0) throw new Failure(...errors.map(tell));
  return plan.edit(empty, sequentialIds(plan.design.elements));
}

function describeErrors(plan: EntryPlan): readonly string[] {
  const { problems, unplaced, origins, reading } = plan;
  const errors = problems.map(({ cell, message }) => {
    const origin = origins.get(cell.key);
    return `${origin ? `row ${origin.line}, column “${reading?.columns[origin.at]?.title}”` : describePlace(cell)}: ${message}`;
  });
  if (errors.length + unplaced.length === 0) return [];
  const left = reading?.rows.flatMap(({ line, isIncluded }) => (isIncluded ? [] : line)) ?? [];
  const lines = faultyLines(plan);
  const skip = lines.length > 0 ? printRanges([...left, ...lines]) : 'ROWS';
  const open = reading?.units.find(({ unit }) => unit === undefined)?.title;
  const hint =
    open !== undefined
      ? `Add --column "${open}=GB", with one of ${SIZE_UNITS.join(', ')} or Ignore.`
      : `Correct the sheet, leave rows out with --skip-rows ${skip}, or change a column with --column TITLE=TARGET.`;
  return [...errors, ...unplaced.map(({ message }) => message), ...(reading ? [hint] : [])];
}

/** Reads "TITLE=TARGET" or "TITLE=UNIT" in any letter case. */
function readChoice(wish: string, { columns, options }: SheetReading): [string, string] {
  const [, title = '', target = ''] = /^(.+)=([^=]+)$/.exec(wish.toLowerCase()) ?? [];
  const column = columns.find((one) => one.title.toLowerCase() === title);
  const option = options.find((one) => one.title.toLowerCase() === target);
  const unit = SIZE_UNITS.find((one) => one.toLowerCase() === target);
  if (column && unit) return [unitChoiceOf(column.title), unit];
  if (column && option) return [column.title, option.key];
  const [what, all] = column ? ['TARGET', options.filter(({ key }) => !/ [3-9]$| 1\d$/.test(key))] : ['TITLE', columns];
  throw new UsageError(
    `--column ${wish}: expected TITLE=TARGET, where ${what} is one of: ${all.map((one) => one.title).join(', ')}.`,
  );
}

function linesOf(given: SheetOptions, option: keyof SheetOptions): readonly number[] {
  return (given[option] ?? []).flatMap((range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    const length = Math.min(Number(last), MAX_SHEET_ROWS) - Number(first) + 1;
    if (!(length > 0)) throw new UsageError(`--${option}: expected row numbers such as 4,7-9, not "${range}".`);
    return Array.from({ length }, (_, at) => Number(first) + at);
  });
}

/** "4,7-9" for 4, 7, 8 and 9. */
function printRanges(lines: readonly number[]): string {
  const all = new Set(lines);
  return [...all]
    .toSorted((a, b) => a - b)
    .flatMap((line) => (!all.has(line - 1) ? `,${line}` : all.has(line + 1) ? [] : `-${line}`))
    .join('')
    .slice(1);
}
