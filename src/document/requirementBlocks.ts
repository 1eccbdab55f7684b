import { appearanceAt } from '#core/model/appearance.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { formatUnits, listPurchases, type HardwareRow } from '#engine/resilience/listHardware.ts';
import { paragraph, table, type Block } from '#formats/document.ts';
import { formatCapacity, formatDuration } from '#formats/resilience/figures.ts';
import { hostTable, type TableCell } from '#hosts/hostTable.ts';
import { COLUMN_RANK, locationsOf } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';

/** The most columns of addresses that fit on the width of a page. */
const MAX_NETWORKS = 5;
/** The most elements named in one line of the hardware table. */
const MAX_USERS = 12;

/** The hosts with their locations and names, and then their addresses with a column per network. */
export function hostBlocks(facts: Facts): readonly Block[] {
  const {
    engine,
    analysis: { design, index },
    examples,
  } = facts;
  const cells = hostTable(engine, design).cells.filter(
    ({ column, value }) => column.rank < COLUMN_RANK.informational && value !== '',
  );
  const isAddress = ({ network, value }: TableCell): boolean => network !== undefined || isIpAddress(value);
  const valueOf = ({ elementId, field, value, imported }: TableCell): string =>
    imported === 'unknown' ? 'unknown' : examples.value(value, elementId, field);
  const locationOf = (id: ElementId): string =>
    [index.get(id) ?? []]
      .flat()
      .flatMap((one) => locationsOf(one, index).map(({ name }) => name))
      .join(', ');
  const byRow = (some: readonly TableCell[]): (readonly [TableCell, ...TableCell[]])[] => [
    ...groupBy(some, ({ rowIndex }) => rowIndex).values(),
  ];
  const hosts = byRow(cells.filter((cell) => !isAddress(cell))).map((own) => {
    const { key, title } = own[0].row;
    const label = appearanceAt(design.view.appearance, key)?.label;
    const [names = [], others = []] = [true, false].map((is) =>
      own.filter(({ column }) => (column.rank === COLUMN_RANK.hostName) === is),
    );
    return [
      label === undefined ? title : `${title} (${label})`,
      names.map(valueOf).join(', '),
      locationOf(key),
      others.map((cell) => `${cell.column.title}: ${valueOf(cell)}`).join('; '),
    ];
  });
  const addresses = cells.filter(isAddress);
  const columns = [...new Map(addresses.map(({ columnIndex, column }) => [columnIndex, column.title]))].sort(
    ([a], [b]) => a - b,
  );
  const addressTables = Array.from({ length: Math.ceil(columns.length / MAX_NETWORKS) }).flatMap((_, page) => {
    const shown = columns.slice(page * MAX_NETWORKS, (page + 1) * MAX_NETWORKS);
    const rows = byRow(addresses.filter(({ columnIndex }) => shown.some(([at]) => at === columnIndex))).map((own) => [
      own[0].row.title,
      ...shown.map(([at]) =>
        own
          .filter(({ columnIndex }) => columnIndex === at)
          .map(valueOf)
          .join(),
      ),
    ]);
    return table(['Name', ...shown.map(([, title]) => title)], rows, page === 0 ? 'Addresses' : 'Addresses, continued');
  });
  return [...filledTable(['Name', 'Hostname', 'Location', 'Identifiers'], hosts, 'Hosts'), ...addressTables];
}

/** The hardware, and the capacity that results from it. */
export function hardwareBlocks({ analysis: { index }, report, examples }: Facts): readonly Block[] {
  const capacities = report.capacity.flatMap(({ id, name, rawBytes, usableBytes, resyncSeconds }) => {
    const sizes = [rawBytes, usableBytes].map((bytes) =>
      bytes === null ? '' : examples.capacity(formatCapacity(bytes), id),
    );
    return usableBytes === null
      ? []
      : { id, name, figures: [...sizes, resyncSeconds === null ? '' : formatDuration(resyncSeconds)] };
  });
  const rows = [...groupBy(capacities, ({ figures }) => figures.join()).values()].map((alike) => [
    alike.length === 1
      ? alike[0].name
      : `each of ${formatNames(
          alike.map(({ id }) => index.get(id)),
          MAX_USERS,
        )}`,
    ...alike[0].figures,
  ]);
  return [
    ...purchaseBlocks(listPurchases(index, examples.value)),
    ...filledTable(['Storage', 'Raw', 'Usable', 'Time to refill a replaced disk'], rows, 'Capacity'),
  ];
}

/** What to buy. What the design specifies for no device is stated once, below the table. */
function purchaseBlocks(hardware: readonly HardwareRow[]): readonly Block[] {
  const hasOwned = hardware.some(({ units }) => units.some(({ isOwned }) => isOwned));
  const rows = hardware.map(({ item, units, specification }) => {
    const [wanted = [], owned = []] = [false, true].map((is) => units.filter(({ isOwned }) => isOwned === is));
    const names = [
      formatUnits(wanted, MAX_USERS),
      owned.length > 0 && `${wanted.length > 0 ? 'owned: ' : ''}${formatUnits(owned, MAX_USERS)}`,
    ];
    return [
      item,
      String(wanted.length),
      hasOwned ? String(owned.length) : '',
      names.filter(Boolean).join('; '),
      Object.values(specification).flat().join(', '),
    ];
  });
  const unspecified = [...new Set(hardware.flatMap((row) => row.unspecified))];
  return rows.length === 0
    ? []
    : [
        ...filledTable(
          ['Item', hasOwned ? 'To buy' : 'Quantity', 'Already owned', 'For', 'Specification (each)'],
          rows,
          'What to buy',
        ),
        paragraph(`Otherwise not specified: ${['processors', ...unspecified, 'cables'].join(', ')}.`),
      ];
}

/** A table without its empty columns. */
function filledTable(header: readonly string[], rows: readonly (readonly string[])[], caption: string): Block[] {
  const isFilled = (_: string, at: number): boolean => rows.some((row) => row[at] !== '');
  return table(
    header.filter(isFilled),
    rows.map((row) => row.filter(isFilled)),
    caption,
  );
}
