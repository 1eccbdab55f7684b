import { groupBy } from '#core/model/groupBy.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { isOutage, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription } from '#core/simulation/behavior.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { elementState, statusesIn, TAKEN_OVER } from './elementStates.ts';
import { nameOfSubject, reportSubjectsOf } from './resilience/subjects.ts';

/** A predicate for one subject and for several. */
type Phrase = readonly [one: string, several: string, mood: EventDescription['mood']];

const is = (what: string, mood: Phrase[2]): Phrase => [`is ${what}`, `are ${what}`, mood];

const PHRASES: Readonly<Record<ServiceStatus, Phrase>> = {
  available: is('available again', 'good'),
  degraded: is('available again, but degraded', 'good'),
  unavailable: is('unavailable', 'bad'),
  'data-lost': ['has lost its data', 'have lost their data', 'bad'],
  'split-brain': is('in a split brain', 'bad'),
};
const DEGRADED = is('degraded', 'neutral');
const RESTORED = is('no longer degraded', 'good');
const REPLACED = is('taken over by the standby', 'good');

/** Completes the steps that the kinds have `logged` for an event, so that they tell each change of status and end with what is true. */
export function describeStateChanges(
  [before, after]: readonly [ViewContext, ViewContext],
  event: ScenarioEvent,
  logged: readonly EventDescription[],
): readonly EventDescription[] {
  const moods = new Map(
    logged.flatMap(({ elementIds, mood }) => (mood === 'neutral' ? [] : elementIds.map((id) => [id, mood] as const))),
  );
  const changes = reportSubjectsOf(after.paths).flatMap((subject) => {
    const { element } = subject;
    const [was = 'available', status = 'available'] = [before, after].map((one) => statusesIn(one).get(element.id));
    const told = moods.get(element.id);
    const phraseOf = (): Phrase | undefined => {
      // The failure of a box is the event itself.
      if (event.type === 'fail' && event.elementId === element.id) return undefined;
      if (isOutage(status)) {
        const isNews = was !== status && (told === undefined || status !== 'unavailable' || isOutage(was));
        return isNews || told === 'good' ? PHRASES[status] : undefined;
      }
      const isReplacedIn = (view: ViewContext): boolean => elementState(element, view).outage === TAKEN_OVER;
      if (event.type === 'take-over' && isReplacedIn(after) && !isReplacedIn(before)) return REPLACED;
      if (isOutage(was)) return told === 'good' ? undefined : PHRASES[status];
      // Any other step already says which redundancy is lost or back.
      if (was === status || logged.length > 0) return undefined;
      return status === 'degraded' ? DEGRADED : RESTORED;
    };
    const phrase = phraseOf();
    return phrase ? [{ subject, phrase }] : [];
  });
  return [
    ...describeFutileRepair(event, after, logged),
    ...[...groupBy(changes, ({ phrase }) => phrase)].map(([[one, several, mood], alike]) => {
      const subjects = alike.map(({ subject }) => subject);
      // Storage that nothing uses is not worth naming beside the services that it is degraded with.
      const used = subjects.filter((subject) => !('served' in subject) || subject.served.access === 'network');
      const named = [DEGRADED, RESTORED].includes(alike[0].phrase) && used.length > 0 ? used : subjects;
      const names = [...new Set(named.map((subject) => nameOfSubject(subject, after.paths)))];
      const text = `${joinNames(names)} ${names.length === 1 ? one : several}.`;
      return { elementIds: subjects.map(({ element }) => element.id), text, why: '', mood };
    }),
  ];
}

/** Repairs can come in any order, so an element may be repaired while something else keeps it down. */
function describeFutileRepair(
  { type, elementId }: ScenarioEvent,
  view: ViewContext,
  logged: readonly EventDescription[],
): readonly EventDescription[] {
  const { index } = view;
  const element = type === 'recover' ? index.get(elementId) : undefined;
  if (!element || elementState(element, view).loss !== 'failed') return [];
  const isShared = ({ type: own }: typeof element): boolean => index.catalog.get(own)?.isShared === true;
  // A shared element is in several groups, of which only the first tells of it.
  if (isShared(element) && !index.elements.every(isShared)) return [];
  if (logged.some(({ elementIds }) => elementIds.includes(elementId))) return [];
  const why = 'Something that it depends on is still down, or a takeover keeps it off.';
  return [{ elementIds: [elementId], text: `${element.name} stays down.`, why, mood: 'neutral' }];
}
