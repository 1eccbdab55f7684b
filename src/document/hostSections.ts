import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { table, type Block, type Section } from '#formats/document.ts';
import { hostTable, type TableCell } from '#hosts/hostTable.ts';
import { ROW_TITLE_COLUMN } from '#hosts/printHostTable.ts';
import { locationsOf, COLUMN_RANK } from '#kinds/common/index.ts';

/** The most columns of addresses that fit on the width of a page. */
const MAX_NETWORKS = 5;

/** The host table, split to fit a page: the hosts with their locations and names, then a column per network. Empty if there are no hosts. */
export function hostSections(engine: EditorEngine, design: Design): Section[] {
  const { index } = engine.analyze(design);
  const cells = hostTable(engine, design).cells.filter(({ column }) => column.rank < COLUMN_RANK.size);
  const isAddress = ({ network, value }: TableCell): boolean => network !== undefined || isIpAddress(value);
  const rows = [...groupBy(cells, ({ rowIndex }) => rowIndex).values()].flatMap((own) => {
    const { key, title } = own[0].row;
    const names = own.flatMap((cell) =>
      cell.value === '' || isAddress(cell) ? [] : `${cell.column.title}: ${cell.value}`,
    );
    const location = describeLocation(key, index);
    return location === '' && names.length === 0 ? [] : [[title, location, names.join('; ')]];
  });
  const blocks = [
    ...table([ROW_TITLE_COLUMN, 'Site', 'Names and devices'], rows),
    ...addressTables(cells.filter((cell) => cell.value !== '' && isAddress(cell))),
  ];
  return blocks.length === 0 ? [] : [{ title: 'Hosts', blocks }];
}

function addressTables(cells: readonly TableCell[]): readonly Block[] {
  const columns = [...new Map(cells.map(({ columnIndex, column }) => [columnIndex, column.title]))].sort(
    ([a], [b]) => a - b,
  );
  const rows = [...groupBy(cells, ({ rowIndex }) => rowIndex).values()];
  return Array.from({ length: Math.ceil(columns.length / MAX_NETWORKS) }).flatMap((_, page) => {
    const shown = columns.slice(page * MAX_NETWORKS, (page + 1) * MAX_NETWORKS);
    const lines = rows.flatMap((own) => {
      const values = shown.map(([at]) => own.find(({ columnIndex }) => columnIndex === at)?.value ?? '');
      return values.some((value) => value !== '') ? [[own[0].row.title, ...values]] : [];
    });
    return table([ROW_TITLE_COLUMN, ...shown.map(([, title]) => title)], lines);
  });
}

/** Empty for a row whose element cannot have a location. */
function describeLocation(id: string, index: DesignIndex): string {
  const element = index.get(id);
  if (!element || !Object.hasOwn(index.catalog.get(element.type)?.fields ?? {}, 'siteId')) return '';
  return (
    locationsOf(element, index)
      .map(({ name }) => name)
      .join(', ') || 'not specified'
  );
}
