import { patchViews } from '#core/edits/patchView.ts';
import type { Design, DrawingStyle } from '#core/model/design.ts';
import { LOOK_TITLES, lookChoiceOf, type LookChoice } from '#core/model/look.ts';
import { printLook } from '#core/model/printLook.ts';
import { STYLE_NAMES, styleFields, styleOf, STYLES, viewAt } from '#core/model/views.ts';
import { readPreference, savePreference } from '#platform/persistence/preferences.ts';
import { patchShownView } from './shownView.ts';
import { commit, notify, replaceDesign, useEditor, type EditorState } from './store.ts';
import { createStore } from '../ui/createStore.ts';

interface DiagramChoices {
  readonly style: DrawingStyle;
  readonly hasLegend: boolean;
}

/** The style that the user chose last. */
const KEY = 'quorate-style';

/** The style of the diagram on the screen, and whether its legend is shown. */
export const useDiagramStyle = createStore<DiagramChoices>(() => ({
  style: ownStyle(useEditor.getState()) ?? chosenStyle(),
  hasLegend: false,
}));

function ownStyle({ history: { present }, viewPosition }: EditorState): DrawingStyle | undefined {
  return styleOf(present, viewAt(present, viewPosition));
}

/** The style that was on the screen when the view last specified none. Undo returns to it. */
let unspecified = chosenStyle();

// The style follows the view. Only a read-only design can be shown in another one.
useEditor.subscribe((now, before) => {
  const [own, former] = [ownStyle(now), ownStyle(before)];
  if (now.designId !== before.designId) unspecified = chosenStyle();
  else if (former === undefined) unspecified = useDiagramStyle.getState().style;
  if (own !== former || now.viewPosition !== before.viewPosition || now.designId !== before.designId)
    useDiagramStyle.setState({ style: own ?? unspecified });
});

/** Changes the style on the screen, and saves it in the view, so that a reload, a link and the command keep it. */
export function setDiagramStyle(style: DrawingStyle): void {
  if (!useEditor.getState().readOnly && style !== useDiagramStyle.getState().style)
    commit(`Set the style of the view to ${STYLE_NAMES[style]}`, (design) =>
      patchShownView(design, styleFields(style)),
    );
  useDiagramStyle.setState({ style });
  savePreference(KEY, style);
}

/** Changes the look of all views. */
export function setLook(look: LookChoice): void {
  commit(typeof look === 'string' ? `Set the look to ${LOOK_TITLES[look]}` : 'Change the look', (design) =>
    printLook(lookChoiceOf(design)) === printLook(look) ? design : { ...design, look },
  );
}

/** Opens a new design in the style that the user chose last. */
export function replaceInChosenStyle(label: string, design: Design): void {
  const style = chosenStyle();
  // Some of several views need Workbench.
  const hasOwnStyles = design.views !== undefined && style === 'docs';
  replaceDesign(label, hasOwnStyles ? design : patchViews(design, () => styleFields(style)));
}

export function chosenStyle(): DrawingStyle {
  return readPreference(KEY, STYLES, 'docs');
}

export const GRAPHVIZ_PLACES = 'Graphviz decides where the boxes go.';

/** Reports that boxes cannot be placed in Graphviz's picture, and offers the Workbench style. */
export function offerArrangedStyle(): void {
  notify(`${GRAPHVIZ_PLACES} You can place them in the Workbench style.`, 'bad', {
    label: 'Switch to Workbench',
    run: () => {
      setDiagramStyle('workbench');
      notify('Switched to the Workbench style.');
    },
  });
}

/** Shows or hides the legend below the diagram. */
export function toggleLegend(): void {
  useDiagramStyle.setState(({ hasLegend }) => ({ hasLegend: !hasLegend }));
}
