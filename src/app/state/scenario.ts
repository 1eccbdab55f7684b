import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { setScenario, useEditor } from './store.ts';

export function addEvents(...events: readonly ScenarioEvent[]): void {
  setScenario([...useEditor.getState().events, ...events]);
}

export function removeEvent(at: number): void {
  setScenario(useEditor.getState().events.filter((_, position) => position !== at));
}
