import type { Edit, NewId } from '#core/edits/edit.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { hostTable, type CellChanges } from './hostTable.ts';
import { planHostChanges, type HostPlan } from './planHostChanges.ts';
import { readPaste, type Paste, type Pasted } from './readPaste.ts';
import type { SiteSubnet } from './findSplits.ts';
import { findSplits } from './findSplits.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { addSubnet, COLUMN_RANK } from '#kinds/common/index.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { withFollowUpEdits } from '#engine/withFollowUpEdits.ts';

/** What the user has pasted and typed into the host table, in order. */
export type Entry = readonly (Pasted | CellChanges | { readonly splitsNetworks: true })[];

export interface EntryPlan extends Paste, HostPlan {
  /** The subnets that would make room for the entered addresses, if the user agrees to split their networks. */
  readonly splits: readonly SiteSubnet[];
}

/** Plans all of an entry as one edit. The result's `design` has the new rows and columns, and `edit` fills them. */
export function planEntry(engine: EditorEngine, design: Design, entry: Entry, newId: NewId): EntryPlan {
  const all = entry.reduce<Paste>(
    (sum, part) => {
      if ('splitsNetworks' in part) return { ...sum, design: withSplits(engine, sum, newId) };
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
  return {
    ...all,
    ...plan,
    splits: plan.problems.length > 0 ? splitsAfter(engine, all.design, plan.edit) : [],
    edit: (_design, ids) => markEntered(engine.catalog, plan.edit(all.design, ids), given),
  };
}

function splitsAfter(engine: EditorEngine, design: Design, edit: Edit): readonly SiteSubnet[] {
  return findSplits(engine.analyze(edit(design, sequentialIds(design.elements))).index);
}

/** The locations are entered first, because the same sheet can add the sites. */
function withSplits(engine: EditorEngine, { design, changes }: Paste, newId: NewId): Design {
  const keys = new Set(
    hostTable(engine, design).cells.flatMap(({ key, column }) => (column.rank === COLUMN_RANK.location ? key : [])),
  );
  const located = planHostChanges(engine, design, new Map([...changes].filter(([key]) => keys.has(key)))).edit(
    design,
    newId,
  );
  const splits = splitsAfter(engine, located, planHostChanges(engine, located, changes).edit);
  const add = buildEdit(engine.catalog, (builder) => {
    for (const { network, site, cidr } of splits) addSubnet(builder, network, site, cidr);
  });
  return withFollowUpEdits(engine.kinds, engine.analyze).edit(add)(located, newId);
}
