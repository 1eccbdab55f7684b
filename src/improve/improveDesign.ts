import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { once } from '#core/lazy.ts';
import { describeDefects } from '#core/model/defect.ts';
import { withGoal, type Design } from '#core/model/design.ts';
import type { Goal } from '#core/model/goal.ts';
import type { Metrics, Improvement, ImprovementStep } from '#core/resilience/improvement.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { largestRisks, ratedPoints, REMEDIES } from '#core/resilience/risks.ts';
import { findShortfalls, MINUTES_PER_YEAR } from '#core/resilience/shortfalls.ts';
import { findSmallestSet } from '#core/resilience/smallestSet.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { formatDowntime, formatDuration } from '#formats/resilience/figures.ts';
import { judgeGoal } from '#formats/resilience/judgeGoal.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { addedMaterials } from '#engine/resilience/billOfMaterials.ts';
import { MAX_COMPONENTS } from '#engine/resilience/searchGroup.ts';
import { reportSubjectsOf } from '#engine/resilience/subjects.ts';
import { createSearchSpace, type Variant } from './createSearchSpace.ts';

/** The most causes that are listed for an unreachable goal. */
const MAX_CAUSES = 3;
const MAX_WARNINGS = 5;
/** A cause is not listed if it is smaller than this fraction of the largest cause. */
const MIN_SHARE = 0.1;

/**
 * Fixes the errors of a design, and adds the smallest set of remedies that meets a goal. It changes no assumption and waives no
 * finding. It fails if the design is too large or has nothing to analyze.
 */
export function improveDesign(
  given: Design,
  goal: Goal,
  onProgress?: (done: number) => void,
): Result<Improvement, string> {
  // With a stored goal, every check of a variant would run the whole analysis.
  const design = withGoal(given, undefined);
  const { index, groups } = engine.analyze(design);
  const size = index.elements.filter(({ type }) => index.catalog.get(type)?.canFail).length;
  if (size > MAX_COMPONENTS[2])
    return fail(`The design has ${size} components that can fail. The search is limited to ${MAX_COMPONENTS[2]}.`);
  if (groups.every(({ paths }) => reportSubjectsOf(paths).length === 0))
    return fail('The design has no service, mount or storage to analyze.');
  const fixed = engine.applySafeFixes(design, { newId: sequentialIds(design.elements), wants: isBlocking });
  const space = createSearchSpace(fixed.design, goal, onProgress);
  const { set, isSmallest } = findSmallestSet(space);
  const [start, result] = [space.variantOf([]), space.variantOf(set)];
  if (!start || !result) throw new Error('The search returned remedies that do not apply.');
  const fixLabels = fixed.done.map(({ fix }) => fix.label).join('; ');
  const original: Variant =
    fixLabels === '' ? start : { design, report: once(() => analyzeResilience(engine.simulate(design))) };
  const { findings } = engine.analyze(result.design);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const { isMet, missed, omissions } = judgeGoal(goal, result.report(), findings);
  const open = findings.filter(({ severity, waived }) => severity === 'warning' && waived === undefined);
  const limits = [
    ...missed,
    ...limitsOf(goal, result.report()),
    ...errors.map(
      ({ message, waived }) =>
        `An error ${waived === undefined ? 'has no safe automatic fix' : 'is waived, but remains'}: ${message}`,
    ),
  ];
  return succeed({
    goal,
    isMet,
    isSmallest: isSmallest && isMet,
    defects: original.report().defects,
    before: metricsOf(original.report()),
    steps: [...(fixLabels === '' ? [] : [stepTo(start, original, `Fix the errors: ${fixLabels}`)]), ...stepsTo(result)],
    limits,
    omissions,
    warnings: [
      // `defects` and `limits` name the errors.
      ...result.report().warnings.slice(describeDefects(result.report().defects).length),
      ...explainUnknownRto(result.report()),
      ...open.slice(0, MAX_WARNINGS).map(({ message, remedy }) => `A warning remains: ${message} ${remedy}`),
      ...(open.length > MAX_WARNINGS ? [`The findings list ${open.length - MAX_WARNINGS} more warnings.`] : []),
    ],
    design: withGoal(result.design, goal),
  });
}

