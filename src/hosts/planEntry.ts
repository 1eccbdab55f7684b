import type { Edit, NewId } from '#core/edits/edit.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import type { ScopedId } from './addMissing.ts';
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
export function planEntry(engine: EditorEngine, design: Design, entry: Entry, newId: ScopedId): EntryPlan {
  const all = entry.reduce<Paste>(
    (sum, part) => {
      const next: Paste =
        'text' in part
          ? readPaste(engine, sum.design, part, newId)
          : {
              design: sum.design,
              changes: 'splitsNetworks' in part ? new Map() : part,
              origins: new Map(),
              unplaced: [],
            };
      const merged = {
        design: next.design,
        changes: new Map([...sum.changes, ...next.changes]),
        origins: 'text' in part ? next.origins : sum.origins,
        unplaced: [...sum.unplaced, ...next.unplaced],
        reading: 'text' in part ? next.reading : sum.reading,
      };
      return 'splitsNetworks' in part || next.isSplitBySite
        ? { ...merged, design: withSplits(engine, merged, newId) }
        : merged;
    },
    { design, changes: new Map(), origins: new Map(), unplaced: [] },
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

/** The lines of the sheet whose rows cannot be applied. */
export function faultyLines({ problems, origins, unplaced }: EntryPlan): readonly number[] {
  const lines = [...problems.map(({ cell }) => origins.get(cell.key)), ...unplaced].flatMap((one) => one?.line ?? []);
  return [...new Set(lines)].toSorted((a, b) => a - b);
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
