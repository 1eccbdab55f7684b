import { setTimeout as sleep } from 'node:timers/promises';
import type { ElementId } from '../../src/core/model/element.ts';
import type { SimulationState } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { poisonedHosts } from '../devices/sbd.ts';
import { fencedIn, healthOf, isWritable } from '../plan/faultPlan.ts';
import type { WriterPlan } from '../plan/planLab.ts';
import { progress, type RunResult } from '../support/system.ts';
import { CRM_MON } from './crmMon.ts';
import { FailedActions } from './failedActions.ts';
import { healthChecks } from './health.ts';
import { LunWriter } from './lunWriter.ts';
import { postgresWriters, RowWriter } from './postgres.ts';
import { list, probesOf } from './probes.ts';
import { recordChecks, RecordWriter } from './recordWriter.ts';
import { checkData } from './serviceData.ts';
import { isFailed, type Check, type Lab, type Report } from './stage.ts';

/** An outcome counts once it has lasted this long. */
const STABLE_SECONDS = 20;
/** The time for reaching the predicted outcome. */
const SETTLE_SECONDS = 900;

interface Client {
  readonly plan: WriterPlan;
  readonly writer: RecordWriter;
}

/** Something that the lab does, and the states that the simulation allows afterward. */
export interface Event {
  readonly title: string;
  readonly outcomes: readonly Analysis[];
  /** Writes may stay stopped. The records are then counted after the recovery. */
  readonly isOutageAllowed?: true;
  /** The servers that are fenced during the event. Default: those that the simulation fences. */
  readonly fencedIds?: readonly ElementId[];
  /** The states during the event that can explain a failed action. Default: the outcomes. */
  readonly passesThrough?: readonly Analysis[];
  /** How long the outcome must last. */
  readonly stableSeconds?: number;
  cause(): Promise<unknown>;
  /** Measurements to add once the hosts have settled. */
  measure?(causedAt: number): Promise<readonly Check[]>;
}

/** Plans an event from the state before it. */
export type NextEvent = (before: Analysis) => Event;

/** The simulated state after the earlier stages. */
export function stateOf({ plan, history }: Lab): Analysis {
  return engine.analyze(plan.analysis.design, history.events);
}

/**
 * Observes the normal state and then each event, while clients write. Stops at the first outcome that is not the simulated one.
 * @param recheck Reads the records of earlier stages again.
 */
export async function playEvents(
  lab: Lab,
  events: readonly NextEvent[],
  recheck: () => Promise<readonly Check[]>,
  report: Report,
): Promise<void> {
  const clients = [
    ...lab.plan.writers.map((plan) => {
      const { ip, place } = plan;
      return { plan, writer: 'iqn' in place ? new LunWriter(ip, place, lab.folder) : new RecordWriter(ip, place.path) };
    }),
    ...postgresWriters(lab.plan).map((plan) => ({ plan, writer: new RowWriter(plan.ip, '') })),
  ];
  for (const { writer } of clients) void writer.write();
  const failedActions = new FailedActions(lab.plan, lab.history.failures);
  const normal: NextEvent = (state) => ({
    title: 'Normal state',
    outcomes: [state],
    // An earlier stage has ended with a stable state.
    ...(lab.history.events.length > 0 && { stableSeconds: 0 }),
    cause: () => Promise.resolve(),
  });
  try {
    for (const next of [normal, ...events]) {
      const before = stateOf(lab);
      const event = next(before);
      const result = await observe(lab, { clients, failedActions }, before, event);
      const isReadable = clients.every(({ writer }) => writer.isWriting) && !result.checks.some(isFailed);
      const checks = [...result.checks, ...(isReadable ? [...(await checkData(lab)), ...(await recheck())] : [])];
      report({ title: event.title, checks });
      // An interrupted stage is missing from the report.
      for (const { subject, observed } of checks.filter(({ expected }) => expected === undefined))
        progress(`    ${subject}: ${observed}`);
      lab.history.events = result.state.events;
      if (checks.some(isFailed)) return;
    }
  } finally {
    for (const { writer } of clients) writer.stop();
    for (const guest of lab.guests) guest.isHeld = false;
  }
}

