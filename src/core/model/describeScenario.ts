import { appearanceAt, type Appearances } from './appearance.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ElementBase } from './element.ts';
import type { ScenarioEvent } from './simulationState.ts';

const WORDS = {
  fail: 'fails',
  recover: 'recovers',
  'take-over': 'takes over',
  promote: 'is promoted manually',
  isolate: 'is cut off',
  reconnect: 'is reconnected',
} as const;

/** An event of a scenario in words: "alice fails", "North is cut off from South". A recovery also ends a takeover. */
export function titleOfEvent(
  event: ScenarioEvent,
  scenario: readonly ScenarioEvent[],
  index: DesignIndex,
  appearance?: Appearances,
): string {
  const labelOf = ({ id, name }: ElementBase): string => appearanceAt(appearance, id)?.label ?? (name || 'unnamed');
  const isStandby = scenario.some(({ type, elementId }) => type === 'take-over' && elementId === event.elementId);
  const nameOf = (id: string): string => {
    const element = index.get(id);
    if (!element) return 'a deleted element';
    const [name, parent] = [labelOf(element), index.parentOf(element)];
    return parent && !isStandby ? `${name} (${labelOf(parent)})` : name;
  };
  const other = 'fromId' in event ? ` ${event.type === 'isolate' ? 'from' : 'to'} ${nameOf(event.fromId)}` : '';
  const words = isStandby && event.type === 'recover' ? 'goes back to standby' : WORDS[event.type];
  return `${nameOf(event.elementId)} ${words}${other}`;
}

/** A scenario in words: "alice fails, then bob is cut off". With the appearance of a view, it uses that view's labels. */
export function describeScenario(
  events: readonly ScenarioEvent[],
  index: DesignIndex,
  appearance?: Appearances,
): string {
  return events.map((event) => titleOfEvent(event, events, index, appearance)).join(', then ');
}
