import type { ComparedReport, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { worstServiceOf } from './downtimeDifferences.ts';
import { formatDowntime } from './figures.ts';

/** The change in downtime as sentences, from the reports of a like-for-like comparison of the earlier and the later design. */
export function describeDowntimeChange(before: ComparedReport, after: ComparedReport): string[] {
  const sides = [
    { name: 'Before the change', report: before, worst: worstServiceOf(before) },
    { name: 'After the change', report: after, worst: worstServiceOf(after) },
  ] as const;
  const [{ worst: old }, { worst: now }] = sides;
  if (!old || !now || old.unavailability === null || now.unavailability === null) {
    return ['The downtime cannot be compared.', ...sides.flatMap(({ name, worst }) => whyUnknown(name, worst))];
  }
  const isOnly = old.name === now.name && sides.every(({ report }) => mainSubjects(report).length === 1);
  const names = old.name === now.name ? now.name : `${old.name} before, ${now.name} after`;
  const subject = isOnly ? names : `the service with the most downtime (${names})`;
  const [oldTakeover = 0, takeover = 0] = sides.map(({ report }) =>
    Math.max(...mainSubjects(report).map((one) => one.unavailabilityWithTakeover ?? one.unavailability ?? 0)),
  );
  const [plain, withTakeover] = [
    describeTrend(old.unavailability, now.unavailability),
    describeTrend(oldTakeover, takeover),
  ];
  const terms = [
    ...(after.hadOtherAssumptions
      ? ['Both figures use the failure rates and other assumptions of the earlier design.']
      : []),
    ...sides.flatMap(({ name, report: { implied } }) => {
      const text = implied.map(({ message }) => message).join(' ');
      if (text === '' || (isSame(before, after) && name !== sides[0].name)) return [];
      return isSame(before, after) ? text : `${name}: ${text}`;
    }),
  ];
  return [
    `The estimated downtime of ${subject} ${plain}.`,
    ...(withTakeover === plain ? [] : [`If an operator switches to the standby, it ${withTakeover}.`]),
    ...(terms.length === 0
      ? []
      : [
          `The designs are compared like for like, so a figure can differ from the analysis of one design alone. ${terms.join(' ')}`,
        ]),
    ...sides.flatMap(({ name, report }) =>
      report.unknownClasses.length === 0
        ? []
        : `${name}, the figure leaves out hardware that the imported files do not describe.`,
    ),
  ];
}

function isSame(...reports: readonly ComparedReport[]): boolean {
  return new Set(reports.map(({ implied }) => implied.map(({ message }) => message).join())).size === 1;
}

function whyUnknown(when: string, worst: ServiceResilience | undefined): string[] {
  if (!worst) return [`${when}, the design has no service or storage.`];
  return worst.unavailability === null
    ? [`${when}, that of ${worst.name} is unknown. ${worst.reasons.unavailability ?? ''}`.trim()]
    : [];
}

function describeTrend(before: number, after: number): string {
  const [from, to] = [formatDowntime(before), formatDowntime(after)];
  return from === to
    ? `stays at ${to} per year`
    : `${after < before ? 'falls' : 'rises'} from ${from} to ${to} per year`;
}
