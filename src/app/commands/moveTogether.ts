import type { Edit } from '#core/edits/edit.ts';
import { allow, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';

/** Moves several elements to the first element's target. The verdict is that of the first. Elements stay in a container that moves, and where they are if the target refuses them. */
export function moveTogether(
  design: Design,
  verdict: Verdict,
  [firstId, ...others]: readonly ElementId[],
  targetId: ElementId | undefined,
): Verdict {
  const tree = engine.nesting(design);
  const moved = new Set([firstId, ...others]);
  const isCarried = (id: ElementId): boolean => {
    const outerId = tree.containerOf(id);
    return outerId !== undefined && (moved.has(outerId) || isCarried(outerId));
  };
  const taken = others.filter((id) => !isCarried(id) && engine.dropVerdict(design, { move: id }, targetId).ok);
  if (!verdict.ok || taken.length === 0) return verdict;
  const edit: Edit = (current, newId) =>
    taken.reduce(
      (next, id) => {
        const more = engine.dropVerdict(next, { move: id }, targetId);
        return more.ok ? more.edit(next, newId) : next;
      },
      verdict.edit(current, newId),
    );
  return allow(`${verdict.label} (and ${taken.length} more)`, edit);
}
