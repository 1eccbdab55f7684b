import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import { assumptionsOf } from '#core/resilience/assumptions.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { addedProblems } from '#core/rules/diffFindings.ts';
import { fixDesign, type Fixer, type FixResult } from '#core/rules/fixDesign.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { isolationId } from '#core/simulation/isolations.ts';
import { runSteps } from '#core/steps.ts';
import type { Analysis } from './analysis.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';
import { describeComponents } from './resilience/components.ts';
import { searchGroup } from './resilience/searchGroup.ts';
import { statusOf } from './resilience/serviceStatus.ts';
import { nameOfSubject, reportSubjectsOf } from './resilience/subjects.ts';
import { isSimulatedAlike } from './resilience/volumes.ts';
import { isFloating, Mount } from '#kinds/common/index.ts';

type Analyze = (design: Design) => Analysis;

/** The guard for whatever changes a design by itself: the errors, warnings, single points of failure and outages that the change adds. */
export function harmOf(
  before: Design,
  after: Design,
  runChecks: Fixer['runChecks'],
  analyze: Analyze,
): readonly string[] {
  return [...addedFindings(before, after, runChecks), ...addedOutages(analyze(before), analyze(after))];
}

/** Applies the fixes that pass the guard. */
export function applySafeFixes(design: Design, fixer: Fixer, analyze: Analyze): FixResult {
  const { runChecks } = fixer;
  // Simulating every failure is slow, so the fixes are judged one by one only if their sum adds an outage.
  const all = fixDesign(design, { ...fixer, harmOf: (...pair) => addedFindings(...pair, runChecks) });
  if (addedOutages(analyze(design), analyze(all.design)).length === 0) return all;
  return fixDesign(design, { ...fixer, harmOf: (...pair) => harmOf(...pair, runChecks, analyze) });
}

function addedFindings(before: Design, after: Design, runChecks: Fixer['runChecks']): readonly string[] {
  return addedProblems(runChecks(before), runChecks(after)).map(({ message }) => message);
}

/** A sentence for each new single point of failure of something that worked before an edit, and one for what no longer works at all. */
export function addedOutages(before: Analysis, after: Analysis): readonly string[] {
  const old = new Map(
    changedGroups(before, after)
      .flatMap(exposuresOf)
      .map((one) => [one.id, one]),
  );
  const kept = changedGroups(after, before)
    .flatMap(exposuresOf)
    .filter(({ id }) => old.get(id)?.works && !isSplitMount(id, before.index, after.index));
  // The isolation of a server is searched only once it has a partner. It is nothing new if the loss of the server was fatal.
  const isKnown = ({ id }: Named, known: readonly Named[] = []): boolean =>
    known.some((one) => one.id === id || isolationId({ elementId: one.id }) === id);
  const added = kept.flatMap(({ id, name, points }) =>
    points.filter((point) => !isKnown(point, old.get(id)?.points)).map((point) => ({ point, name })),
  );
  const namesOf = (some: readonly { readonly name: string }[]): string =>
    joinNames([...new Set(some.map(({ name }) => name))]);
  const stopped = kept.filter(({ works }) => !works);
  return [
    ...(stopped.length > 0 ? [`${namesOf(stopped)} would be down even without a failure.`] : []),
    ...[...groupBy(added, ({ point }) => point.id).values()].map(
      (alike) => `New single point of failure for ${namesOf(alike)}: ${alike[0].point.name}.`,
    ),
  ];
}

/** True if a failover mount became one mount on each of its servers. Each of those ends with its server, which is no loss. */
function isSplitMount(id: string, before: DesignIndex, after: DesignIndex): boolean {
  const [old, now] = [before.find(Mount, id), after.find(Mount, id)];
  if (!old || !now || !isFloating(old) || isFloating(now)) return false;
  const twins = after.by(Mount, 'sourceId', now.sourceId ?? '');
  return old.standbyIds.every((serverId) => twins.some((twin) => twin.serverId === serverId));
}

function changedGroups({ groups }: Analysis, other: Analysis): readonly GroupAnalysis[] {
  const same = new Set(other.groups);
  return groups.filter((group) => {
    const [subject] = same.has(group) ? [] : reportSubjectsOf(group.paths);
    return subject && !isSimulatedAlike(group, other.groupOf(subject.element.id));
  });
}

interface Named {
  readonly id: string;
  readonly name: string;
}

/** A service, client or storage, with its single points of failure. */
interface Exposure extends Named {
  readonly works: boolean;
  readonly points: readonly Named[];
}

function exposuresOf(group: GroupAnalysis): readonly Exposure[] {
  const { cutSets } = runSteps(searchGroup(group, 1));
  const components = describeComponents(group, assumptionsOf(group.design));
  return reportSubjectsOf(group.paths).map((subject, at) => ({
    id: subject.element.id,
    name: nameOfSubject(subject, group.paths),
    works: !isOutage(statusOf(subject, group)),
    points: components.filter(({ id }) => cutSets[at]?.some(({ elementIds }) => elementIds.includes(id))),
  }));
}
