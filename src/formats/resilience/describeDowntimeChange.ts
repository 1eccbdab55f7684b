import type { ResilienceReport, ServiceResilience } from '#core/resilience/report.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { describeUnlike } from './describeUnlike.ts';
import { worstServiceOf } from './downtimeDifferences.ts';
import { afterTakeover, formatDowntime } from './figures.ts';

type Services = readonly ServiceResilience[];

const BEFORE = 'Before the change';
const AFTER = 'After the change';

/** The change in downtime as sentences, from the reports of the earlier and the later design. */
export function describeDowntimeChange(before: ResilienceReport, after: ResilienceReport): string[] {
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
    ...describeUnlike([
      { name: 'the earlier design', report: before },
      { name: 'the later design', report: after },
    ]),
  ];
}

function whyUnknown(when: string, worst: ServiceResilience | undefined): string[] {
  if (!worst) return [`${when}, the design has no service or storage.`];
  return worst.unavailability === null
    ? [`${when}, that of ${worst.name} is unknown. ${worst.reasons.unavailability ?? ''}`.trim()]
    : [];
}

/** Compares the largest downtime among some services, without and with site loss, and with a takeover if that differs. */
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
  const both = (pick: typeof afterTakeover): string =>
    `${trend((one) => pick(one).unavailability)}. With site loss, it ${trend((one) => pick(one).unavailabilityWithSiteLoss)}`;
  const [plain, withTakeover] = [both((one) => one), both(afterTakeover)];
  return [
    `${subject} ${plain}.`,
    ...(withTakeover === plain ? [] : [`If an operator switches to the standby, it ${withTakeover}.`]),
  ];
}
