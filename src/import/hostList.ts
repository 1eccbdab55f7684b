import { positionOf } from '#core/model/jsonError.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { parseSheet } from '#formats/parseSheet.ts';
import { formatCount, MAX_SHEET_COLUMNS, MAX_SHEET_LENGTH, MAX_SHEET_ROWS } from './limits.ts';

/** The header row can follow this many rows of titles and remarks. */
export const MAX_LEADING_ROWS = 10;

/** Matches the titles that a column of hostnames may have. */
export const HOST_TITLE = /host|server|node|name|fqdn|machine|computer|device|\bvm\b/i;

export const SHEET_TOO_LARGE = `The sheet is too large. The limits are ${formatCount(MAX_SHEET_ROWS)} rows, ${MAX_SHEET_COLUMNS} columns and ${formatCount(MAX_SHEET_LENGTH)} characters.`;

/** The characters at the start of a text that tell its format. */
const DETECTED_LENGTH = 50_000;

/** Other formats in which people keep their hosts, and how a line gives them away. */
const OTHER_FORMATS: readonly (readonly [string, RegExp])[] = [
  [
    'an Ansible inventory',
    /^[^\t,;|\n]*\bansible_(?:ssh_)?(?:host|user|connection)(?:=|: )|^\[[\w-]+:(?:vars|children)\]/m,
  ],
  ['an SSH configuration', /^Host \S.*\r?\n[ \t]+\w+ /m],
  ['JSON', /^\s*(?:\[\s*)?\{\s*"/],
  ['HTML or XML', /^\s*<[?!a-z]/i],
  ['an INI file, such as an Ansible inventory', /^\[[\w.-]+\]\r?\n(?!\s*\[)/m],
  ['YAML', /^[ -]*\w[\w.-]*:\r?\n[ -]+\w[\w.-]*:(?: |\r?$)/m],
];

/** True for an IP address with or without its prefix length, and for a mistyped one. */
export function looksLikeAddress(text: string): boolean {
  return /^\d+\.\d+\.\d+\.\S/.test(text) || isIpAddress(text.split('/', 1)[0] ?? '');
}

/** Names the format of a text, if it is a known one that is not a table. */
export function otherFormatOf(text: string): string | undefined {
  const start = text.slice(0, DETECTED_LENGTH);
  return OTHER_FORMATS.find(([, pattern]) => pattern.test(start))?.[0];
}

export function notATable(format: string): string {
  return `This is ${format}, not a table. Quorate reads hosts from a CSV file, a workbook or copied cells, with columns such as Hostname and IP address.`;
}

/** The cells of a list of hosts, or why the text is none. `remarks` gets a line if only a part of the text is read. */
export function readHostCells(text: string, remarks: string[]): Result<string[][], string> {
  if (text.length > MAX_SHEET_LENGTH) return fail(SHEET_TOO_LARGE);
  const isTitled = tableForm(text) === 'titled';
  const [table, ...others] = isTitled ? [] : hostTablesIn(text);
  const other = isTitled || table ? undefined : otherFormatOf(text);
  if (other) return fail(notATable(other));
  if (table)
    remarks.push(
      `Only the table in line ${table.line} was read.${others.length > 0 ? ` To read that in line ${others.map(({ line }) => line).join(' or ')}, copy it and paste it.` : ''}`,
    );
  const cells = parseSheet(table ? '\n'.repeat(table.line - 1) + table.text : text);
  const isTooLarge = cells.length > MAX_SHEET_ROWS || cells.some(({ length }) => length > MAX_SHEET_COLUMNS);
  return isTooLarge ? fail(SHEET_TOO_LARGE) : succeed(cells);
}

/** Whether a text is a list of hosts. It is `titled` if it is one table under a header row that says so. */
export function hostListForm(text: string): 'titled' | 'untitled' | undefined {
  return tableForm(text) ?? (hostTablesIn(text).length > 0 ? 'untitled' : undefined);
}

/** The tables with hosts and their addresses in a Markdown document. */
function hostTablesIn(text: string): readonly { readonly line: number; readonly text: string }[] {
  const start = text.slice(0, DETECTED_LENGTH);
  return [...start.matchAll(/^(?:[^|\n]*\|.*\r?(?:\n|$)){3,}/gm)]
    .filter(([table]) => /\d\.\d+\.\d+\.\d/.test(table) && tableForm(table) === 'titled')
    .filter(({ index, 0: table }) => start === text || index + table.length < start.length)
    .map(({ index, 0: table }) => ({ line: positionOf(start, index).line, text: table }));
}

function tableForm(text: string): 'titled' | 'untitled' | undefined {
  const rows = parseSheet(text.slice(0, DETECTED_LENGTH)).filter((cells) => cells.some((cell) => cell.trim() !== ''));
  const hasAddress = (cells: readonly string[]): boolean => cells.some((cell) => looksLikeAddress(cell.trim()));
  const hasName = (cells: readonly string[]): boolean => cells.some((cell) => isHostName(cell.trim()));
  const mostly = (among: readonly string[][], test: (cells: string[]) => boolean): boolean =>
    among.length > 0 && among.filter(test).length > 0.6 * among.length;
  const isHeader = (titles: readonly string[], at: number): boolean =>
    titles.filter((title) => /^\s*[\p{L}#][^{}=;]{0,60}$/u.test(title)).length > 1 &&
    titles.some((title) => HOST_TITLE.test(title) && title.trim().split(' ').length < 4) &&
    !hasAddress(titles) &&
    ((rows.length === 1 && titles.length > 3) ||
      mostly(rows.slice(at + 1), (cells) => 2 * cells.length > titles.length && (hasName(cells) || hasAddress(cells))));
  if (rows.slice(0, MAX_LEADING_ROWS + 1).some(isHeader)) return 'titled';
  if (otherFormatOf(text)) return undefined;
  const isNames = rows.length > 1 && rows.every((cells) => cells.length === 1 && hasName(cells));
  return isNames || mostly(rows.slice(rows.length > 1 ? 1 : 0), (cells) => hasName(cells) && hasAddress(cells))
    ? 'untitled'
    : undefined;
}
