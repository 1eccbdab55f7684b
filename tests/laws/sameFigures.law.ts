// A design has the same figures everywhere, and always two downtimes.
import { compareResilience } from '../../src/api/compareResilience.ts';
import { once } from '../../src/core/lazy.ts';
import { MAX_GOAL_VALUE } from '../../src/core/model/goal.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { isOutage } from '../../src/core/resilience/serviceStatus.ts';
import { MINUTES_PER_YEAR } from '../../src/core/resilience/shortfalls.ts';
import { eventOfComponent } from '../../src/core/simulation/isolations.ts';
import { summaryBlocks } from '../../src/document/summaryBlocks.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { describeDowntimeChange } from '../../src/formats/resilience/describeDowntimeChange.ts';
import { worstServiceOf } from '../../src/formats/resilience/downtimeDifferences.ts';
import { formatDowntime } from '../../src/formats/resilience/figures.ts';
import { summaryBlocks as analysisSummary } from '../../src/formats/resilience/reportSections.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { designOf } from '../support/designOf.ts';
import { comparisonOf } from '../support/documentOf.ts';
import { variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';
import { documentFacts, reportOf } from './reportOf.ts';

/** It has racks and its own assumptions, neither of which may rub off. */
const other = once(() => ({ ...designOf('san'), assumptions: { serverMttrHours: 2 } }));

/** `improve` searches pairs of failures, which is slow. */
const IMPROVE_SAMPLE = 20;

export const law: Law = (design) => {
  const report = reportOf(design);
  const worst = worstServiceOf(report);
  if (!worst || worst.unavailability === null) return [];
  const [, compared] = compareResilience([other(), design], 1);
  const figures = [worst.unavailability, worst.unavailabilityWithSiteLoss].map(formatDowntime);
  const withSiteLoss = Math.max(...mainSubjects(report).map((one) => one.unavailabilityWithSiteLoss!));
  const overall = [worst.unavailability, withSiteLoss].map(formatDowntime);
  const summary = summaryBlocks(documentFacts(design, { maxDowntimeMinutes: MAX_GOAL_VALUE })).after;
  const texts = {
    analyze: [analysisSummary(report), figures],
    'a comparison': [comparisonOf([design], [compared!]), overall],
    diff: [describeDowntimeChange(compared!, compared!), overall],
    'the document': [summary, figures],
  };
  const hasMachines = report.components.some((one) => ['server', 'array', 'controller'].includes(one.class!));
  return [
    ...(JSON.stringify(compared!.services) === JSON.stringify(report.services)
      ? []
      : ['A comparison has other figures.']),
    ...inSimulation(design),
    ...Object.entries(texts).flatMap(([place, [blocks, [first, second]]]) =>
      new RegExp(`\\b${first}.*\\b${second}`).test(JSON.stringify(blocks))
        ? []
        : `${place} lacks one of the downtimes.`,
    ),
    ...(hasMachines &&
    !(withSiteLoss > worst.unavailability) &&
    report.siteLosses.some((one) => one.outcome === 'stops')
      ? ['The loss of a site costs nothing.']
      : []),
    ...(/goal is met/.test(JSON.stringify(summary)) &&
    !/goal leaves out the loss of a site/.test(JSON.stringify(summary))
      ? ['The goal does not say what it leaves out.']
      : []),
    ...(variantFor(
      design,
      Array.from({ length: IMPROVE_SAMPLE }, (_, at) => at === 0),
    )
      ? inImprove(design)
      : []),
  ];
};

/** What the analysis implies changes the outcome of no failure that can be simulated. */
function inSimulation(design): string[] {
  const { components, services } = reportOf(design);
  const healthy = engine.simulate(design);
  return healthy.groups.flatMap((group) => {
    const own = services.filter(({ id }) => group.index.get(id));
    const subjects = reportSubjectsOf(group.paths);
    const start = group.withProbeCache();
    return (own[0]?.failures ?? []).flatMap(({ elementId }, at) => {
      if (components.find(({ id }) => id === elementId)!.isImplied) return [];
      const after = start.probe(eventOfComponent(elementId), 0);
      return own.flatMap(({ id, name, failures }) => {
        const status = statusOf(
          subjects.find(({ element }) => element.id === id)!,
          after,
        );
        return isOutage(status) === isOutage(failures[at]!.status)
          ? []
          : `After ${elementId}, ${name} is ${status} only in the simulation.`;
      });
    });
  });
}

function inImprove(design): string[] {
  const result = improveDesign(design, { maxDowntimeMinutes: MAX_GOAL_VALUE });
  if (!result.ok) return [];
  const main = mainSubjects(analyzeResilience(engine.simulate(design)));
  const minutes = (key) => Math.max(...main.map((one) => one[key])) * MINUTES_PER_YEAR;
  const { downtimeMinutes, downtimeWithSiteLossMinutes } = result.value.before;
  return downtimeMinutes === minutes('unavailability') &&
    downtimeWithSiteLossMinutes === minutes('unavailabilityWithSiteLoss')
    ? []
    : ['improve has other figures.'];
}
