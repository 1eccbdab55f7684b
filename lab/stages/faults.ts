import { setTimeout as sleep } from 'node:timers/promises';
import { isA, type ElementBase } from '../../src/core/model/element.ts';
import type { SimulationState } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { Network } from '../../src/kinds/common/index.ts';
import { poisonedHosts } from '../devices/sbd.ts';
import { setNetwork } from '../hosts/network.ts';
import type { WriterPlan } from '../plan/planLab.ts';
import { planUpdate } from '../plan/updatePlan.ts';
import { progress, type RunResult } from '../support/system.ts';
import { afterEvent, faultsOf, fencedIn, isWritable, outcomesOf } from '../plan/faultPlan.ts';
import { measurePhases } from './failoverPhases.ts';
import { postgresWriters, RowWriter } from './postgres.ts';
import { list, probesOf } from './probes.ts';
import { recordChecks, RecordWriter } from './recordWriter.ts';
import { checkData, storeData } from './serviceData.ts';
import { guestOf, isFailed, type Check, type FaultOptions, type Lab, type Report } from './stage.ts';
import { updateStandby } from './update.ts';

/** An outcome counts once it has lasted this long. */
const STABLE_SECONDS = 20;
/** The time for reaching the predicted outcome. */
const SETTLE_SECONDS = 900;

const BEFORE_UPDATE = 'before the update';
const BEFORE_KILL = 'before the kill';

interface Client {
  readonly plan: WriterPlan;
  readonly writer: RecordWriter;
}

/** Something that the lab does, and the states that the simulation allows afterward. */
interface Event {
  readonly title: string;
  readonly outcomes: readonly Analysis[];
  /** Writes may stay stopped. The records are then counted after the recovery. */
  readonly isOutageAllowed?: true;
  cause(): Promise<unknown>;
  /** Measurements to add once the hosts have settled. */
  measure?(causedAt: number): Promise<readonly Check[]>;
}

/** Causes and ends each fault while clients write. Stops at the first event whose outcome is not the simulated one. */
export async function injectFaults(lab: Lab, { update, stored }: FaultOptions, report: Report): Promise<void> {
  const clients = [
    ...lab.plan.writers.map((plan) => ({ plan, writer: new RecordWriter(plan.ip, plan.mount.path) })),
    ...postgresWriters(lab.plan).map((plan) => ({ plan, writer: new RowWriter(plan.ip, plan.mount.path) })),
  ];
  for (const { writer } of clients) void writer.write();
  let state = lab.plan.analysis;
  const play = async (event: Event, times: readonly string[] = []): Promise<boolean> => {
    const result = await observe(lab, clients, state, event);
    const checks = [...result.checks, ...(await checkData(lab, times))];
    report({ title: event.title, checks });
    state = result.state;
    return !checks.some(isFailed);
  };
  try {
    const normal = { title: 'Normal state', outcomes: [state], cause: () => Promise.resolve() };
    if (!(await play(normal, stored))) return;
    if (update) {
      await storeData(lab, BEFORE_UPDATE);
      if (!(await play(rollingUpdate(lab, state)))) return;
    }
    await storeData(lab, BEFORE_KILL);
    const times = [...stored, ...(update ? [BEFORE_UPDATE] : []), BEFORE_KILL];
    for (const [at, element] of faultsOf(lab.plan).entries()) {
      if (!(await play(failure(lab, element, state, at === 0), at === 0 ? times : []))) break;
      if (!(await play(recovery(lab, element, state)))) break;
    }
  } finally {
    for (const { writer } of clients) writer.stop();
    for (const guest of lab.guests) guest.isHeld = false;
  }
}

/** Resources end up where they would after a failure and recovery of the host, but nothing is fenced. */
function rollingUpdate(lab: Lab, before: Analysis): Event {
  const elementId = planUpdate(lab.plan).serverId;
  let checks: readonly Check[] = [];
  return {
    title: `Update ${guestOf(lab, elementId).name}`,
    outcomes: [afterEvent(afterEvent(before, { type: 'fail', elementId }), { type: 'recover', elementId })],
    cause: async () => (checks = await updateStandby(lab)),
    measure: () => Promise.resolve(checks),
  };
}

function failure(lab: Lab, element: ElementBase, before: Analysis, isFirst: boolean): Event {
  const { plan, guests } = lab;
  const isNetwork = isA(Network, element);
  return {
    title: isNetwork ? `Cut the network ${element.name}` : `Kill ${element.name}`,
    outcomes: outcomesOf(before, element.id),
    isOutageAllowed: true,
    // The estimate is for the first failure of the active server.
    ...(isFirst && { measure: (causedAt: number) => measurePhases(lab, element.id, causedAt) }),
    cause: async () => {
      for (const guest of guests) guest.isHeld = true;
      if (isNetwork) await setNetwork(plan, element.id, false);
      else await guests.find((guest) => guest.plan.id === element.id)?.kill();
    },
  };
}

/** Ends the fault, and boots the servers that were fenced because of it. */
function recovery({ plan, guests }: Lab, element: ElementBase, before: Analysis): Event {
  const after = [...new Set([element.id, ...fencedIn(before)])].reduce(
    (state, elementId) => afterEvent(state, { type: 'recover', elementId }),
    before,
  );
  const isNetwork = isA(Network, element);
  return {
    title: isNetwork ? `Restore the network ${element.name}` : `Boot ${element.name}`,
    outcomes: [after],
    cause: async () => {
      if (isNetwork) await setNetwork(plan, element.id, true);
      for (const guest of guests) guest.isHeld = false;
      await Promise.all(guests.map((guest) => guest.start()));
    },
  };
}

/** Causes an event, and polls the hosts until they have settled in a predicted state or the time is up. */
async function observe(
  lab: Lab,
  clients: readonly Client[],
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
    const state =
      event.outcomes.find((each) => fenced.every(({ plan }) => fencedIn(each).has(plan.id))) ??
      event.outcomes[0] ??
      before;
    const [wasFenced, isFenced] = [fencedIn(before), fencedIn(state)];
    const toFence = lab.guests.filter(({ plan }) => isFenced.has(plan.id) && !wasFenced.has(plan.id));
    const checks: Check[] = [
      {
        subject: 'Fenced',
        expected: list(toFence.map(({ name }) => name)),
        observed: list(fenced.map(({ name }) => name)),
      },
      ...probed.map(({ subject, predict, observed }) => ({ subject, expected: predict(state.simulation), observed })),
      ...clients.map((client) => writeCheck(client, state)),
    ];
    const differences = checks
      .filter(isFailed)
      .map(({ subject, observed }) => `${subject}: ${observed}`)
      .join('; ');
    if (differences !== '' && differences !== waitingFor) progress(`    Waiting. ${differences}`);
    waitingFor = differences;
    matchingSince = differences === '' ? (matchingSince ?? Date.now()) : undefined;
    const seconds = clients.every(({ writer }) => writer.isWriting) ? STABLE_SECONDS : monitorSeconds(lab);
    const isStable = matchingSince !== undefined && Date.now() - matchingSince >= seconds * 1000;
    if (!isStable && Date.now() < deadline) continue;
    const stable = { subject: `As simulated for ${seconds} s`, expected: 'yes', observed: isStable ? 'yes' : 'no' };
    const records = await Promise.all(
      clients.map(({ writer }) => recordChecks(writer, started, event.isOutageAllowed)),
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
      const observed = result?.ok ? probe.read(result.stdout) : 'no answer';
      return { subject: probe.subject, predict: (state: SimulationState) => probe.predict(state), observed };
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
