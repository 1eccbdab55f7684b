import type { NewId } from '#core/edits/edit.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { hostTable, type CellChanges } from './hostTable.ts';
import { planHostChanges, type HostPlan } from './planHostChanges.ts';
import { readPaste, type Paste, type Pasted } from './readPaste.ts';

/** What the user has pasted and typed into the host table, in order. */
export type Entry = readonly (Pasted | CellChanges)[];

export interface EntryPlan extends Paste, HostPlan {}

/** Plans all of an entry as one edit. The result's `design` has the new rows and columns, and `edit` fills them. */
export function planEntry(engine: EditorEngine, design: Design, entry: Entry, newId: NewId): EntryPlan {
  const all = entry.reduce<Paste>(
    (sum, part) => {
      const next =
        'text' in part
          ? readPaste(engine, sum.design, part, newId)
          : { design: sum.design, changes: part, unplaced: [], unknown: [] };
      return {
        design: next.design,
        changes: new Map([...sum.changes, ...next.changes]),
        unplaced: [...sum.unplaced, ...next.unplaced],
        unknown: [...sum.unknown, ...next.unknown],
      };
    },
    { design, changes: new Map(), unplaced: [], unknown: [] },
  );
  const plan = planHostChanges(engine, all.design, all.changes);
  // The value of a new cell is the user's, even if it equals the default.
  const given = hostTable(engine, all.design).cells.filter(
    ({ key, elementId }) => all.changes.has(key) && !design.elements[elementId],
  );
  return { ...all, ...plan, edit: (_design, ids) => markEntered(engine.catalog, plan.edit(all.design, ids), given) };
}
