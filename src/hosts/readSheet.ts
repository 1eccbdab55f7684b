import { isIpAddress } from '#core/network/isIpAddress.ts';
import { parseSheet } from '#formats/parseSheet.ts';
import { HOST_NAME_COLUMN, COLUMN_RANK } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import { ROW_TITLE_COLUMN } from './printHostTable.ts';

/** The targets of a column besides those of the table. */
export const ROW_TITLE = 'row title';
export const IGNORED = 'ignored';
export const NOTE = 'note';

/** The rows of a spreadsheet, and the column of the table that each of its columns fills. */
export interface Sheet {
  /** Undefined if the sheet has no header row. */
  readonly titles: readonly string[] | undefined;
  /** Column keys. Undefined for an unknown title, or beyond the table. */
  readonly targets: readonly (string | undefined)[];
  /** `line` counts from 1, as the spreadsheet does. */
  readonly rows: readonly { readonly line: number; readonly values: readonly string[] }[];
}

/** The header row can follow this many rows of titles and remarks. */
const MAX_LEADING = 5;

/**
 * Reads a sheet. With a header row, columns are matched by title only: a guess by position would put the addresses of an unknown column into the wrong
 * network. Without one, they fill `positional`.
 */
export function readSheet(text: string, columns: readonly HostColumn[], positional: readonly string[]): Sheet {
  const all = parseSheet(text).map((cells, at) => ({ line: at + 1, values: cells.map((cell) => cell.trim()) }));
  const filled = all.filter(({ values }) => values.some(Boolean));
  const firstData = filled.findIndex(({ values }) => values.some(isAddressOrPath));
  const leading = filled.slice(0, Math.min(MAX_LEADING + 1, firstData < 0 ? filled.length - 1 : firstData));
  const isWide = filled.some(({ values }) => values.length > 1);
  const known = leading.map(({ values }) => matchTitles(columns, values).filter(Boolean));
  const headerAt = [
    known.findIndex(({ length }) => length > 1),
    leading.findIndex(({ values }, at) => {
      const isAboveValues = values.some(
        (title, nth) => title !== '' && isAddressOrPath(filled[at + 1]?.values[nth] ?? ''),
      );
      const [target] = known[at] ?? [];
      // A single column can be a list of hostnames that starts with "client", or of addresses that starts with a typo.
      if (!isWide) return at === 0 && target !== undefined && (target === positional[0] || isAboveValues);
      return (
        (target === HOST_NAME_COLUMN.key && values.filter(Boolean).length > 1) ||
        (isAboveValues && (target !== undefined || !/\d/.test(values[0] ?? '')))
      );
    }),
  ].find((at) => at >= 0);
  const titles = filled[headerAt ?? -1]?.values;
  if (headerAt === undefined || !titles)
    return {
      titles: undefined,
      targets: positional,
      rows: positional[0] === HOST_NAME_COLUMN.key && filled.every(({ values }) => values[0]) ? filled : all,
    };
  const withUnit = (value: string, at: number): string =>
    /^[\d.,' ]+$/.test(value) ? `${value} ${UNIT.exec(titles[at] ?? '')?.[1] ?? ''}`.trim() : value;
  const rows = filled.slice(headerAt + 1).map(({ line, values }) => ({ line, values: values.map(withUnit) }));
  const matched = matchTitles(columns, titles);
  const networks = columns.filter(({ rank }) => rank === COLUMN_RANK.address);
  const targets = matched.map((key, at) => {
    const values = rows.flatMap((row) => row.values[at] || []);
    const isOnlyAddress =
      /^ip(?:v4)?(?:[ _-]address)?$/i.test(titles[at] ?? '') &&
      networks.filter((one) => !one.key.startsWith('new ')).length < 2;
    const meant = isOnlyAddress
      ? networks[0]?.key
      : values.every((value) => /^\d/.test(value))
        ? key?.replace('data-disk', 'size')
        : key;
    return matched.includes(meant) ? key : meant;
  });
  return { titles, targets, rows };
}

/** The unit at the end of a title, as in "Size (TB)". */
const UNIT = /(?: in)?[ _([/]+([MGTP]i?B)[)\]]?$/i;

/** Matches pasted titles to table columns. Each column is matched once, by its title before its aliases. */
function matchTitles(columns: readonly HostColumn[], titles: readonly string[]): (string | undefined)[] {
  const targets = titles.map((title): string | undefined => (title === ROW_TITLE_COLUMN ? ROW_TITLE : undefined));
  const namesOf = [
    (column: HostColumn): readonly string[] => [column.title],
    (column: HostColumn): readonly string[] => column.aliases ?? [],
  ];
  for (const names of namesOf) {
    for (const [at, title] of titles.entries()) {
      const wanted = simplify(title.replace(UNIT, '').replace(/(\d+)[ _]*(size|device)$/i, ' $2 $1'));
      const found = columns.find(
        (column) => !targets.includes(column.key) && names(column).some((name) => simplify(name) === wanted),
      );
      if (wanted !== '') targets[at] ??= found?.key;
    }
  }
  return targets;
}

/** Normalizes a column title, so that "Client IP", "client_address" and "client network" match, as do "Disk 1" and "Disk". */
function simplify(title: string): string {
  const words = title
    .toLowerCase()
    .replace(/(?<=\p{L})\d/gu, ' $&')
    .split(/[^\p{L}\p{N}]+/u);
  const significant = words.filter((word) => !['', 'ip', 'address', 'network', 'link'].includes(word));
  return significant.join(' ').replace(/ 1$/, '').replaceAll(' ', '');
}

function isAddressOrPath(text: string): boolean {
  const [address = ''] = text.trim().split('/');
  return isIpAddress(address) || /^(\/dev\/|iqn\.|\d+\.\d+\.)/.test(text.trim());
}
