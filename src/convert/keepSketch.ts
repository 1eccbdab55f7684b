import { putElements } from '#core/edits/edit.ts';
import {
  patchViews,
  releaseFromViews,
  withoutDeleted,
  withPatch,
  withSuccessor,
  withViews,
} from '#core/edits/patchView.ts';
import type { Appearances } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { type ElementId, isA } from '#core/model/element.ts';
import { deletedNames, eventsIn, viewAt, viewsOf } from '#core/model/views.ts';
import { Arrow, Mount } from '#kinds/common/index.ts';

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
  const restored = patchViews(withViews(putElements(design, arrows), viewsOf(before.design)), ({ appearance }) => ({
    appearance: { ...splitAppearance(before, design, appearance), ...appearance },
  }));
  const followed = [...heirs].reduce((current, [id, formerId]) => withSuccessor(current, id, formerId), restored);
  return withoutLostViews(before.design, releaseFromViews(followed, gone));
}

/** Removes the views whose failure can no longer happen, or that have nothing left to show. The first view only loses its scenario and caption. */
function withoutLostViews(before: Design, design: Design): Design {
  const views = viewsOf(design).flatMap((view, at) => {
    const former = viewAt(before, at);
    if (deletedNames(design, view).length <= deletedNames(before, former).length) return view;
    const patch = withoutDeleted(design, view);
    const isLost =
      eventsIn(design, view.scenario).length < (view.scenario?.length ?? 0) || (view.selection && !patch.selection);
    if (!isLost) return withPatch(view, patch);
    return at === 0 ? withPatch(view, { ...patch, scenario: undefined, caption: undefined }) : [];
  });
  return withViews(design, views);
}

/** A mount that failed over can become one on each server. Each new mount looks like the former one at its path. */
function splitAppearance(before: DesignIndex, { elements }: Design, all: Appearances = {}): Appearances {
  const added = Object.values(elements)
    .filter((element) => isA(Mount, element))
    .filter(({ id }) => !before.get(id));
  return Object.fromEntries(
    Object.entries(all).flatMap(([key, own]) =>
      added.flatMap(({ id, path }) => (before.find(Mount, key)?.path === path ? [[id, own]] : [])),
    ),
  );
}
