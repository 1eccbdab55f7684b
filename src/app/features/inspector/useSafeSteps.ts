import { useEffect, useState } from 'react';
import type { Action } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import { engine as editor } from '#engine/editorEngine.ts';
import { useFindingsOf, withRules } from '../../state/findings/checkedAnalysis.ts';
import { runInSlices } from '../../state/runInSlices.ts';
import { isTyping } from '../../ui/isTyping.ts';

/** The pause before each trial, in milliseconds. */
const PAUSE = 150;
/** In a larger design, the edit of a trial takes long enough to delay the user's next one. */
const MAX_ELEMENTS = 500;

/**
 * The steps, without those that break an invariant. They are tried in the background, once the design has been checked. A trial costs as much as an
 * edit, so it waits while a field has the focus. `applyNextStep` refuses an unsafe step that has not been tried.
 */
export function useSafeSteps(design: Design, steps: readonly Action[]): readonly Action[] {
  const [unsafeIds, setUnsafeIds] = useState<readonly string[]>([]);
  const isChecked = useFindingsOf(design) !== undefined;
  useEffect(() => {
    const controller = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const schedule = (at: number): void => {
      const step = steps[at];
      if (!step) return;
      const onDone = (breach: string | undefined): void => {
        setUnsafeIds((ids) => {
          if (ids.includes(step.id) === (breach !== undefined)) return ids;
          return breach === undefined ? ids.filter((id) => id !== step.id) : [...ids, step.id];
        });
        schedule(at + 1);
      };
      timer = setTimeout(() => {
        if (isTyping(document.activeElement)) schedule(at);
        else withRules((engine) => runInSlices(engine.findBreach(design, step.edit), controller.signal, onDone));
      }, PAUSE);
    };
    if (isChecked && editor.analyze(design).index.elements.length <= MAX_ELEMENTS) schedule(0);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [design, steps, isChecked]);
  return steps.filter(({ id }) => !unsafeIds.includes(id));
}
