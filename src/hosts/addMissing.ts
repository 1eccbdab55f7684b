import { isUnclaimed } from '#core/claims/allocate.ts';
import { inSequence, type Edit, type NewId } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import type { Design } from '#core/model/design.ts';
import { isA } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import { isHostName } from '#core/network/isHostName.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import {
  HOST_NAMES,
  HOST_NAME_COLUMN,
  Server,
  addServer,
  addableColumns,
  hostNamePattern,
} from '#kinds/common/index.ts';
import type { HostTable } from './hostTable.ts';
import type { RowTarget } from './matchRows.ts';
import { NOTE, type Sheet } from './readSheet.ts';

/** A design that has a cell for each value of a sheet, as far as one can be added, with the keys of the sheet's rows and columns in its table. */
export interface Grown {
  readonly design: Design;
  readonly rowKeys: readonly (string | undefined)[];
  readonly columnKeys: readonly (string | undefined)[];
}

interface Matched {
  readonly table: HostTable;
  readonly sheet: Sheet;
  readonly rows: readonly RowTarget[];
}

/** Adds the servers, disks, networks and addresses of a sheet. A new server joins the cluster, pool or tier whose hostnames it continues. */
export function addMissing(engine: EditorEngine, design: Design, { table, sheet, rows }: Matched, newId: NewId): Grown {
  const { index } = engine.analyze(design);
  const names = sheet.rows.map(({ values }) => values[sheet.targets.indexOf(HOST_NAME_COLUMN.key)] ?? '');
  const rowKeys = rows.map((row) => (typeof row === 'number' ? table.rows[row]?.key : undefined));
  const columnKeys = [...sheet.targets];
  const columns = new Map(addableColumns(index).map((column) => [column.key, column]));
  const tree = engine.nesting(design);
  const series = groupBy(index.all(Server), ({ id, hostName }) =>
    hostNamePattern(names[rowKeys.indexOf(id)] || hostName),
  );
  const add = buildEdit(engine.catalog, (builder) => {
    for (const [at, hostName] of names.entries()) {
      if (rows[at] !== 'new server') continue;
      // Any other name is entered afterward, which reports it in its cell.
      const isValid = isHostName(hostName) && isUnclaimed(builder.index, { namespace: HOST_NAMES }, hostName);
      rowKeys[at] = addServer(builder, isValid ? { hostName } : {}).id;
    }
    for (const [nth, { values }] of sheet.rows.entries()) {
      const host = builder.index.get(rowKeys[nth]);
      for (const [at, key = ''] of sheet.targets.entries()) {
        if (values[at] && isA(Server, host)) columnKeys[at] = columns.get(key)?.add(builder, host.id) ?? key;
      }
      const notes = values
        .flatMap((value, at) =>
          value && sheet.targets[at] === NOTE ? [sheet.titles?.[at], value].filter(Boolean).join(': ') : [],
        )
        .filter((line) => !host?.note?.includes(line));
      if (host && notes.length > 0)
        builder.patch(host, { note: [host.note ?? [], notes].flat().join('\n').slice(0, MAX_NOTE_LENGTH) });
    }
  });
  const joins = names.map((name, at): Edit => (current) => {
    const pattern = rows[at] === 'new server' ? hostNamePattern(name) : undefined;
    const [groupId, ...others] = new Set(
      pattern === undefined ? [] : series.get(pattern)?.map(({ id }) => tree.containerOf(id)),
    );
    const verdict =
      others.length === 0 &&
      containerMembers(index).has(groupId ?? '') &&
      engine.dropVerdict(current, { move: rowKeys[at] ?? '' }, groupId);
    return verdict && verdict.ok ? verdict.edit(current, newId) : current;
  });
  return { design: inSequence([add, ...joins])(design, newId), rowKeys, columnKeys };
}
