import { useShallow } from 'zustand/react/shallow';
import { layersHiddenIn, LAYER_PRESETS, presetForHiddenLayers, type LayerPreset } from '#diagram/model/layerPresets.ts';
import { setLayersShown, withHiddenLayers } from '#diagram/model/setLayers.ts';
import { engine } from '#engine/editorEngine.ts';
import { useDiagramStyle } from '../state/diagramStyle.ts';
import { commit, currentDesign, shownPosition, useEditor } from '../state/store.ts';

/** The diagram layers that can be hidden, from all kinds. */
export const LAYERS = engine.kinds.flatMap((kind) => kind.layers);

/** Shows the layers of a preset view, as one undo step. */
export function showPreset(view: LayerPreset): void {
  commit(`Show ${LAYER_PRESETS[view].title.toLowerCase()} in the diagram`, (design) =>
    withHiddenLayers(design, layersHiddenIn(view, LAYERS), shownPosition()),
  );
}

/** Shows or hides one layer. */
export function toggleLayer({ id, label }: (typeof LAYERS)[number]): void {
  const isHidden = engine.hiddenLayers(currentDesign(), useDiagramStyle.getState().style, shownPosition()).includes(id);
  const name = label.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase());
  commit(`${isHidden ? 'Show' : 'Hide'} ${name} in the diagram`, (design) =>
    setLayersShown(design, [id], isHidden, shownPosition()),
  );
}

/** The preset view that matches the visible layers. Undefined for a custom selection. */
export function presetOf(hiddenLayers: readonly string[]): LayerPreset | undefined {
  return presetForHiddenLayers(hiddenLayers, LAYERS);
}

/** The layers that the diagram on the screen omits. */
export function useHiddenLayers(): readonly string[] {
  const style = useDiagramStyle((state) => state.style);
  return useEditor(
    useShallow(({ history, viewPosition }) => engine.hiddenLayers(history.present, style, viewPosition)),
  );
}
