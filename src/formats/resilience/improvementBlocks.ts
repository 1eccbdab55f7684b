import { describeDefects } from '#core/model/defect.ts';
import type { Metrics, Improvement } from '#core/resilience/improvement.ts';
import { paragraph, type Block } from '../document.ts';
import { formatDuration, formatNumber } from './figures.ts';

const NOT_COUNTED =
  'The figures count only components that have a failure rate. The analysis also lists single points of failure without one, such as a fault of a whole network or of the data itself.';

/** The verdict, each step with its gain and hardware, and what limits a goal that is out of reach. */
export function improvementBlocks(improvement: Improvement): readonly Block[] {
  const { defects, before, steps, limits, omissions, warnings } = improvement;
  const rows = steps.map(({ label, hardware, savedMinutes, after }, at) => [
    `${at + 1}. ${label}`,
    hardware.join(', ') || 'none',
    `${savedMinutes < 0 ? '−' : ''}${formatNumber(Math.round(Math.abs(savedMinutes) * 100) / 100)} min`,
    ...metricCells(after),
  ]);
  const header = [
    'Step',
    'Added hardware',
    'Saved per year',
    'Downtime per year',
    'With site loss',
    'Worst RTO',
    'Single points of failure',
  ];
  return [
    ...describeDefects(defects).map(paragraph),
    paragraph(verdictOf(improvement)),
    ...(omissions === '' ? [] : [paragraph(omissions)]),
    { type: 'table', rows: [header, ['Now', '', '', ...metricCells(before)], ...rows] },
    ...[...limits, ...warnings, NOT_COUNTED].map(paragraph),
  ];
}

function verdictOf({ isMet, isSmallest, steps: { length } }: Improvement): string {
  const steps = length === 1 ? '1 step' : `${length} steps`;
  if (!isMet)
    return `The goal is not met, and no combination of remedies was found that meets it.${length > 0 ? ` The closest takes ${steps}.` : ''}`;
  if (length === 0) return 'The goal is already met.';
  return `The goal is met after ${steps}. ${isSmallest ? 'No fewer steps meet it.' : 'None can be left out, but there were too many other combinations to try them all.'}`;
}

function metricCells(metrics: Metrics): readonly string[] {
  const { downtimeMinutes, downtimeWithSiteLossMinutes, worstRtoSeconds, singlePointsOfFailure } = metrics;
  return [
    ...[downtimeMinutes, downtimeWithSiteLossMinutes].map((one) =>
      one === null ? 'unknown' : `${formatNumber(one)} min`,
    ),
    formatDuration(worstRtoSeconds),
    String(singlePointsOfFailure),
  ];
}
