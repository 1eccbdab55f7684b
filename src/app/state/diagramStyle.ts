import type { Design } from '#core/model/design.ts';
import { patchView } from '#core/edits/patchView.ts';
import { STYLE_NAMES, styleIdOf, styleOf, styleWithId, viewAt, type StyleId } from '#core/model/views.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import { readPreference, savePreference } from '#platform/persistence/preferences.ts';
import { patchShownView, shownView } from './shownView.ts';
import { commit, currentDesign, notify, replaceDesign, useEditor, type EditorState } from './store.ts';
import { createStore } from '../ui/createStore.ts';

interface DiagramChoices {
  readonly style: DrawingStyle;
  readonly graphviz: boolean;
  readonly hasLegend: boolean;
}

/** The style that the user chose last. */
const KEY = 'quorate-style';

/** The style of the diagram on the screen, and whether its legend is shown. */
export const useDiagramStyle = createStore<DiagramChoices>(() => ({
  ...styleWithId(ownStyle(useEditor.getState()) ?? 'workbench'),
  hasLegend: false,
}));

function ownStyle({ history: { present }, viewPosition }: EditorState): StyleId | undefined {
  const view = viewAt(present, viewPosition);
  const style = styleOf(view) ?? (present.views && 'workbench');
  return style && styleIdOf(style, view.graphviz);
}

// The style follows the view. The only view of a design need not have one, and then the style lasts until the page is closed.
useEditor.subscribe((now, before) => {
  const own = ownStyle(now);
  const hasSwitched = now.viewPosition !== before.viewPosition || now.designId !== before.designId;
  // Only a read-only design shows Graphviz without saving that.
  const isForeign = own !== undefined || useDiagramStyle.getState().graphviz;
  if (own !== ownStyle(before) || (isForeign && hasSwitched)) useDiagramStyle.setState(styleWithId(own ?? 'workbench'));
});

/** Changes the style on the screen, and that of the view if it has its own. Graphviz is always saved, so that a reload and a link keep it. */
export function setDiagramStyle(id: StyleId): void {
  const [design, chosen] = [currentDesign(), styleWithId(id)];
  const view = shownView(design);
  if (!useEditor.getState().readOnly && (chosen.graphviz || (design.views ?? styleOf(view)) !== undefined)) {
    // The only view then has no style again, which also is the command's default.
    const isReset = id === 'workbench' && view.graphviz === true && !design.views;
    const patch = isReset ? { style: undefined, graphviz: undefined } : chosen;
    commit(`Set the style of the view to ${STYLE_NAMES[id]}`, (present) => patchShownView(present, patch));
  }
  useDiagramStyle.setState(chosen);
  savePreference(KEY, id);
}

/** Opens a new design in the style that the user chose last. `otherwise` applies until there is such a choice. */
export function replaceInChosenStyle(label: string, design: Design, otherwise?: StyleId): void {
  const chosen = chosenStyle(otherwise);
  // Several views have their own styles.
  if (design.views) return replaceDesign(label, design);
  replaceDesign(label, chosen.graphviz ? patchView(design, chosen) : design);
  useDiagramStyle.setState(chosen);
}

export function chosenStyle(otherwise: StyleId = 'workbench'): Omit<DiagramChoices, 'hasLegend'> {
  return styleWithId(readPreference(KEY, Object.keys(STYLE_NAMES) as StyleId[], otherwise));
}

export const GRAPHVIZ_PLACES = 'Graphviz decides where the boxes go.';

/** Says that boxes cannot be placed in Graphviz's picture, and offers the same style as Quorate arranges it. */
export function offerArrangedStyle(): void {
  const { style } = useDiagramStyle.getState();
  const name = STYLE_NAMES[style];
  notify(`${GRAPHVIZ_PLACES} You can place them in the ${name} style.`, 'bad', {
    label: `Switch to ${name}`,
    run: () => {
      setDiagramStyle(style);
      notify(`Switched to the ${name} style.`);
    },
  });
}

/** Shows or hides the legend below the diagram. */
export function toggleLegend(): void {
  useDiagramStyle.setState(({ hasLegend }) => ({ hasLegend: !hasLegend }));
}
