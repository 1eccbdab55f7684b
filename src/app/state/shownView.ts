import { patchView, type ViewPatch } from '#core/edits/patchView.ts';
import type { Design, View } from '#core/model/design.ts';
import { viewAt } from '#core/model/views.ts';
import { shownPosition, useEditor } from './store.ts';

/** The view on the screen, as a version of the open design has it. */
export function shownView(design: Design): View {
  return viewAt(design, shownPosition());
}

export function useShownView(): View {
  return useEditor(({ history, viewPosition }) => viewAt(history.present, viewPosition));
}

export function patchShownView(design: Design, patch: ViewPatch): Design {
  return patchView(design, patch, shownPosition());
}
