import { HOST_NAME_COLUMN } from '#kinds/common/index.ts';
import type { HostTable } from './hostTable.ts';
import { ROW_TITLE, textFor, type PlacedRow } from './sheet.ts';

/** Where a row of a sheet goes: a row of the table by its position, which may be beyond the table, or a server that is missing. */
export type RowTarget = number | 'new server' | 'no hostname';

/**
 * Matches the rows of a sheet to those of the table. If the rows are named, a row goes to the host that it names, or replaces one of the `exampleIds`, so a real
 * host is never renamed. Other rows go by position.
 */
export function matchRows(
  table: HostTable,
  rows: readonly PlacedRow[],
  {
    start,
    isNamed,
    exampleIds,
  }: { readonly start: number | undefined; readonly isNamed: boolean; readonly exampleIds: ReadonlySet<string> },
): readonly RowTarget[] {
  const hostColumn = table.columns.findIndex(({ key }) => key === HOST_NAME_COLUMN.key);
  const hostNames = table.rows.map((_, at) => table.cellAt(at, hostColumn)?.value);
  const valuesOf = (key: string): string[] => rows.map((row) => textFor(row, key));
  const [names, rowTitles] = [valuesOf(HOST_NAME_COLUMN.key), valuesOf(ROW_TITLE)];
  const isServer = (at: number): boolean => table.rows[at]?.rank === 0;
  const taken = new Set<number>();
  const take = (isWanted: (at: number) => boolean): number | undefined => {
    const found = table.rows.findIndex((_, at) => !taken.has(at) && isWanted(at));
    taken.add(found);
    return found < 0 ? undefined : found;
  };
  if (!isNamed) {
    // The addresses of a surplus host must not end up in the row of a virtual IP or a filer.
    let listsServers = isServer(start ?? 0) || !hostNames.some(Boolean);
    return names.map((name, line) => {
      const at = (start ?? 0) + line;
      if (name === '' && !isServer(at)) listsServers = false;
      return name !== '' && (hostNames[at] === undefined || (listsServers && !isServer(at))) ? 'new server' : at;
    });
  }
  const named = names.map(
    (name, line) =>
      take((at) => table.rows[at]?.title === rowTitles[line]) ?? take((at) => isSameHost(name, hostNames[at])),
  );
  const isExample = (at: number): boolean => isServer(at) && exampleIds.has(table.rows[at]?.key ?? '');
  // A list that has none of the design's real servers is about other ones.
  const isUnrelated =
    start === undefined &&
    named.every((at) => at === undefined) &&
    table.rows.some((_, at) => isServer(at) && !isExample(at));
  return named.map((found, line): RowTarget => {
    if (found !== undefined) return found;
    if (names[line] === '')
      return take((at) => at === line && hostNames[at] === undefined && rowTitles[line] !== '') ?? 'no hostname';
    return take((at) => !isUnrelated && at >= (start ?? 0) && isExample(at)) ?? 'new server';
  });
}

/** A short name matches its fully qualified one. */
export function isSameHost(name: string, other = ''): boolean {
  const [a, b] = [`${name.toLowerCase()}.`, `${other.toLowerCase()}.`];
  return name !== '' && (a.startsWith(b) || b.startsWith(a));
}
