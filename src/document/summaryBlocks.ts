import { TARGET_OS } from '#core/model/design.ts';
import { describeGoal } from '#core/model/goal.ts';
import { incompleteElements } from '#core/model/unknownFields.ts';
import { mainSubjects } from '#core/resilience/reportRows.ts';
import { formatName, formatNames, joinFirstNames, joinNames } from '#core/rules/formatNames.ts';
import { servedStorageOf } from '#engine/resilience/subjects.ts';
import { list, paragraph, type Block, type Passage } from '#formats/document.ts';
import {
  formatAvailability,
  formatDowntime,
  formatDowntimes,
  formatDuration,
  formatOutageInterval,
} from '#formats/resilience/figures.ts';
import { judgeGoal } from '#formats/resilience/judgeGoal.ts';
import { describeTakeover, UNFENCED_NOTE } from '#formats/resilience/reportSections.ts';
import { locationsOf, Server, Service } from '#kinds/common/index.ts';
import { storageOf } from './explainDesign.ts';
import type { Facts } from './facts.ts';
import { reportedServices } from './failureRows.ts';
import { joinAlternatives, nameComponents } from './nameComponents.ts';
import { errorsOf, passagesOf } from './riskBlocks.ts';
import { survivalOf } from './survival.ts';

/** The most errors on the summary page. The section on risks has the others. */
export const MAX_ERRORS = 3;
const MAX_SHORTFALLS = 2;
const MAX_NAMED = 6;

/** The text of the summary, before and after the main figure. */
export function summaryBlocks(facts: Facts): { readonly before: readonly Block[]; readonly after: readonly Block[] } {
  const errors = passagesOf(facts, errorsOf(facts));
  const lead = `This design has ${errors.length === 1 ? 'an error' : 'errors'}.`;
  const rest = errors.length > MAX_ERRORS ? ` These are the first ${MAX_ERRORS} of ${errors.length} problems:` : '';
  const accepted = [
    ...new Set(
      facts.analysis.findings.flatMap(({ severity, waived, title }) =>
        severity === 'error' && waived !== undefined ? `“${title}”` : [],
      ),
    ),
  ];
  const note = facts.analysis.design.note?.trim();
  return {
    before: [
      ...(errors.length > 0
        ? [
            {
              type: 'paragraph',
              lead,
              text: `It is not ready to be built, and what follows may not hold.${rest}`,
            } as const,
          ]
        : []),
      ...list(errors.slice(0, MAX_ERRORS)),
      ...(accepted.length > 0
        ? [
            {
              type: 'paragraph',
              lead: 'Accepted errors:',
              text: `${joinFirstNames(accepted)}. What follows may not hold because of them.`,
            } as const,
          ]
        : []),
      paragraph(describeDesign(facts)),
      ...(note ? [paragraph(note)] : []),
    ],
    after: [
      ...describeFaults(facts),
      ...describeStopped(facts),
      ...describeSurvival(facts),
      ...describeDowntime(facts),
      ...describeVerdict(facts),
    ].map((one) => ({
      type: 'paragraph',
      ...one,
    })),
  };
}

