import { engine } from '#engine/editorEngine.ts';
import { useDiagramStyle } from './diagramStyle.ts';
import { setEditHooks, shownPosition } from './store.ts';

/** Makes the store describe each edit, and show what it adds or connects in the view on the screen. */
export function connectEngine(): void {
  setEditHooks({
    describe: engine.describeEdit,
    reveal: (before, after, origin) =>
      engine.revealEdit(before, after, { style: useDiagramStyle.getState().style, at: shownPosition(), ...origin }),
  });
}
