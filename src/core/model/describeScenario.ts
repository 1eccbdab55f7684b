import { HIDDEN_NAME, isHiddenIn, nameIn, type Appearances } from './appearance.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ElementBase } from './element.ts';
import { fieldValue } from './fieldValue.ts';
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
  const isStandby = scenario.some(({ type, elementId }) => type === 'take-over' && elementId === event.elementId);
  const nameOf = (id: string): string => {
    const element = index.get(id);
    if (!element) return 'a deleted element';
    if (isHidden(element, index, appearance)) return HIDDEN_NAME;
    const parent = index.parentOf(element);
    const name = distinctName(element, parent, index, appearance);
    const hasParent = parent && !isStandby && !isHiddenIn(appearance, parent.id);
    return hasParent ? `${name} (${nameIn(appearance, parent)})` : name;
  };
  const other = 'fromId' in event ? ` ${event.type === 'isolate' ? 'from' : 'to'} ${nameOf(event.fromId)}` : '';
  const words = isStandby && event.type === 'recover' ? 'goes back to standby' : WORDS[event.type];
  return `${nameOf(event.elementId)} ${words}${other}`;
}

/** Disks of one name in one server are told apart by their devices. */
function distinctName(
  element: ElementBase,
  parent: ElementBase | undefined,
  index: DesignIndex,
  appearance: Appearances | undefined,
): string {
  const [name, device] = [nameIn(appearance, element), fieldValue(element, 'device')];
  const isNamesake = ({ element: other }: { readonly element: ElementBase }): boolean =>
    other !== element && other.type === element.type && nameIn(appearance, other) === name;
  return typeof device === 'string' && parent && index.referrers(parent.id).some(isNamesake)
    ? `${name} ${device}`
    : name;
}

/** What is in or on a machine is hidden with it. The contents of a location or cluster are not. */
function isHidden(element: ElementBase, index: DesignIndex, appearance: Appearances | undefined): boolean {
  const [parent, serverId] = [index.parentOf(element), fieldValue(element, 'serverId')];
  const { canFail, isShared } = index.catalog.get(parent?.type ?? '') ?? {};
  const ids = [element.id, canFail && !isShared && parent?.id, serverId];
  return ids.some((id) => typeof id === 'string' && isHiddenIn(appearance, id));
}

/** A scenario in words: "alice fails, then bob is cut off". With the appearance of a view, it uses that view's labels, and names nothing hidden. */
export function describeScenario(
  events: readonly ScenarioEvent[],
  index: DesignIndex,
  appearance?: Appearances,
): string {
  return events.map((event) => titleOfEvent(event, events, index, appearance)).join(', then ');
}
