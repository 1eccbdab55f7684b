import { groupBy } from '#core/model/groupBy.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { HOST_TITLE, looksLikeAddress } from '#import/hostList.ts';
import { COLUMN_RANK, HOST_NAME_COLUMN } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import { ROW_TITLE_COLUMN } from './printHostTable.ts';
import { IGNORED, NETMASK, NOTE, OS, ROW_TITLE, SUBNETS, type SheetColumn, type SheetRow } from './sheet.ts';
import { addressesIn, isBlank, looksLikeOs, maskIn, sizeIn, TITLE_UNIT } from './sheetTexts.ts';

/** The targets that are not columns of the host table. */
export const OTHER_TARGETS: readonly HostColumn[] = [
  { key: IGNORED, title: 'Ignore', rank: -1 },
  { key: NOTE, title: 'Note', rank: -1, aliases: ['Notes', 'Comment', 'Comments', 'Remarks', 'Description'] },
  { key: OS, title: 'Target OS', rank: -1, aliases: ['OS', 'Operating system', 'Distribution', 'Distro', 'Platform'] },
  { key: NETMASK, title: 'Netmask', rank: -1, aliases: ['Subnet mask', 'Mask', 'Prefix', 'CIDR', 'Subnet'] },
  { key: SUBNETS, title: 'A network for each subnet', rank: -1 },
];

/** The titles of addresses that do not belong to the host of their row. */
const FOREIGN_ADDRESS =
  /gateway|router|name ?server|resolver|proxy|syslog|\bgw\b|\bdns\b|\bntp\b|\bvip\b|virtual|floating|broadcast|range|subnet|\bnat\b/;
/** The titles of names that are not those of a host. */
const OTHER_NAME = /user|owner|login|site|rack|cluster|group|domain|role|type|model|\bid\b|\bos\b|interface|location/;

const SIZE_TITLE = /^(?:(?:data|disk|brick|storage|hdd|ssd|size|capacity|\d+)(?: |$))+$/;

interface Candidate {
  readonly title: string;
  /** The title in lower-case words. */
  readonly words: string;
  /** The cells that have a value. */
  readonly values: readonly string[];
}

/**
 * Decides what each column holds: by the user's choice, by its title if the values agree, by a word of its title, and last by its values alone.
 * Position plays no part, because it would put the addresses of an unknown column into the wrong network.
 */
export function matchColumns(
  {
    titles,
    rows,
    isCopy,
  }: { readonly titles: readonly string[]; readonly rows: readonly SheetRow[]; readonly isCopy: boolean },
  columns: readonly HostColumn[],
  choices: ReadonlyMap<string, string> = new Map(),
): readonly SheetColumn[] {
  const candidates = titles.map((given, at): Candidate => ({
    title: given !== '' && titles.indexOf(given) === at ? given : `${given || 'Column'} ${at + 1}`,
    words: wordsOf(given).join(' '),
    values: rows.map(({ values }) => values[at] ?? '').filter((value) => !isBlank(value)),
  }));
  const matched = new Map<Candidate, SheetColumn>();
  const isTaken = (key: string): boolean =>
    ![NOTE, SUBNETS].includes(key) && [...matched.values()].some(({ target }) => target === key);
  const match = (basis: SheetColumn['basis'], find: (one: Candidate, at: number) => string | undefined): void => {
    for (const [at, one] of candidates.entries()) {
      const target = matched.has(one) ? undefined : find(one, at);
      if (target !== undefined) matched.set(one, { title: one.title, target, basis });
    }
  };
  const fitting = (one: Candidate, among: readonly HostColumn[]): string | undefined =>
    among.find((column) => !isTaken(column.key) && shareOf(one, column) >= 0.5)?.key;
  const withKeys = (...keys: (string | undefined)[]): HostColumn[] =>
    keys.flatMap((key) => columns.find((column) => column.key === key) ?? []);

  match('choice', ({ title }) => withKeys(choices.get(title))[0]?.key);
  const byTitle = matchTitles(columns, titles);
  // A copy of the table is read back as it is.
  match('title', (_, at) => (isCopy ? byTitle[at] : byTitle[at] === ROW_TITLE ? IGNORED : undefined));
  const scores = candidates.map((one, at) => (matched.has(one) ? 0 : scoreAsHostName(one, byTitle[at], rows.length)));
  const hostAt = isTaken(HOST_NAME_COLUMN.key) ? -1 : scores.indexOf(Math.max(0.5, ...scores));
  match(byTitle[hostAt] ? 'title' : 'guess', (_, at) => (at === hostAt ? HOST_NAME_COLUMN.key : undefined));
  const others = columns.filter(({ key }) => key !== HOST_NAME_COLUMN.key);
  match('title', (one, at) =>
    byTitle[at] === HOST_NAME_COLUMN.key
      ? undefined
      : fitting(one, withKeys(byTitle[at], byTitle[at]?.replace('data-disk', 'size'))),
  );
  match('guess', (one) => {
    if (one.values.length === 0) return undefined;
    const named = others.filter(
      (column) =>
        testOf(one, column) &&
        [column.title, ...(column.aliases ?? [])].some((name) =>
          ` ${one.words} `.includes(` ${wordsOf(name).join(' ')} `),
        ),
    );
    const isMask = one.values.every((value) => value.startsWith('255.'));
    const byValues = withKeys(OS, 'data-disk', isMask ? NETMASK : undefined, SUBNETS);
    // "OOB management" is the BMC, and not a network.
    return fitting(one, [...named.toSorted((a, b) => b.rank - a.rank), ...byValues]);
  });
  return candidates.map(
    (one) =>
      matched.get(one) ?? { title: one.title, target: IGNORED, basis: one.values.length > 0 ? 'guess' : 'title' },
  );
}

