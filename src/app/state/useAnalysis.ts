import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { defectsOf, useCheckedAnalysis, useDefects } from './findings/checkedAnalysis.ts';
import { useShell } from './shellState.ts';
import { useEditor } from './store.ts';

/** For commands: the simulated state of the open design. */
export function currentSimulation(): Analysis {
  const { history, events } = useEditor.getState();
  return engine.analyze(history.present, events, defectsOf(useCheckedAnalysis.getState().analysis));
}

/** The analysis of the open design and scenario. It is the same object until one of them changes. It includes the design's defects in a scenario, and while the Simulation tab is open. */
export function useAnalysis(isSimulated = false): Analysis {
  const design = useEditor((state) => state.history.present);
  const events = useEditor((state) => state.events);
  const isTabOpen = useShell(({ drawer, drawerTab }) => drawer !== 'closed' && drawerTab === 'failure');
  return engine.analyze(design, events, useDefects(isSimulated || isTabOpen || events.length > 0));
}
