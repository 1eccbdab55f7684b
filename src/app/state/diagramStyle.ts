import { viewAt } from '#core/model/views.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import { patchShownView, shownView } from './shownView.ts';
import { commit, currentDesign, useEditor } from './store.ts';
import { createStore } from '../ui/createStore.ts';

interface DiagramChoices {
  readonly style: DrawingStyle;
  readonly hasLegend: boolean;
}

/** The style of the diagram on the screen, and whether its legend is shown. */
export const useDiagramStyle = createStore<DiagramChoices>(() => ({ style: 'workbench', hasLegend: false }));

// The style follows the view. The only view of a design need not have one, and then the style lasts until the page is closed.
useEditor.subscribe((now, before) => {
  const [own, earlier] = [now, before].map(
    ({ history: { present }, viewPosition }) => viewAt(present, viewPosition).style ?? (present.views && 'workbench'),
  );
  const hasSwitched = now.viewPosition !== before.viewPosition || now.designId !== before.designId;
  if (own !== earlier || (own !== undefined && hasSwitched)) useDiagramStyle.setState({ style: own ?? 'workbench' });
});

/** Changes the style on the screen, and that of the view if it has its own. */
export function setDiagramStyle(style: DrawingStyle): void {
  const design = currentDesign();
  const isSaved = (design.views ?? shownView(design).style) !== undefined && !useEditor.getState().readOnly;
  if (isSaved) commit(`Set the style of the view to ${style}`, (present) => patchShownView(present, { style }));
  useDiagramStyle.setState({ style });
}

/** Shows or hides the legend below the diagram. */
export function toggleLegend(): void {
  useDiagramStyle.setState(({ hasLegend }) => ({ hasLegend: !hasLegend }));
}
