import { elementCount } from '../state/elementCount.ts';
import { useShell } from '../state/shellState.ts';
import { useEditor } from '../state/store.ts';

/** True while the start page is shown in place of the editor. */
export function useIsStartPage(): boolean {
  const startedEmpty = useShell((state) => state.startedEmpty);
  const startOver = useShell((state) => state.startOver);
  return useEditor(
    ({ history: { present } }) => (elementCount(present) === 0 && !startedEmpty) || startOver === present.elements,
  );
}
