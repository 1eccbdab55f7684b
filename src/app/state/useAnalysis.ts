import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { useDefects } from './findings/checkedAnalysis.ts';
import { useEditor } from './store.ts';

/** The analysis of the open design and scenario. It is the same object until one of them changes. A scenario includes the design's defects. */
export function useAnalysis(alwaysHasDefects = false): Analysis {
  const design = useEditor((state) => state.history.present);
  const events = useEditor((state) => state.events);
  return engine.analyze(design, events, useDefects(alwaysHasDefects || events.length > 0));
}
