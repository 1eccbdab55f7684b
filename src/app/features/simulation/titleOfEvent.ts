import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ScenarioEvent } from '../../../core/model/simulationState.ts';
import { qualifiedName } from '../../state/referenceTargets.ts';

const WORDS = { fail: 'fails', recover: 'recovers', promote: 'is promoted manually' } as const;

/** An event of a scenario in words: "alice fails". */
export function titleOfEvent({ elementId, type }: ScenarioEvent, index: DesignIndex): string {
  const element = index.get(elementId);
  return `${element ? qualifiedName(index, element) : elementId} ${WORDS[type]}`;
}
