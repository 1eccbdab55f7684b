import { patchView } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import { viewAt } from '#core/model/views.ts';

/** Shows or hides layers of the view at a position, in both styles. The other layers keep their defaults. */
export function setLayersShown(design: Design, ids: readonly string[], isShown: boolean, at = 0): Design {
  const { hiddenLayers, shownLayers } = viewAt(design, at);
  const updated = (list: readonly string[], isListed: boolean): string[] =>
    isListed ? [...new Set([...list, ...ids])] : list.filter((id) => !ids.includes(id));
  return patchView(
    design,
    { hiddenLayers: updated(hiddenLayers, !isShown), shownLayers: shownLayers && updated(shownLayers, isShown) },
    at,
  );
}

/** Hides exactly these layers of the view at a position, in both styles. */
export function withHiddenLayers(design: Design, hiddenLayers: readonly string[], at = 0): Design {
  return patchView(design, { hiddenLayers, shownLayers: undefined }, at);
}
