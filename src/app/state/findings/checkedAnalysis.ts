import { create } from 'zustand';
import type { Finding } from '../../../core/rules/rule.ts';
import type { Analysis } from '../../../engine/createEngine.ts';
import { afterFrame } from '../../ui/afterFrame.ts';
import { currentDesign, useEditor } from '../store.ts';

const NO_FINDINGS: readonly Finding[] = [];

/** The newest analysis on which the rules have run. It lags behind the design after an edit, and is undefined at first. */
export const useChecked = create<{ readonly analysis: Analysis | undefined }>(() => ({ analysis: undefined }));

/** The findings to display. They may belong to an earlier design, so they must not enable a download or a fix. */
export function useFindings(): readonly Finding[] {
  return useChecked(({ analysis }) => analysis?.findings ?? NO_FINDINGS);
}

/** Runs the rules after the frame that shows an edit. Returns a function that stops this. */
export function startChecking(): () => void {
  let cancel = afterFrame(check);
  const unsubscribe = useEditor.subscribe(({ history }, before) => {
    if (history.present === before.history.present) return;
    cancel();
    cancel = afterFrame(check);
  });
  return () => {
    unsubscribe();
    cancel();
  };
}

function check(): void {
  void import('../../../engine/engine.ts').then(({ engine }) => {
    const analysis = engine.analyze(currentDesign());
    void analysis.findings;
    useChecked.setState({ analysis });
  });
}
