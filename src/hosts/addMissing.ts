import { buildEdit } from '#core/edits/editBuilder.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import type { Design } from '#core/model/design.ts';
import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import {
  HOST_NAME_COLUMN,
  Network,
  Server,
  addableColumns,
  createServerAdder,
  hostNamePattern,
} from '#kinds/common/index.ts';
import type { HostTable } from './hostTable.ts';
import type { RowTarget } from './matchRows.ts';
import { NOTE, textFor, type PlacedRow, type SheetColumn, type SheetValue } from './sheet.ts';

/** Like `NewId`. The `scope` is the place in the sheet, so that ids can stay the same when other rows are left out. */
export type ScopedId = (type: string, scope?: string) => string;

/** A design that has a cell for each value of a sheet, as far as one can be added. The rows have the keys of its table. */
export interface Grown {
  readonly design: Design;
  readonly rows: readonly PlacedRow[];
  readonly rowKeys: readonly (string | undefined)[];
}

interface Matched {
  readonly table: HostTable;
  readonly rows: readonly PlacedRow[];
  readonly targets: readonly RowTarget[];
  readonly columns: readonly SheetColumn[] | undefined;
}

/** Adds the servers, disks, networks and addresses of a sheet. A new server joins the cluster, pool or tier whose hostnames it continues. */
export function addMissing(engine: EditorEngine, design: Design, matched: Matched, newId: ScopedId): Grown {
  const { table, rows, targets, columns } = matched;
  const { index } = engine.analyze(design);
  const names = rows.map((row) => textFor(row, HOST_NAME_COLUMN.key));
  const rowKeys = targets.map((row) => (typeof row === 'number' ? table.rows[row]?.key : undefined));
  const filled = new Set(table.cells.map(({ row, column }) => `${row.key} ${column.key}`));
  const hasAddresses = rows.some(({ values }) =>
    values.some(({ target }) => target?.startsWith('new ') === true || index.find(Network, target)),
  );
  const networkIds = new Map<string, string>();
  const keyOf = ({ target, subnet }: SheetValue): string | undefined => networkIds.get(`${target} ${subnet}`) ?? target;
  let scope = '';
  const tree = engine.nesting(design);
  const series = groupBy(index.all(Server), ({ id, hostName }) =>
    hostNamePattern(names[rowKeys.indexOf(id)] || hostName),
  );
  const add = buildEdit(engine.catalog, (builder) => {
    // With addresses, the sheet says which servers are in its networks.
    const addServer = createServerAdder(builder, !hasAddresses);
    for (const [nth, hostName] of names.entries()) {
      if (targets[nth] !== 'new server') continue;
      scope = `${rows[nth]?.line}`;
      // A name that it does not accept is entered afterward, which reports it in its cell.
      rowKeys[nth] = addServer(hostName).id;
    }
    const withServers = builder.index;
    let addable = addableColumns(withServers);
    const notesOf = new Map<string, string>();
    for (const [nth, { line, values }] of rows.entries()) {
      const host = withServers.get(rowKeys[nth]);
      for (const value of values) {
        scope = `${line}-${value.at}`;
        const column = addable.find(({ key }) => key === keyOf(value));
        const networkId =
          isA(Server, host) && !filled.has(`${host.id} ${column?.key}`) && column?.add(builder, host.id);
        if (!networkId) continue;
        networkIds.set(`${value.target} ${value.subnet}`, networkId);
        addable = addableColumns(builder.index);
      }
      if (!host) continue;
      const old = notesOf.get(host.id) ?? host.note;
      const notes = values
        .flatMap(({ at, target, text }) => (target === NOTE ? `${columns?.[at]?.title}: ${text}` : []))
        .filter((note) => !old?.includes(note));
      if (notes.length === 0) continue;
      const note = [old ?? [], notes].flat().join('\n').slice(0, MAX_NOTE_LENGTH);
      notesOf.set(host.id, note);
      builder.patch(host, { note });
    }
  });
  const added = add(design, (type) => newId(type, scope));
  const joins = names.flatMap((name, at) => {
    const pattern = targets[at] === 'new server' ? hostNamePattern(name) : undefined;
    const [containerId = '', ...others] = new Set(
      pattern === undefined ? [] : series.get(pattern)?.map(({ id }) => tree.containerOf(id)),
    );
    if (others.length > 0 || !containerMembers(index).has(containerId)) return [];
    return { id: rowKeys[at] ?? '', containerId, newId: (type: string) => newId(type, `${rows[at]?.line}`) };
  });
  return {
    design: engine.moveAll(joins)(added, (type) => newId(type, scope)),
    rows: rows.map(({ line, values }) => ({ line, values: values.map((one) => ({ ...one, target: keyOf(one) })) })),
    rowKeys,
  };
}