/** Matches titles to columns. Each column is matched once, by its title before its aliases. */
export function matchTitles(columns: readonly HostColumn[], titles: readonly string[]): (string | undefined)[] {
  const targets = titles.map((title): string | undefined => (title === ROW_TITLE_COLUMN ? ROW_TITLE : undefined));
  const wanted = titles.map((title) => simplify(title.replace(/(\d+)[ _]*(size|device)\b/i, ' $2 $1')));
  for (const namesOf of [({ title }: HostColumn) => [title], ({ aliases = [] }: HostColumn) => aliases]) {
    for (const column of columns) {
      const names = namesOf(column).map(simplify);
      const at = wanted.findIndex((title, nth) => targets[nth] === undefined && title !== '' && names.includes(title));
      if (at >= 0 && !targets.includes(column.key)) targets[at] = column.key;
    }
  }
  // A bare "IP address" says nothing about the network.
  return targets.map((key, at) => key ?? (/^ip(?:v4)?[ _-]?(?:address)?$/i.test(titles[at] ?? '') ? SUBNETS : key));
}

/** Above 0.5 for a column that can hold the hostnames. Of several, the one with the most different valid names wins. */
function scoreAsHostName({ words, values }: Candidate, byTitle: string | undefined, rowCount: number): number {
  const share = new Set(values.filter(isHostName)).size / rowCount;
  if (byTitle === HOST_NAME_COLUMN.key) return values.length === 0 ? 0 : 1 + share + (words === 'name' ? 0.05 : 0.1);
  if (byTitle !== undefined || OTHER_NAME.test(words)) return 0;
  return HOST_TITLE.test(words) ? 0.55 * Math.sign(share) + 1.45 * share : share;
}

/** The share of a column's values that can belong in the target. */
function shareOf(candidate: Candidate, column: HostColumn): number {
  const [test, { values }] = [testOf(candidate, column), candidate];
  return test && values.length > 0 ? values.filter(test).length / values.length : 1;
}

/** Tells the values of a target from those of another one, and accepts typos. Undefined if any text can be right. */
function testOf(
  { title, words, values }: Candidate,
  { key, rank }: HostColumn,
): ((text: string) => boolean) | undefined {
  const unit = TITLE_UNIT.exec(title)?.[1];
  if (rank === COLUMN_RANK.address || key === SUBNETS) {
    const unique = [...groupBy(values, (value) => value).values()].filter(({ length }) => length === 1);
    const isOwn = !FOREIGN_ADDRESS.test(words) && (/\bip|address/.test(words) || 2 * unique.length > values.length);
    return (text) => isOwn && looksLikeAddress(addressesIn(text)[0] ?? '');
  }
  if (rank === COLUMN_RANK.fencing) return (text) => looksLikeAddress(text) || (isHostName(text) && /[.-]/.test(text));
  if (rank === COLUMN_RANK.device || rank === COLUMN_RANK.informational) return (text) => /^\/dev\//i.test(text);
  if (rank === COLUMN_RANK.size) {
    // The user is asked for the unit of bare numbers, unless the title has other words, as in "SSD count".
    const assumed = unit ?? (SIZE_TITLE.test(words) ? 'GB' : undefined);
    return (text) => !/used|free|mem|ram\b|\bos\b/.test(words) && sizeIn(text, assumed) !== undefined;
  }
  if (rank === COLUMN_RANK.memory) return (text) => !/used|free/.test(words) && sizeIn(text, 'GB') !== undefined;
  if (key === NETMASK) return (text) => maskIn(text) !== undefined;
  return key === OS ? looksLikeOs : undefined;
}

/** The words of a title without its unit. "iLO" and "iDRAC" are one word each, and "ipAddress" is two. */
function wordsOf(title: string): string[] {
  const parted = title.replace(TITLE_UNIT, '').replace(/(?<=\p{L})\d|(?<=\p{Ll}\p{Ll})\p{Lu}/gu, ' $&');
  return parted.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Normalizes a title, so that "Client IP", "client_address" and "client network" match, as do "Disk 1" and "Disk". */
function simplify(title: string): string {
  const significant = wordsOf(title).filter((word) => !['ip', 'address', 'network', 'link'].includes(word));
  return significant.join(' ').replace(/ 1$/, '').replaceAll(' ', '');
}
