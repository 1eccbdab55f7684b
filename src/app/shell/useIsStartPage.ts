import { useShell } from '../state/shellState.ts';
import { useEditor } from '../state/store.ts';

/** True while the start page is shown in place of the editor. */
export function useIsStartPage(): boolean {
  const elements = useEditor((state) => state.history.present.elements);
  const { startedEmpty, startOver } = useShell();
  const isEmpty = Object.keys(elements).length === 0;
  return (isEmpty && !startedEmpty) || startOver === elements;
}
