import { NO_DEFECTS, type Defect } from '#core/model/defect.ts';
import type { Design } from '#core/model/design.ts';
import { defectsIn } from '#core/rules/defectsIn.ts';
import { NO_FINDINGS, type Finding } from '#core/rules/rule.ts';
import type { CheckedAnalysis, Engine } from '#engine/addRules.ts';
import { afterDiagram } from '../afterDiagram.ts';
import { afterEdit } from '../afterEdit.ts';
import { afterFirstDiagram } from '../firstDiagram.ts';
import { isSmall } from '../isSmall.ts';
import { runInSlices } from '../runInSlices.ts';
import { currentDesign, notify, useEditor } from '../store.ts';
import { createStore } from '../../ui/createStore.ts';

/** The newest analysis on which the rules have run. It lags behind the design after an edit, and is undefined at first. */
export const useCheckedAnalysis = createStore<{ readonly analysis: CheckedAnalysis | undefined }>(() => ({
  analysis: undefined,
}));

let engineWithRules: Engine | undefined;

/** The findings to display. They may belong to an earlier design, so they must not enable a download or a fix. */
export function useFindings(): readonly Finding[] {
  return useCheckedAnalysis(({ analysis }) => analysis?.findings ?? NO_FINDINGS);
}

/** The defects among the displayed findings. A component that does not want them is not rendered again when they change. */
export function useDefects(isWanted = true): readonly Defect[] {
  return useCheckedAnalysis(({ analysis }) => (isWanted ? defectsOf(analysis) : NO_DEFECTS));
}

export function defectsOf(analysis: CheckedAnalysis | undefined): readonly Defect[] {
  return analysis ? defectsIn(analysis.findings) : NO_DEFECTS;
}

/** The findings of exactly this design; undefined until the rules have run on it. */
export function useFindingsOf(design: Design): readonly Finding[] | undefined {
  return useCheckedAnalysis(({ analysis }) => (analysis?.design === design ? analysis.findings : undefined));
}

/** For commands: checks the current design now and passes its analysis to `run`. Once the rules are loaded, that is synchronous, except for a large design that is not checked yet. */
export function withFindings(run: (analysis: CheckedAnalysis, engine: Engine) => void, onLoadError?: () => void): void {
  withRules((engine) => {
    const design = currentDesign();
    const finish = (): void => run(check(engine), engine);
    if (isSmall(design) || useCheckedAnalysis.getState().analysis?.design === design) finish();
    else runInSlices(engine.checkInSteps(design), new AbortController().signal, finish);
  }, onLoadError);
}

/** Runs the rules after the frame that shows each edit. Returns a function that stops this. */
export function startChecking(): () => void {
  let cancel = (): void => {};
  const schedule = (): void => {
    cancel();
    cancel = checkInBackground();
  };
  schedule();
  const unsubscribe = useEditor.subscribe(({ history, designId }, before) => {
    if (designId !== before.designId) useCheckedAnalysis.setState({ analysis: undefined });
    else if (history.present === before.history.present) return;
    schedule();
  });
  return () => {
    unsubscribe();
    cancel();
    useCheckedAnalysis.setState({ analysis: undefined });
  };
}

function checkInBackground(): () => void {
  const controller = new AbortController();
  const run = (engine: Engine): void =>
    runInSlices(engine.checkInSteps(currentDesign()), controller.signal, () => check(engine));
  const start = (): void => void afterFirstDiagram().then(() => withRules(run));
  let cancelStart = afterDiagram(() => (cancelStart = afterEdit(start)));
  return () => {
    controller.abort();
    cancelStart();
  };
}

export function withRules(run: (engine: Engine) => void, onLoadError?: () => void): void {
  if (engineWithRules) return run(engineWithRules);
  import('#engine/engine.ts').then(
    ({ engine }) => run((engineWithRules = engine)),
    () => {
      notify('The checks could not be loaded. Reload the page when you are back online.', 'bad');
      onLoadError?.();
    },
  );
}

function check(engine: Engine): CheckedAnalysis {
  const analysis = engine.analyze(currentDesign());
  // Reading `findings` runs the rules. Do it here, so that it does not happen during a render.
  // oxlint-disable-next-line no-unused-expressions
  analysis.findings;
  if (useCheckedAnalysis.getState().analysis !== analysis) useCheckedAnalysis.setState({ analysis });
  return analysis;
}
