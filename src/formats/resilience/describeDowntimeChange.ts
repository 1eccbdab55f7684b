import type { ComparedReport, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { worstServiceOf } from './downtimeDifferences.ts';
import { formatDowntime } from './figures.ts';

type Services = readonly ServiceResilience[];

const BEFORE = 'Before the change';
const AFTER = 'After the change';

/** The change in downtime as sentences, from the reports of a like-for-like comparison of the earlier and the later design. */
export function describeDowntimeChange(before: ComparedReport, after: ComparedReport): string[] {
  const [old, now] = [worstServiceOf(before), worstServiceOf(after)];
  if (!old || !now || old.unavailability === null || now.unavailability === null)
    return ['The downtime cannot be compared.', ...whyUnknown(BEFORE, old), ...whyUnknown(AFTER, now)];
  const [oldMain, main] = [mainSubjects(before), mainSubjects(after)];
  // A service that loses its standby is no longer a main subject, so the worst of each design could suggest an improvement.
  const byName = [...new Set([old.name, now.name])].flatMap((name) => {
    const [first = [], second = []] = [before, after].map(({ services }) =>
      services.filter((one) => one.name === name),
    );
    return first.length > 0 && second.length > 0
      ? describeServices(`The estimated downtime of ${name}`, first, second)
      : [];
  });
  const names = old.name === now.name ? now.name : `${old.name} before and of ${now.name} after`;
  const subject =
    old.name === now.name && oldMain.length + main.length === 2
      ? `The estimated downtime of ${names}`
      : `The longest estimated downtime, that of ${names},`;
  return [
    ...(old.name !== now.name && byName.length > 0 ? byName : describeServices(subject, oldMain, main)),
    ...describeTerms(before, after),
    ...[before, after].flatMap(({ unknownClasses }, at) =>
      unknownClasses.length === 0
        ? []
        : `${at === 0 ? BEFORE : AFTER}, the figure leaves out hardware that the imported files do not describe.`,
    ),
  ];
}

function whyUnknown(when: string, worst: ServiceResilience | undefined): string[] {
  if (!worst) return [`${when}, the design has no service or storage.`];
  return worst.unavailability === null
    ? [`${when}, that of ${worst.name} is unknown. ${worst.reasons.unavailability ?? ''}`.trim()]
    : [];
}

/** Compares the largest downtime among some services, and also that with a takeover if it differs. */
function describeServices(subject: string, before: Services, after: Services): string[] {
  const trend = (valueOf: (service: ServiceResilience) => number | null): string => {
    const [old = null, now = null] = [before, after].map((services) => {
      const values = services.map(valueOf);
      return values.includes(null) ? null : Math.max(...values.map(Number));
    });
    const [from, to] = [formatDowntime(old), formatDowntime(now)];
    if (old === null || now === null) return `is ${from} per year before the change, and ${to} after it`;
    return from === to
      ? `stays at about ${to} per year`
      : `${now < old ? 'falls' : 'rises'} from ${from} to ${to} per year`;
  };
  const [plain, withTakeover] = [
    trend((one) => one.unavailability),
    trend((one) => one.unavailabilityWithTakeover ?? one.unavailability),
  ];
  return [
    `${subject} ${plain}.`,
    ...(withTakeover === plain ? [] : [`If an operator switches to the standby, it ${withTakeover}.`]),
  ];
}

/** Why the figures may differ from those of each design's own analysis. */
function describeTerms(before: ComparedReport, after: ComparedReport): string[] {
  const [old, now] = [before, after].map(({ implied }) => implied.map(({ message }) => message).join(' '));
  const terms = [
    after.hadOtherAssumptions && 'Both figures use the failure rates and other assumptions of the earlier design.',
    ...(old === now ? [now] : [old && `${BEFORE}: ${old}`, now && `${AFTER}: ${now}`]),
  ].filter(Boolean);
  const implies =
    old || now ? ' A location or power feed that a design does not specify is implied, and its loss is counted.' : '';
  const reason = `The designs are compared like for like, so a figure can differ from the estimate for one design alone.${implies}`;
  return terms.length === 0 ? [] : [[reason, ...terms].join(' ')];
}
