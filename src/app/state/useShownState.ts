import { useMemo } from 'react';
import type { ElementId } from '#core/model/element.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { useEditor } from './store.ts';
import { useAfterDiagram } from './useAfterDiagram.ts';
import { useAnalysis } from './useAnalysis.ts';

/** The design and the selection that a pane shows. They always belong together. */
export interface ShownState {
  readonly analysis: Analysis;
  readonly selection: readonly ElementId[];
}

/** The design and selection for a pane that follows the diagram, unless the focus is within `leader`. Pass the result to a memoized component. */
export function useShownState(leader?: string): ShownState {
  const analysis = useAnalysis();
  const selection = useEditor((state) => state.selection);
  const current = useMemo(() => ({ analysis, selection }), [analysis, selection]);
  return useAfterDiagram(current, leader);
}
