import { findCutSets, type CutSet, type FailureModel } from '#core/resilience/cutSets.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import type { Steps } from '#core/steps.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { componentIdsOf, componentsOf } from './components.ts';
import { createLocalProber } from './createLocalProber.ts';
import { isolationsOf } from './isolationsOf.ts';
import type { SingleFailures } from './outcomes.ts';
import { roughStatusOf, statusOf } from './serviceStatus.ts';
import { reportSubjectsOf, type ReportSubject } from './subjects.ts';

/** The most components that a group may have for each cut set order. A larger group is searched to a lower order. */
export const MAX_COMPONENTS = { 2: 150, 3: 80 } as const;

export interface GroupSearch {
  readonly order: number;
  /** The cut sets of each subject of the group. */
  readonly cutSets: readonly (readonly CutSet[])[];
  /** True if a simulation did not converge. */
  readonly isUnsettled: boolean;
}

const searches = new WeakMap<GroupAnalysis, GroupSearch>();

/** The number of components that limits the order. Pairs of locations count too, because their number grows quadratically. */
export function searchSize(group: GroupAnalysis): number {
  return componentsOf(group).length + isolationsOf(group.paths).filter(({ fromId }) => fromId !== undefined).length;
}

/** The highest order up to `wanted` that the size of a group allows. */
export function searchOrder(group: GroupAnalysis, wanted: 1 | 2 | 3): number {
  const count = searchSize(group);
  return Math.min(wanted, count <= MAX_COMPONENTS[3] ? 3 : count <= MAX_COMPONENTS[2] ? 2 : 1);
}

/** The cut sets of a group without failures. The last result is kept until the group changes. `singles` need no second simulation. */
export function* searchGroup(
  group: GroupAnalysis,
  wanted: 1 | 2 | 3,
  singles?: SingleFailures,
  onProgress?: (done: number) => void,
): Steps<GroupSearch> {
  const order = searchOrder(group, wanted);
  const known = searches.get(group);
  if (known?.order === order) return known;
  const subjects = reportSubjectsOf(group.paths);
  let isUnsettled = group.simulation.isUnsettled === true;
  const note = (seen: {
    readonly status: ServiceStatus;
    readonly isUnsettled?: boolean | undefined;
  }): ServiceStatus => {
    isUnsettled ||= seen.isUnsettled === true;
    return seen.status;
  };
  const probe = createLocalProber(
    group,
    (_before, after) => (subject) =>
      note({ status: roughStatusOf(subject, after), isUnsettled: after.simulation.isUnsettled }),
  );
  const model: FailureModel = {
    componentIds: componentIdsOf(group),
    statuses: subjects.map((subject) => statusOf(subject, group)),
    statusesAfter: (sequence) => {
      const [first = '', second] = sequence;
      const statusAfter =
        singles && second === undefined ? (subject: ReportSubject) => note(singles(first, subject)) : probe(sequence);
      return (at) => statusAfter(subjects[at] as ReportSubject);
    },
  };
  const cutSets = yield* findCutSets(model, order, onProgress);
  const search = { order, cutSets, isUnsettled };
  searches.set(group, search);
  return search;
}