/** Causes an event, and polls the hosts until they have settled in a predicted state or the time is up. */
async function observe(
  lab: Lab,
  { clients, failedActions }: { readonly clients: readonly Client[]; readonly failedActions: FailedActions },
  before: Analysis,
  event: Event,
): Promise<{ readonly checks: readonly Check[]; readonly state: Analysis }> {
  progress(`  ${event.title}`);
  const timesFenced = lab.guests.map((guest) => guest.timesFenced);
  const wasPoisoned = await poisonedHosts(lab.plan, lab.guests);
  const started = Date.now();
  await event.cause();
  const deadline = Date.now() + SETTLE_SECONDS * 1000;
  let matchingSince: number | undefined;
  let waitingFor = '';
  for (;;) {
    await sleep(10_000);
    const probed = await runProbes(lab);
    const poisoned = (await poisonedHosts(lab.plan, lab.guests)).filter((name) => !wasPoisoned.includes(name));
    const fenced = lab.guests.filter(
      (guest, at) => guest.timesFenced !== timesFenced[at] || poisoned.includes(guest.name),
    );
    const possible = event.outcomes.filter((each) => fenced.every(({ plan }) => fencedIn(each).has(plan.id)));
    const state =
      possible.find(({ simulation }) => probed.every(({ predict, observed }) => predict(simulation) === observed)) ??
      possible[0] ??
      event.outcomes[0] ??
      before;
    const [wasFenced, isFenced] = [fencedIn(before), fencedIn(state)];
    const toFence = lab.guests.filter(
      ({ plan: { id } }) => event.fencedIds?.includes(id) ?? (isFenced.has(id) && !wasFenced.has(id)),
    );
    const status = probed.find(({ command }) => command === CRM_MON)?.output;
    const actions = failedActions.check(status, before, event.passesThrough ?? event.outcomes);
    const checks: Check[] = [
      {
        subject: 'Fenced',
        expected: list(toFence.map(({ name }) => name)),
        observed: list(fenced.map(({ name }) => name)),
      },
      ...probed.map(({ subject, predict, observed }) => ({ subject, expected: predict(state.simulation), observed })),
      ...clients.map((client) => writeCheck(client, state)),
      actions,
    ];
    // The health check takes CPU time from a cluster that is still at work.
    if (!checks.some(isFailed)) checks.push(...(await healthChecks(lab.guests, healthOf(lab.plan, state))));
    const differences = checks
      .filter(isFailed)
      .map(({ subject, observed }) => `${subject}: ${observed}`)
      .join('; ');
    if (differences !== '' && differences !== waitingFor) progress(`    Waiting. ${differences}`);
    waitingFor = differences;
    matchingSince = differences === '' ? (matchingSince ?? Date.now()) : undefined;
    const isOff = ({ plan }: Client, { simulation }: Analysis): boolean => simulation.failed.has(plan.serverId ?? '');
    const seconds = clients.every((client) => client.writer.isWriting || isOff(client, state))
      ? (event.stableSeconds ?? STABLE_SECONDS)
      : monitorSeconds(lab);
    const isStable = matchingSince !== undefined && Date.now() - matchingSince >= seconds * 1000;
    const isLost = isFailed(actions) || fenced.some((guest) => !toFence.includes(guest));
    if (!isStable && !isLost && Date.now() < deadline) continue;
    const stable = { subject: `As simulated for ${seconds} s`, expected: 'yes', observed: isStable ? 'yes' : 'no' };
    const records = await Promise.all(
      clients
        .filter((client) => !isOff(client, state))
        .map(async ({ plan, writer }) => {
          const own = await recordChecks(writer, started, event.isOutageAllowed);
          // If the fault blocks the writes or stops the client, the pause is only as long as the lab keeps the fault.
          const isFailover = [before, state].every((each) => isWritable(plan, each));
          return own.filter(({ figure }) => isFailover || figure?.name !== 'outage');
        }),
    );
    return { state, checks: [...checks, stable, ...records.flat(), ...((await event.measure?.(started)) ?? [])] };
  }
}

/** The time in which the cluster would react to blocked storage: the longest monitor interval plus its timeout. */
function monitorSeconds({ plan }: Lab): number {
  const monitors = plan.analysis.managed
    .filter(({ isAuxiliary }) => !isAuxiliary)
    .flatMap(({ operations }) => operations)
    .filter(({ name }) => name === 'monitor');
  return Math.max(
    STABLE_SECONDS,
    ...monitors.map(({ interval, timeout }) => parseInt(interval, 10) + parseInt(timeout, 10)),
  );
}

interface Probed {
  readonly subject: string;
  readonly predict: (simulation: SimulationState) => string;
  readonly observed: string;
  readonly command: string;
  readonly output: string | undefined;
}

/** Runs each distinct command once. It prefers a server that has not rebooted, which answers sooner. */
function runProbes({ plan, guests }: Lab): Promise<readonly Probed[]> {
  const results = new Map<string, Promise<RunResult>>();
  return Promise.all(
    probesOf(plan).map(async (probe) => {
      const running = guests.filter((guest) => guest.isRunning && probe.serverIds.includes(guest.plan.id));
      const guest = running.toSorted((a, b) => a.startedAt - b.startedAt)[0];
      const key = `${guest?.name} ${probe.command}`;
      if (guest && !results.has(key)) results.set(key, guest.attempt(probe.command, { seconds: 30 }));
      const result = await results.get(key);
      const output = result?.ok ? result.stdout : undefined;
      const observed = output === undefined ? 'no answer' : probe.read(output);
      return {
        subject: probe.subject,
        command: probe.command,
        output,
        predict: (state: SimulationState) => probe.predict(state),
        observed,
      };
    }),
  );
}

function writeCheck({ plan, writer }: Client, state: Analysis): Check {
  const text = (succeeds: boolean): string => (succeeds ? 'succeed' : 'stop');
  return {
    subject: `Writes of ${writer.noun} to ${writer.ip}`,
    expected: text(isWritable(plan, state)),
    observed: text(writer.isWriting),
  };
}
