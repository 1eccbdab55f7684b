import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { COLUMN_RANK } from '#kinds/common/index.ts';
import type { HostColumn } from '#kinds/contract/hostCell.ts';
import {
  IGNORED,
  NETMASK,
  NOTE,
  OS,
  SUBNETS,
  textFor,
  unitChoiceOf,
  type PlacedRow,
  type SheetColumn,
  type SheetRow,
} from './sheet.ts';
import { addressesIn, isBlank, maskIn, sizeIn, targetOsIn, TITLE_UNIT } from './sheetTexts.ts';

/** Memory without a unit is in MiB if a server has more than this. */
const MAX_MEMORY_IN_GIB = 1024;

/** A column of sizes that has numbers without a unit, and the unit that the user has chosen. */
export interface ColumnUnit {
  readonly title: string;
  readonly unit: string | undefined;
}

/** Disks are sold in GB and in TB, so the unit of a bare number cannot be guessed. */
export function columnUnits(
  rows: readonly SheetRow[],
  columns: readonly SheetColumn[],
  targets: readonly HostColumn[],
  choices: ReadonlyMap<string, string> | undefined,
): readonly ColumnUnit[] {
  const isBare = (text = ''): boolean =>
    Number(text) !== 0 && !sizeIn(text, undefined) && sizeIn(text, 'GB') !== undefined;
  return columns.flatMap(({ title, target }, at) =>
    targets.find(({ key }) => key === target)?.rank === COLUMN_RANK.size &&
    !TITLE_UNIT.test(title) &&
    rows.some(({ values }) => isBare(values[at]))
      ? { title, unit: choices?.get(unitChoiceOf(title)) }
      : [],
  );
}

/** Turns the included cells of a sheet into values in the notation of the host table. `remarks` collects what was assumed, and `units` has those of the columns without one. */
export function placeValues(
  all: readonly (SheetRow & { readonly isIncluded: boolean })[],
  columns: readonly SheetColumn[],
  { targets, units }: { readonly targets: readonly HostColumn[]; readonly units: readonly ColumnUnit[] },
  remarks: string[],
): readonly PlacedRow[] {
  const rows = all.filter(({ isIncluded }) => isIncluded);
  // A row that is left out can state the subnets.
  const subnets = all.flatMap(({ isIncluded, values }) =>
    isIncluded ? [] : values.filter((text) => parseSubnet(text)),
  );
  const maskAt = columns.findIndex(({ target }) => target === NETMASK);
  const ranks = columns.map(({ target }) =>
    target === SUBNETS ? COLUMN_RANK.address : targets.find(({ key }) => key === target)?.rank,
  );
  const addressAts = ranks.flatMap((rank, at) => (rank === COLUMN_RANK.address ? at : []));
  const maskedAt = addressAts.findLast((at) => at < maskAt) ?? addressAts[0];
  const readers = columns.map(({ title, target }, at): ((text: string, row: SheetRow) => readonly string[]) => {
    const isMemory = ranks[at] === COLUMN_RANK.memory;
    if (target === IGNORED || target === NETMASK) return () => [];
    if (ranks[at] === COLUMN_RANK.address)
      return (text, { values }) => {
        const mask = at === maskedAt ? maskIn(values[maskAt] ?? '') : undefined;
        // Inventories write /32 if they do not know the subnet.
        const addresses = addressesIn(text).map((one) => one.replace(/(?<=\.\d+)\/32$|\/128$/, ''));
        return addresses.map((one) => {
          const prefix = mask ?? subnets.find((cidr) => isInSubnet(one, cidr))?.split('/')[1];
          return prefix === undefined || one.includes('/') ? one : `${one}/${prefix}`;
        });
      };
    // A BMC keeps no subnet.
    if (ranks[at] === COLUMN_RANK.fencing) return (text) => [text.replace(/\/\d+$/, '')];
    if (ranks[at] !== COLUMN_RANK.size && !isMemory) return (text) => [text];
    let unit = TITLE_UNIT.exec(title)?.[1] ?? units.find((one) => one.title === title)?.unit;
    const numbers = rows.flatMap(({ values }) => (/^[\d.]+$/.test(values[at] ?? '') ? Number(values[at]) : []));
    if (isMemory && unit === undefined && numbers.length > 0) {
      unit = Math.max(...numbers) > MAX_MEMORY_IN_GIB ? 'MiB' : 'GiB';
      remarks.push(`Column “${title}” has numbers without a unit. They are taken as ${unit}.`);
    }
    return (text) => (Number(text) === 0 ? [] : [sizeIn(text, unit, isMemory) ?? text]);
  });
  return rows.map((row) => ({
    line: row.line,
    values: columns.flatMap(({ target }, at) => {
      const cell = row.values[at] ?? '';
      return isBlank(cell) ? [] : (readers[at]?.(cell, row) ?? []).map((text) => ({ at, target, text }));
    }),
  }));
}

/** Finds the supported OS that most servers have. A design has only one, so any other goes into the note of its server. */
export function placeOs(
  rows: readonly PlacedRow[],
  remarks: string[],
): { readonly rows: readonly PlacedRow[]; readonly targetOs: TargetOs | undefined } {
  const names = rows.flatMap((row) => textFor(row, OS) || []);
  const [[targetOs, same] = [undefined, []]] = [...groupBy(names, targetOsIn)]
    .filter(([os]) => os !== undefined)
    .toSorted((a, b) => b[1].length - a[1].length);
  if (targetOs) remarks.push(`The target OS is set to ${TARGET_OS[targetOs]}.`);
  const others = names.length - same.length;
  if (others > 0)
    remarks.push(
      `${others === 1 ? '1 server has' : `${others} servers have`} ${targetOs ? 'another OS' : 'no supported OS version'}. It is kept in the note of each.`,
    );
  const kept = new Set(same);
  return {
    targetOs,
    rows: rows.map(({ line, values }) => ({
      line,
      values: values.flatMap((one) => (one.target !== OS ? one : kept.has(one.text) ? [] : { ...one, target: NOTE })),
    })),
  };
}
