import type { ElementId } from '#core/model/element.ts';
import type { Isolation, ScenarioEvent } from '#core/model/simulationState.ts';
import { isolationId } from '#core/simulation/isolations.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';
import { elementState } from './elementStates.ts';
import { listStandbys, needsStandby, obstacleOf, type StandbyState } from './standbyStates.ts';

/** The recovery of an element that an event has failed or that the cluster has fenced, or else its failure. */
export function failureAction(analysis: Analysis, elementId: ElementId): ScenarioEvent {
  const group = analysis.groupOf(elementId);
  const element = group.index.get(elementId);
  const isDown = group.simulation.broken.has(elementId) || (element && elementState(element, group).loss === 'fenced');
  return { type: isDown ? 'recover' : 'fail', elementId };
}

/** The end of a network partition that is in effect, or else its start. */
export function partitionAction({ simulation }: Analysis, isolation: Isolation): ScenarioEvent {
  const isCut = simulation.isolations.some((one) => isolationId(one) === isolationId(isolation));
  return { type: isCut ? 'reconnect' : 'isolate', ...isolation };
}

/** The takeover by a standby, or the way back after it. Undefined if the side that it switches to cannot work. */
export function standbyAction(
  kinds: readonly Kind[],
  analysis: Analysis,
  state: StandbyState,
): readonly ScenarioEvent[] | undefined {
  const { element, standby, phase, hasTakenOver } = state;
  const after = (events: readonly ScenarioEvent[]): Analysis => analysis.replay([...analysis.events, ...events]);
  if (!hasTakenOver) {
    const events = [{ type: 'take-over', elementId: element.id }] as const;
    return phase !== 'lost' && obstacleOf(state, true, after(events)) === undefined ? events : undefined;
  }
  // All the copies on a server take over and go back together.
  const events = listStandbys(kinds, analysis.index)
    .filter((one) => one.element === element || (state.isConfigured && one.isConfigured && one.standby === standby))
    .filter((one) => analysis.simulation.broken.has(one.element.id))
    .map((one): ScenarioEvent => ({ type: 'recover', elementId: one.element.id }));
  return needsStandby(state, after(events)) ? undefined : events;
}
