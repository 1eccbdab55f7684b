import type { DesignIndex } from './designIndex.ts';
import type { ScenarioEvent } from './simulationState.ts';

const WORDS = {
  fail: 'fails',
  recover: 'recovers',
  'take-over': 'takes over',
  promote: 'is promoted manually',
  isolate: 'is cut off',
  reconnect: 'is reconnected',
} as const;

/** An event of a scenario in words: "alice fails", "North is cut off from South". */
export function titleOfEvent(event: ScenarioEvent, index: DesignIndex): string {
  const nameOf = (id: string): string => {
    const element = index.get(id);
    if (!element) return 'a deleted element';
    const [name, parent] = [element.name || 'unnamed', index.parentOf(element)];
    return parent && event.type !== 'take-over' ? `${name} (${parent.name || 'unnamed'})` : name;
  };
  const other = 'fromId' in event ? ` ${event.type === 'isolate' ? 'from' : 'to'} ${nameOf(event.fromId)}` : '';
  return `${nameOf(event.elementId)} ${WORDS[event.type]}${other}`;
}

/** A scenario in words: "alice fails, then bob is cut off". */
export function describeScenario(events: readonly ScenarioEvent[], index: DesignIndex): string {
  return events.map((event) => titleOfEvent(event, index)).join(', then ');
}
