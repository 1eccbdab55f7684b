import { looksLikeAddress, MAX_LEADING_ROWS } from '#import/hostList.ts';
import { HOST_NAME_COLUMN } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import { matchTitles } from './matchColumns.ts';
import type { Sheet } from './sheet.ts';

/** Finds the header row among the cells of a sheet. `firstKey` is the column that the first cell fills if there is none. */
export function readSheet(cells: readonly string[][], columns: readonly HostColumn[], firstKey?: string): Sheet {
  const all = cells.map((row, at) => ({
    line: at + 1,
    values: row.map((cell) =>
      cell
        .normalize()
        .replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'))
        .replace(/\s+/g, ' ')
        .trim(),
    ),
  }));
  const filled = all.filter(({ values }) => values.some(Boolean));
  const isWide = filled.some(({ values }) => values.length > 1);
  // A remark above the header can name an address too, but has fewer cells.
  const widest = Math.max(...filled.slice(0, MAX_LEADING_ROWS + 1).map(({ values }) => values.filter(Boolean).length));
  const firstData = filled.findIndex(
    ({ values }) => values.some(isAddressOrPath) && 2 * values.filter(Boolean).length > Math.min(widest, 4),
  );
  // A single row is a header only if it is wider than a hostname and its rack.
  const last = Math.max(filled.length - 1, widest > 3 ? 1 : 0);
  const leading = filled.slice(0, Math.min(MAX_LEADING_ROWS + 1, firstData < 0 ? last : firstData));
  const known = leading.map(({ values }) => matchTitles(columns, values).filter(Boolean));
  const most = Math.max(2, ...known.map(({ length }) => length));
  const headerAt = [
    known.findIndex(({ length }) => length === most),
    leading.findIndex(({ values }, at) => {
      const [target] = known[at] ?? [];
      const isAboveValues = values.some(
        (title, nth) => title !== '' && isAddressOrPath(filled[at + 1]?.values[nth] ?? ''),
      );
      // A single column can be a list of hostnames that starts with "client", or of addresses that starts with a typo.
      if (!isWide) return at === 0 && target !== undefined && (target === firstKey || isAboveValues);
      return (
        (target === HOST_NAME_COLUMN.key && values.filter(Boolean).length > 1) ||
        (isAboveValues && (target !== undefined || !/\d/.test(values[0] ?? '')))
      );
    }),
  ].find((at) => at >= 0);
  if (headerAt !== undefined) return { titles: filled[headerAt]?.values, rows: filled.slice(headerAt + 1) };
  // Without a header, an empty row skips a row of the table, unless the rows are a list of hosts.
  const isList = firstKey === HOST_NAME_COLUMN.key && filled.every(({ values }) => values[0]);
  return { titles: undefined, rows: isList ? filled : all };
}

function isAddressOrPath(text: string): boolean {
  return looksLikeAddress(text) || /^(\/dev\/|iqn\.)/.test(text);
}
