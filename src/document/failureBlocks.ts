import { groupBy } from '#core/model/groupBy.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import type { CutSet } from '#core/resilience/cutSets.ts';
import { PHASE_LABELS, type ServiceResilience } from '#core/resilience/report.ts';
import { reportRows } from '#core/resilience/reportRows.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { joinFirstNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { paragraph, table, type Block } from '#formats/document.ts';
import {
  createNameLookup,
  formatAvailability,
  formatDowntime,
  formatDuration,
  formatOutageInterval,
} from '#formats/resilience/figures.ts';
import type { Facts } from './facts.ts';
import { failureRows, nameComponents, reportedServices } from './failureRows.ts';

const TERMS =
  'Each failure was simulated by itself. The pause, or recovery time (RTO), is how long users wait. The data at risk, or recovery point (RPO), is how much confirmed work can be lost. “Isolation” means that something keeps running but is cut off from the network.';

const PAIRS: Readonly<Partial<Record<ServiceStatus, string>>> = {
  unavailable: 'The most likely pairs that cause an outage',
  'data-lost': 'Pairs that destroy data',
  'split-brain': 'Pairs that cause a split brain',
};
const MAX_PAIRS = 3;
const MAX_STEPS = 14;

/** The effect of each single failure and of the most likely pairs, and the estimates that follow from them. */
export function failureBlocks(facts: Facts): readonly Block[] {
  const rows = failureRows(facts).map(({ components, effect, pause, dataAtRisk }) => [
    nameComponents(components),
    effect,
    pause,
    dataAtRisk,
  ]);
  if (rows.length === 0)
    return [paragraph('No service, mount or storage works without a failure, so none was simulated.')];
  return [
    paragraph(TERMS),
    ...table(['Failure of', 'Effect', 'Pause (RTO)', 'Data at risk (RPO)'], rows, 'Single failures, the worst first'),
    ...pairBlocks(facts),
    ...estimateBlocks(facts),
  ];
}

function pairBlocks(facts: Facts): readonly Block[] {
  const { report } = facts;
  const nameOf = createNameLookup(report);
  const odds = new Map(report.components.map(({ id, unavailability }) => [id, unavailability]));
  const oddsOf = ({ elementIds }: CutSet): number =>
    elementIds.reduce((product, id) => product * (odds.get(id) ?? 0), 1);
  const services = reportedServices(facts);
  if (services.some(({ order }) => order < 2))
    return [paragraph('Two failures at once were not simulated for every service.')];
  const pairs = services
    .flatMap(({ scenarios }) => scenarios)
    .filter((one) => one.elementIds.length === 2 && oddsOf(one) > 0);
  const byStatus = groupBy(
    pairs.toSorted((a, b) => oddsOf(b) - oddsOf(a)),
    ({ status }) => status,
  );
  const sentences = Object.entries(PAIRS).flatMap(([status, what]) => {
    const own = byStatus.get(status as ServiceStatus) ?? [];
    const texts = [...new Set(own.map(({ elementIds }) => elementIds.map(nameOf).sort().join(' with ')))];
    const more = texts.length > MAX_PAIRS ? [`and ${texts.length - MAX_PAIRS} more`] : [];
    return texts.length === 0 ? [] : `${what}: ${[...texts.slice(0, MAX_PAIRS), ...more].join('; ')}.`;
  });
  return sentences.length === 0
    ? []
    : [{ type: 'paragraph', lead: 'Two failures at once.', text: sentences.join(' ') }];
}

/** The summary has the estimate if all services share it. */
function estimateBlocks({ report }: Facts): readonly Block[] {
  const services = reportRows(report).filter(({ role, isStandby }) => role !== 'member' && !isStandby);
  const figuresOf = ({ availability, unavailability, outagesPerYear }: ServiceResilience): string[] => [
    formatAvailability(availability),
    formatDowntime(unavailability),
    formatOutageInterval(outagesPerYear),
  ];
  const rows = [...groupBy(services, (one) => figuresOf(one).join()).values()].map((alike) => [
    joinFirstNames([...new Set(alike.map(({ name }) => name))], MAX_LISTED),
    ...figuresOf(alike[0]),
  ]);
  return rows.length < 2
    ? []
    : table(['Service', 'Availability', 'Downtime per year', 'An outage'], rows, 'Estimates for each service');
}

/** The loss of the server with the longest automatic recovery, or else of the first server that runs a service. */
export function mainFailure(facts: Facts): readonly ScenarioEvent[] {
  const services = reportedServices(facts).filter(({ id, activeServerId }) => activeServerId !== id);
  const [main] = services.toSorted((a, b) => (b.rtoSeconds ?? -1) - (a.rtoSeconds ?? -1));
  return main ? [{ type: 'fail', elementId: main.activeServerId }] : [];
}

/** What the simulation reports for a scenario, and for the loss of a server what the pause consists of. */
export function scenarioBlocks({ engine, healthy, report }: Facts, events: readonly ScenarioEvent[]): readonly Block[] {
  const { simulation, index } = engine.simulate(healthy.design, events);
  const steps = [...new Set(simulation.steps.map(({ text }) => text))];
  const [first, second] = events;
  const [timed] = report.services
    .filter(
      ({ activeServerId, rtoPhases }) =>
        !second && first?.type === 'fail' && activeServerId === first.elementId && rtoPhases.length > 0,
    )
    .toSorted((a, b) => (b.rtoSeconds ?? 0) - (a.rtoSeconds ?? 0));
  const phases = timed?.rtoPhases.map(
    ({ phase, seconds }) =>
      `${PHASE_LABELS[phase].replace(/^[A-Z][a-z]/, (start) => start.toLowerCase())} ${formatDuration(seconds)}`,
  );
  const more = steps.length > MAX_STEPS ? [`${steps.length - MAX_STEPS} more steps follow.`] : [];
  return [
    { type: 'heading', text: `Example: ${describeScenario(events, index)}` },
    paragraph([...steps.slice(0, MAX_STEPS), ...more].join(' ') || 'This has no further effects.'),
    ...(timed && phases
      ? [
          paragraph(
            `The pause of ${formatDuration(timed.rtoSeconds)} for ${timed.name} consists of: ${phases.join(', ')}.`,
          ),
        ]
      : []),
  ];
}
