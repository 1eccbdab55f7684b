import { useState } from 'react';
import type { View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { NO_EVENTS } from '#core/model/simulationState.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { useShownView } from '../../state/shownView.ts';
import { useEditor } from '../../state/store.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';

/** The part of the design and the simulated state that a downloaded diagram shows. */
export interface DiagramScope {
  readonly analysis: Analysis;
  readonly view: View;
  /** The elements to show. Undefined means all those of the view. */
  readonly only: readonly ElementId[] | undefined;
  /** The number of selected elements that can be drawn as a partial diagram. 0 if none of them is drawn. */
  readonly selected: number;
  /** True while a failure is simulated, so the user can choose whether to include it. */
  readonly hasFailure: boolean;
  choosePart(part: Part): void;
  chooseState(state: State): void;
}

type Part = 'whole' | 'selection';
type State = 'shown' | 'healthy';

/** Holds what a downloaded diagram shows. The default is the whole design in its current state. */
export function useDiagramScope(shown: Analysis): DiagramScope {
  const [part, choosePart] = useState<Part>('whole');
  const [state, chooseState] = useState<State>('shown');
  const selection = useEditor((editor) => editor.selection);
  const analysis = state === 'healthy' ? engine.analyze(shown.design, NO_EVENTS) : shown;
  const view = useShownView();
  const isDrawn = selection.length > 0 && engine.drawPart(analysis, selection, view) !== undefined;
  return {
    analysis,
    view,
    only: part === 'selection' && isDrawn ? selection : undefined,
    selected: isDrawn ? selection.length : 0,
    hasFailure: shown.events.length > 0,
    choosePart,
    chooseState,
  };
}

/** The controls that choose what a downloaded diagram shows. Renders nothing if there is no choice. */
export function ScopeChoice({ scope }: { readonly scope: DiagramScope }) {
  const { selected, only, analysis, hasFailure, choosePart, chooseState } = scope;
  return (
    <>
      {selected > 0 && (
        <select
          aria-label="Export scope"
          className={`${INPUT_CLASSES} max-w-44`}
          value={only === undefined ? 'whole' : 'selection'}
          onChange={(event) => choosePart(event.target.value === 'selection' ? 'selection' : 'whole')}
        >
          <option value="whole">{scope.view.selection ? 'Entire view' : 'Entire design'}</option>
          <option value="selection">{selected === 1 ? 'Selected element' : `${selected} selected elements`}</option>
        </select>
      )}
      {hasFailure && (
        <select
          aria-label="Simulation state"
          className={`${INPUT_CLASSES} max-w-44`}
          value={analysis.events.length > 0 ? 'shown' : 'healthy'}
          onChange={(event) => chooseState(event.target.value === 'healthy' ? 'healthy' : 'shown')}
        >
          <option value="shown">Current scenario</option>
          <option value="healthy">Normal operation</option>
        </select>
      )}
    </>
  );
}
