import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import type { CutSet } from '#core/resilience/cutSets.ts';
import { PHASE_LABELS, type ServiceResilience } from '#core/resilience/report.ts';
import { reportRows } from '#core/resilience/reportRows.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import { formatName, formatNames, joinFirstNames, MAX_LISTED } from '#core/rules/formatNames.ts';
import { paragraph, table, type Block } from '#formats/document.ts';
import {
  formatAvailability,
  formatDowntime,
  formatDuration,
  formatOutageInterval,
} from '#formats/resilience/figures.ts';
import { activeHosts, Mount, Server, Service } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { agree } from '#kinds/contract/kindExplainer.ts';
import type { Facts } from './facts.ts';
import { failureRows, reportedServices } from './failureRows.ts';
import { nameComponent, nameComponents } from './nameComponents.ts';

const TERMS =
  'Each failure was simulated by itself. A pause ends by itself, and an outage needs an operator. The recovery time (RTO) is how long users wait. The data at risk, or recovery point (RPO), is how much confirmed work can be lost. “Isolation” means that something keeps running but is cut off from the network.';

const PAIRS: Readonly<Partial<Record<ServiceStatus, string>>> = {
  unavailable: 'The most likely pairs that cause an outage',
  'data-lost': 'Pairs that can lose data',
  'split-brain': 'Pairs that cause a split brain',
};
const MAX_PAIRS = 3;
const MAX_STEPS = 18;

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
    ...table(
      ['Failure of', 'Effect', 'Duration (RTO)', 'Data at risk (RPO)'],
      rows,
      'Single failures, the worst first',
    ),
    ...idleBlocks(facts),
    ...pairBlocks(facts),
    ...estimateBlocks(facts),
  ];
}

/** Names the servers that the table omits. */
function idleBlocks(facts: Facts): readonly Block[] {
  const simulated = new Set(
    reportedServices(facts).flatMap(({ failures }) => failures.map(({ elementId }) => elementId)),
  );
  const idle = facts.healthy.index.all(Server).filter(({ id }) => !simulated.has(id));
  return idle.length === 0
    ? []
    : [
        paragraph(
          `No working service of the design depends on ${formatNames(idle, MAX_LISTED)}, so the table omits ${agree(idle, 'it', 'them')}.`,
        ),
      ];
}

function pairBlocks(facts: Facts): readonly Block[] {
  const { report } = facts;
  const names = new Map(report.components.map((one) => [one.id, nameComponent(one)]));
  const nameOf = (id: ElementId): string => names.get(id) ?? id;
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
    const texts = [
      ...new Set(
        own.map(({ elementIds, dependsOnOrder }) =>
          dependsOnOrder ? elementIds.map(nameOf).join(', then ') : elementIds.map(nameOf).sort().join(' with '),
        ),
      ),
    ];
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
    : table(
        ['Service or storage', 'Availability', 'Downtime per year', 'An outage'],
        rows,
        'Estimates for each service',
      );
}

/** The loss of a site that a standby takes over, or else of the server with the longest automatic recovery. */
export function mainFailure(facts: Facts): readonly ScenarioEvent[] {
  const loss = facts.report.siteLosses.find(({ outcome }) => outcome === 'takeover');
  if (loss)
    return [
      { type: 'fail', elementId: loss.siteId },
      ...loss.standbyIds.map((elementId) => ({ type: 'take-over' as const, elementId })),
    ];
  const services = reportedServices(facts).filter(({ id, activeServerId }) => activeServerId !== id);
  const [main] = services.toSorted((a, b) => (b.rtoSeconds ?? -1) - (a.rtoSeconds ?? -1));
  return main ? [{ type: 'fail', elementId: main.activeServerId }] : [];
}

/** What the simulation reports for a scenario. For a single failure, also what the pause consists of and what follows the repair. */
export function scenarioBlocks(facts: Facts, events: readonly ScenarioEvent[]): readonly Block[] {
  const { simulation, index } = facts.engine.simulate(facts.healthy.design, events);
  const steps = [...new Set(simulation.steps.map(({ text }) => text))];
  const shown =
    steps.length > MAX_STEPS + 1
      ? steps.toSpliced(MAX_STEPS - 2, steps.length - MAX_STEPS, `${steps.length - MAX_STEPS} more steps follow.`)
      : steps;
  const [first, second] = events;
  // The usual description adds a server's rack, which would read as if that failed.
  const server = first?.type === 'fail' && !second ? index.find(Server, first.elementId) : undefined;
  const after =
    first?.type === 'fail' && !second
      ? [...describePause(facts, first.elementId), ...describeReturn(facts, first)]
      : [];
  return [
    { type: 'heading', text: `Example: ${server ? `${server.name} fails` : describeScenario(events, index)}` },
    paragraph(shown.join(' ') || 'This has no further effects.'),
    ...(after.length > 0 ? [paragraph(after.join(' '))] : []),
  ];
}

function describePause(facts: Facts, failedId: ElementId): readonly string[] {
  const [longest] = reportedServices(facts)
    .flatMap((one) => [
      ...(one.activeServerId === failedId ? [{ ...one, phases: one.rtoPhases, seconds: one.rtoSeconds }] : []),
      ...(one.worstRtoCauseId === failedId
        ? [{ ...one, phases: one.worstRtoPhases, seconds: one.worstRtoSeconds }]
        : []),
    ])
    .toSorted((a, b) => (b.seconds ?? 0) - (a.seconds ?? 0));
  if (!longest?.seconds || longest.phases.length < 2) return [];
  const phases = longest.phases.map(
    ({ phase, seconds }) =>
      `${PHASE_LABELS[phase].replace(/^[A-Z][a-z]/, (start) => start.toLowerCase())} ${formatDuration(seconds)}`,
  );
  return [`The pause of ${formatDuration(longest.seconds)} consists of: ${phases.join(', ')}.`];
}

/** Whether what has failed over moves back. */
function describeReturn({ engine, healthy }: Facts, failure: ScenarioEvent): readonly string[] {
  const { elementId } = failure;
  const viewAfter = (...events: readonly ScenarioEvent[]): ViewContext => engine.simulate(healthy.design, events).view;
  const states = [healthy.view, viewAfter(failure), viewAfter(failure, { type: 'recover', elementId })];
  const moved = [...healthy.index.all(Service), ...healthy.index.all(Mount)].flatMap((element) => {
    const [before, during, after] = states.map((view) => activeHosts(element, view));
    const hasMoved = before?.length === 1 && during?.length === 1 && before[0] !== during[0];
    return hasMoved && after?.length === 1
      ? { name: element.name, hostId: after[0] ?? '', stays: after[0] === during[0] }
      : [];
  });
  return [...groupBy(moved, ({ hostId, stays }) => `${hostId} ${stays}`).values()].map((alike) => {
    const names = [...new Set(alike.map(({ name }) => name))];
    const verb = alike[0].stays ? agree(names, 'stays on', 'stay on') : agree(names, 'moves to', 'move to');
    return `When ${formatName(healthy.index, elementId)} is back, ${joinFirstNames(names, MAX_LISTED)} ${verb} ${formatName(healthy.index, alike[0].hostId)}.`;
  });
}
