import type { Edit } from '#core/edits/edit.ts';
import { markInvented } from '#core/edits/valueOrigins.ts';
import { mapEdit, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';

/** Wraps user edits so that the follow-up changes of the kinds are part of the same undo step. New values are examples, unless they are `typed`. */
export function withFollowUpEdits(
  kinds: readonly Kind[],
  analyze: (design: Design) => Analysis,
): { edit(edit: Edit, values?: 'typed'): Edit; verdict(verdict: Verdict): Verdict } {
  const settled =
    (edit: Edit, values?: 'typed'): Edit =>
    (design, newId) => {
      const after = edit(design, newId);
      if (after === design) return after;
      const followed = kinds.reduce(
        (current, kind) => kind.edits.settle?.(analyze(design), analyze(current))(current, newId) ?? current,
        after,
      );
      return markInvented(analyze(design).index.catalog, values === 'typed' ? after : design, followed, 'keep');
    };
  return { edit: settled, verdict: (verdict) => mapEdit(verdict, settled) };
}
