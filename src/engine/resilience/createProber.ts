import { memoize, memoizeFor, memoizeText } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { countsVolumes, volumesOf, type Volume } from './volumes.ts';
import { reportSubjectsOf, type ReportSubject } from './subjects.ts';

/** Components that fail one after the other. */
type Sequence = readonly string[];

/** Reads what is wanted of each subject from a simulated state. */
export type Observe<T> = (before: GroupAnalysis, after: GroupAnalysis) => (subject: ReportSubject) => T;

/** Returns what a sequence of failures does to each subject of the group. */
export type Prober<T> = (sequence: Sequence) => (subject: ReportSubject) => T;

/** Where an element is among the like volumes. */
interface Place {
  readonly volumes: readonly Volume[];
  readonly volume: Volume;
  readonly position: number;
}

/** Simulates each sequence in the whole group. */
export function createPlainProber<T>(group: GroupAnalysis, observe: Observe<T>): Prober<T> {
  const stateAfter = createSequencer(group.withProbeCache());
  return (sequence) => observe(group, stateAfter(sequence));
}

/**
 * Gives the results of `createPlainProber` with less work. Of a class of like volumes, the first ones stand in for those that a sequence hits, and
 * the next for all others. The rest are left out of the simulation. A sequence in which the number of volumes decides something is simulated in the
 * whole group.
 */
export function createProber<T>(group: GroupAnalysis, observe: Observe<T>): Prober<T> {
  const plain = createPlainProber(group, observe);
  const places = placesIn(group);
  if (places.size === 0) return plain;
  const sequencerOf = memoize((one: GroupAnalysis) => createSequencer(one.withProbeCache()));
  const resultsOf = (sequence: Sequence, copies: number): ReadonlyMap<ElementId, T> | undefined => {
    const before = withCopies(group, copies);
    const after = sequencerOf(before)(sequence);
    if (countsVolumes(after)) return undefined;
    const resultOf = observe(before, after);
    return new Map(reportSubjectsOf(after.paths).map((one) => [one.element.id, resultOf(one)]));
  };
  const known = new Map<string, ReturnType<typeof resultsOf>>();
  return (sequence) => {
    const hit = sequence.flatMap((id) => places.get(id) ?? []);
    const hitIn = (volumes: Place['volumes']): readonly Volume[] => [
      ...new Set(hit.flatMap((one) => (one.volumes === volumes ? [one.volume] : []))),
    ];
    const hitByClass = new Map(hit.map(({ volumes }) => [volumes, hitIn(volumes)]));
    const standIn = (id: ElementId): ElementId => {
      const place = places.get(id);
      if (!place) return id;
      const own = hitByClass.get(place.volumes);
      const at = own?.indexOf(place.volume) ?? 0;
      return place.volumes[at < 0 ? (own?.length ?? 0) : at]?.[place.position] ?? id;
    };
    const standIns = sequence.map(standIn);
    const key = standIns.join(' ');
    const copies = 1 + Math.max(0, ...[...hitByClass.values()].map(({ length }) => length));
    const results = known.has(key) ? known.get(key) : resultsOf(standIns, copies);
    // No other sequence has the key of one that hits no volume.
    if (hit.length > 0) known.set(key, results);
    return results ? ({ element }) => results.get(standIn(element.id)) as T : plain(sequence);
  };
}

const placesIn = memoize(
  (group: GroupAnalysis): ReadonlyMap<ElementId, Place> =>
    new Map(
      volumesOf(group).classes.flatMap((volumes) =>
        volumes.flatMap((volume) => volume.map((id, position) => [id, { volumes, volume, position }] as const)),
      ),
    ),
);

/** The group with at most that many volumes of each class, if leaving out the others changes nothing else. */
const withCopies = memoizeFor((group: GroupAnalysis, copies: number): GroupAnalysis => {
  const { classes, agreesWith } = volumesOf(group);
  const surplus = classes.flatMap((volumes) => volumes.slice(copies).flat());
  if (surplus.length === 0) return group;
  const smaller = group.without(new Set(surplus));
  return agreesWith(smaller) ? smaller : group;
});

/** Simulates sequences. It keeps the state before the last failure, from which others continue. */
export function createSequencer(group: GroupAnalysis): (sequence: Sequence) => GroupAnalysis {
  const prefixes = new Map([['', group]]);
  // One object for each event, because the cache compares them by identity.
  const eventOf = memoizeText(eventOfComponent);
  const stateAfter = (sequence: Sequence): GroupAnalysis => {
    const [prefix, last = ''] = [sequence.slice(0, -1), sequence.at(-1)];
    const key = prefix.join(' ');
    const before = prefixes.get(key) ?? stateAfter(prefix);
    prefixes.set(key, before);
    // A disk that is down with its server or enclosure can still lose its data.
    const isDown = before.simulation.failed.has(last) && group.index.get(last)?.type !== 'disk';
    return isDown ? before : before.probe(eventOf(last), prefix.length);
  };
  return stateAfter;
}
