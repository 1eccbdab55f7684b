import { putElements } from '#core/edits/edit.ts';
import { releaseFromViews, withSuccessor, withViews } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { viewsOf } from '#core/model/views.ts';
import { Arrow } from '#kinds/common/index.ts';

/** Restores the arrows and views of `before` after a change that replaced elements. What referred to one now refers to its successor. */
export function keepSketch(before: DesignIndex, design: Design, successors: ReadonlyMap<ElementId, ElementId>): Design {
  const gone = new Set(before.elements.flatMap(({ id }) => (design.elements[id] ? [] : id)));
  const [fallbackId = ''] = successors.values();
  const follow = (id: ElementId): ElementId => (gone.has(id) ? (successors.get(id) ?? fallbackId) : id);
  const arrows = before
    .all(Arrow)
    .filter(({ id }) => gone.has(id))
    .map((arrow) => ({ ...arrow, fromId: follow(arrow.fromId), toId: follow(arrow.toId) }))
    .filter(({ fromId, toId }) => fromId !== toId);
  for (const { id } of arrows) gone.delete(id);
  const heirs = new Map(
    [...successors].flatMap(([id, next]) => (gone.has(id) && !before.get(next) ? [[next, id]] : [])),
  );
  const restored = withViews(putElements(design, arrows), viewsOf(before.design));
  return releaseFromViews(
    [...heirs].reduce((current, [id, formerId]) => withSuccessor(current, id, formerId), restored),
    gone,
  );
}