function describeDesign(facts: Facts): string {
  const { design, index } = facts.analysis;
  const { length } = index.all(Server);
  if (length === 0) return 'The design has no servers.';
  const services = joinFirstNames([...new Set(index.all(Service).map(({ name }) => name))], MAX_NAMED);
  const system = design.imported?.targetOsUnknown ? '' : ` (${TARGET_OS[design.targetOs]})`;
  const servers = `${length === 1 ? 'one server' : `${length} servers`}${system}`;
  const sites = [
    ...new Set(
      index
        .all(Server)
        .flatMap((server) => locationsOf(server, index).flatMap(({ name, scale }) => (scale === 'site' ? name : []))),
    ),
  ];
  const incomplete = incompleteElements(index);
  const storage = joinNames(storageOf(facts).map((one) => `on ${one}`));
  const shares = facts.report.services.filter(({ id }) => {
    const element = index.get(id);
    return element && servedStorageOf(element, facts.analysis.paths)?.access === 'network';
  });
  const provided = joinFirstNames([...new Set(shares.map(({ name }) => name))], MAX_NAMED);
  const purpose = services === '' ? provided && `provides the ${provided}` : `runs ${services}`;
  return [
    purpose === ''
      ? `The design has ${servers}.`
      : `The design ${purpose} ${services === '' ? 'with' : 'on'} ${servers}.`,
    storage !== '' && `The data is ${storage}.`,
    sites.length > 0 &&
      `It has servers at the ${sites.length === 1 ? 'site' : 'sites'} ${joinFirstNames(sites, MAX_NAMED)}.`,
    design.imported && 'The design was read from the configuration files of a running system.',
    incomplete.length > 0 &&
      `These do not show everything, so the figures have placeholders for ${formatNames(incomplete)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeFaults({ analysis }: Facts): readonly Passage[] {
  const messages = analysis.findings.flatMap(({ isObserved, effect, message }) =>
    isObserved && effect ? message : [],
  );
  const more = messages.length > MAX_ERRORS ? [`These are the first ${MAX_ERRORS} of ${messages.length}.`] : [];
  const text = [...messages.slice(0, MAX_ERRORS), ...more].join(' ');
  return messages.length === 0 ? [] : [{ lead: 'What follows starts from the faults of the running system:', text }];
}

function describeStopped({ report }: Facts): readonly Passage[] {
  const names = report.services.flatMap(({ name, availability, isStandby }) =>
    availability === null && !isStandby ? name : [],
  );
  if (names.length === 0) return [];
  const rest = reportedServices({ report }).length > 0 ? ' What follows covers only the rest.' : '';
  return [
    { lead: 'Not working even without a failure:', text: `${joinFirstNames([...new Set(names)], MAX_NAMED)}.${rest}` },
  ];
}

function describeSurvival(facts: Facts): readonly Passage[] {
  const { healthy } = facts;
  const services = reportedServices(facts);
  if (services.length === 0) return [];
  const { sorts, survived, seconds, fatal, splitting, switchable, hasSite } = survivalOf(facts);
  const pause =
    seconds === 0
      ? 'None of them causes a pause.'
      : `It recovers by itself, and the longest pause is ${formatDuration(seconds)}.`;
  const clients = [
    ...new Set(services.flatMap(({ id, role }) => (role === 'client' ? formatName(healthy.index, id) : []))),
  ];
  const other = 'hardware failures that are not named below';
  const survives =
    sorts.length === 0
      ? `the single ${other}`
      : `the failure of any one ${joinAlternatives(sorts)}${fatal.length > 0 ? `, and the other single ${other}` : ''}`;
  const exception =
    clients.length === 0
      ? ''
      : ` A client of the storage (${joinFirstNames(clients, MAX_NAMED)}) still stops if its own server or a part of it fails.`;
  return [
    {
      lead: 'It survives',
      text: survived.length === 0 ? 'none of the simulated failures.' : `${survives}. ${pause}${exception}`,
    },
    {
      lead: fatal.length === 0 ? 'No single failure' : 'It does not survive',
      text: [
        fatal.length === 0
          ? `that was simulated stops ${clients.length > 0 ? 'anything else' : 'a service'}.`
          : `these single failures, each of which stops at least one service: ${nameComponents(fatal, MAX_NAMED)}.`,
        splitting.length > 0 &&
          `With these, two servers write different data (split brain): ${nameComponents(splitting, MAX_NAMED)}.`,
        switchable.length > 0 &&
          `After the failure of ${nameComponents(switchable, MAX_NAMED, ' or ')}, an operator can switch to a standby.`,
        !hasSite &&
          'The design does not place its servers in sites. If all are at one site, its loss stops everything and can destroy all copies of the data.',
      ]
        .filter(Boolean)
        .join(' '),
    },
  ];
}

function describeDowntime({ report }: Facts): readonly Passage[] {
  if (report.services.length === 0) return [{ text: 'The design has no service, mount or storage to analyze.' }];
  const main = mainSubjects(report).filter(({ availability }) => availability !== null);
  const [worst] = main.toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1));
  if (!worst) return [];
  const downtimeOf = ({ unavailability }: typeof worst): string => formatDowntime(unavailability);
  const which = main.every((one) => downtimeOf(one) === downtimeOf(worst))
    ? ''
    : ` for ${worst.name}, the highest of any service`;
  const users = main
    .filter((one) => one.role === 'users' && downtimeOf(one) !== downtimeOf(worst))
    .slice(0, MAX_SHORTFALLS);
  const [client] = report.services
    .filter(({ role, isStandby, availability }) => role === 'client' && !isStandby && availability !== null)
    .toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1));
  const withSite = formatDowntime(Math.max(...main.map((one) => one.unavailabilityWithSiteLoss ?? 0)));
  const siteNote =
    withSite === formatDowntime(worst.unavailabilityWithSiteLoss) ? '' : `, and up to ${withSite} for another service`;
  const sentences = [
    `${downtimeOf(worst)} per year${which}. That is ${formatAvailability(worst.availability)} availability, with an outage ${formatOutageInterval(worst.outagesPerYear)} on average.`,
    `With the loss of a site, it is ${formatDowntime(worst.unavailabilityWithSiteLoss)}${siteNote}.`,
    ...(worst.failures.some(({ isUnfenced }) => isUnfenced) ? [UNFENCED_NOTE] : []),
    ...users.map((one) => `For ${one.name}, it is ${formatDowntimes(one)}.`),
    ...(worst.unavailabilityWithTakeover === null ? [] : [describeTakeover(worst)]),
    ...(client
      ? [`That leaves out the clients of the storage, such as ${client.name} with ${downtimeOf(client)}.`]
      : []),
  ];
  return [{ lead: 'Estimated downtime:', text: sentences.join(' ') }];
}

function describeVerdict({
  analysis: {
    design: { goal },
    findings,
  },
  report,
}: Facts): readonly Passage[] {
  if (!goal || mainSubjects(report).length === 0) return [];
  const { verdict, missed, omissions } = judgeGoal(goal, report, findings);
  const more = missed.length > MAX_SHORTFALLS ? [`It is missed in ${missed.length - MAX_SHORTFALLS} more ways.`] : [];
  return [
    {
      lead: `The goal is ${verdict}:`,
      text: [
        `${describeGoal(goal)}.`,
        ...missed.slice(0, MAX_SHORTFALLS),
        ...more,
        ...(missed.length > 0 ? [] : [omissions]),
      ]
        .join(' ')
        .trim(),
    },
  ];
}
