import { useEffect, useState } from 'react';
import type { Action } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { Engine } from '#engine/addRules.ts';
import { useFindingsOf, withRules } from '../../state/findings/checkedAnalysis.ts';

/** The pause before each trial, in milliseconds. A trial costs as much as an edit, so it must not delay typing or selecting. */
const PAUSE = 150;

/** The steps, without those that break an invariant. They are tried in the background, once the design has been checked. */
export function useSafeSteps(design: Design, steps: readonly Action[]): readonly Action[] {
  const [unsafe, setUnsafe] = useState<readonly string[]>([]);
  const isChecked = useFindingsOf(design) !== undefined;
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const tryNext = ([step, ...rest]: readonly Action[]): void => {
      if (!step) return;
      const run = (engine: Engine): void => {
        const isSafe = engine.keepsInvariants(design, step.edit);
        setUnsafe((labels) => {
          if (labels.includes(step.label) !== isSafe) return labels;
          return isSafe ? labels.filter((label) => label !== step.label) : [...labels, step.label];
        });
        tryNext(rest);
      };
      timer = setTimeout(() => withRules(run), PAUSE);
    };
    if (isChecked) tryNext(steps);
    return () => clearTimeout(timer);
  }, [design, steps, isChecked]);
  return steps.filter(({ label }) => !unsafe.includes(label));
}
