import { createStore } from '../ui/createStore.ts';
import { afterDiagram } from './afterDiagram.ts';
import { useEditor, type EditorState } from './store.ts';

/** The editor's state for the small parts of the page that must not delay the diagram. It changes after the diagram's frame. */
export const useShownEditor = createStore<EditorState>(useEditor.getState);

let isWaiting = false;
useEditor.subscribe(() => {
  if (isWaiting) return;
  isWaiting = true;
  afterDiagram(() => {
    isWaiting = false;
    useShownEditor.setState(useEditor.getState());
  });
});