function stepsTo(variant: Variant): readonly ImprovementStep[] {
  const { step } = variant;
  return step ? [...stepsTo(step.before), stepTo(variant, step.before, step.label)] : [];
}

function stepTo(variant: Variant, before: Variant, label: string): ImprovementStep {
  const hardware = addedMaterials(engine.analyze(before.design).index, engine.analyze(variant.design).index);
  const earlier = new Map(before.report().services.map(({ id, unavailability }) => [id, unavailability ?? 1]));
  const gains = mainSubjects(variant.report()).map(
    ({ id, unavailability }) => (earlier.get(id) ?? 0) - (unavailability ?? 1),
  );
  return { label, hardware, savedMinutes: Math.max(...gains) * MINUTES_PER_YEAR, after: metricsOf(variant.report()) };
}

function metricsOf(report: ResilienceReport): Metrics {
  const services = mainSubjects(report);
  const worst = (values: readonly (number | null)[], unit: number): number | null =>
    values.includes(null) ? null : Math.max(0, ...values.map(Number)) * unit;
  return {
    downtimeMinutes: worst(
      services.map(({ unavailability }) => unavailability),
      MINUTES_PER_YEAR,
    ),
    downtimeWithSiteLossMinutes: worst(
      services.map(({ unavailabilityWithSiteLoss }) => unavailabilityWithSiteLoss),
      MINUTES_PER_YEAR,
    ),
    worstRtoSeconds: worst(
      services.map(({ worstRtoSeconds }) => worstRtoSeconds),
      1,
    ),
    singlePointsOfFailure: ratedPoints(report).length,
  };
}

/** One service without an RTO makes the worst RTO unknown. Names the first such service, and gives the worst of the others. */
function explainUnknownRto(report: ResilienceReport): readonly string[] {
  const services = mainSubjects(report);
  const [first, ...more] = services.filter(({ worstRtoSeconds }) => worstRtoSeconds === null);
  if (!first) return [];
  const known = services.flatMap(({ worstRtoSeconds }) => worstRtoSeconds ?? []);
  const sentences = [
    `The worst RTO is unknown because ${first.name} has no RTO.`,
    first.reasons.worstRtoSeconds ?? first.reasons.rtoSeconds ?? [],
    more.length === 0 ? [] : `${more.length} more ${more.length === 1 ? 'has' : 'have'} none either.`,
    known.length === 0 ? [] : `The worst RTO of the others is ${formatDuration(Math.max(...known))}.`,
  ];
  return [sentences.flat().join(' ')];
}

function limitsOf(goal: Goal, report: ResilienceReport): readonly string[] {
  const shortfalls = findShortfalls(goal, report);
  const causeIds = new Set(shortfalls.flatMap((one) => ('causeIds' in one ? one.causeIds : [])));
  const tooOften = shortfalls.flatMap(({ criterion, service }) => (criterion === 'downtime' ? service : []));
  const risks = largestRisks(tooOften, report);
  const causes = [
    ...risks
      .filter(({ unavailability }) => unavailability >= (risks[0]?.unavailability ?? 0) * MIN_SHARE)
      .slice(0, MAX_CAUSES),
    ...largestRisks(mainSubjects(report), report)
      .filter(({ componentId }) => causeIds.has(componentId))
      .slice(0, MAX_CAUSES),
  ];
  return [
    ...new Set(
      causes.map(
        ({ name, unavailability, remedy }) =>
          `Limited by ${name}, with ${formatDowntime(unavailability)} per year. ${remedy}`,
      ),
    ),
    ...(report.components.some((one) => one.class === 'site' && causeIds.has(one.id)) ? [REMEDIES.site] : []),
  ];
}
