import { startTransition, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ElementId } from '#core/model/element.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { afterDiagram } from './afterDiagram.ts';
import { useEditor } from './store.ts';
import { useAnalysis } from './useAnalysis.ts';
import { createStore } from '../ui/createStore.ts';

/** The design and the selection that a pane shows. They always belong together. */
export interface ShownState {
  readonly analysis: Analysis;
  readonly selection: readonly ElementId[];
}

/** The number of calls of `showCurrentState`. */
const useCatchUps = createStore<number>(() => 0);

/**
 * Updates the panes that still wait for the diagram. Call it before moving the focus into a pane: its controls may belong to
 * the previous selection, and would be replaced under the focus.
 */
export function showCurrentState(): void {
  flushSync(() => useCatchUps.setState((count) => count + 1, true));
}

/**
 * The design and selection for a pane. Updates wait for the diagram and skip outdated states, unless the focused element matches `leader`.
 * Pass the result to a memoized component.
 */
export function useShownState(leader?: string): ShownState {
  const analysis = useAnalysis();
  const selection = useEditor((state) => state.selection);
  const current = useMemo(() => ({ analysis, selection }), [analysis, selection]);
  const [caughtUp, setCaughtUp] = useState(current);
  const [deferred, setDeferred] = useState({ state: current, after: caughtUp });
  // A transition that began before the pane caught up would take it back to an earlier selection.
  const shown = deferred.after === caughtUp ? deferred.state : caughtUp;
  const catchUps = useCatchUps();
  const [seenCatchUps, setSeenCatchUps] = useState(catchUps);
  if (seenCatchUps !== catchUps) setSeenCatchUps(catchUps);
  const follows = seenCatchUps === catchUps && !(leader && document.activeElement?.matches(leader));
  if (!follows && shown !== current) setCaughtUp(current);
  useEffect(() => {
    if (shown === current) return undefined;
    const cancel = afterDiagram(() => startTransition(() => setDeferred({ state: current, after: caughtUp })));
    const catchUpOnTab = ({ key }: KeyboardEvent): void => {
      if (key === 'Tab') showCurrentState();
    };
    // Otherwise a field could start an edit from an outdated value, which Esc would restore.
    const catchUpOnEntry = ({ target }: FocusEvent): void => {
      if (leader && target instanceof Element && target.matches(leader)) showCurrentState();
    };
    addEventListener('keydown', catchUpOnTab, { capture: true });
    addEventListener('focusin', catchUpOnEntry, { capture: true });
    return () => {
      cancel();
      removeEventListener('keydown', catchUpOnTab, { capture: true });
      removeEventListener('focusin', catchUpOnEntry, { capture: true });
    };
  }, [shown, current, caughtUp, leader]);
  return follows ? shown : current;
}
