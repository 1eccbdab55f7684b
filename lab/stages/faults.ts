import { DRILL_SCRIPT } from '../../src/bundle/runbook/phases.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { setRoutedLink, setNetwork, setServerLinks } from '../hosts/network.ts';
import {
  afterEvent,
  afterReboot,
  afterRecovery,
  faultOf,
  fencedIn,
  outcomesOf,
  type Fault,
} from '../plan/faultPlan.ts';
import type { UpdatePlan } from '../plan/updatePlan.ts';
import type { FaultName } from '../support/faultNames.ts';
import { brickEvents, filesystemEvents } from './diskFaults.ts';
import { measurePhases } from './failoverPhases.ts';
import { fullDrillEvents } from './fullDrill.ts';
import { cleanUpFailures } from './health.ts';
import { stateOf, type Event, type NextEvent } from './playEvents.ts';
import { blackout, survivor } from './powerCuts.ts';
import { awaitVerification, runScript } from './runbook.ts';
import { splitBrainEvents } from './splitBrain.ts';
import { guestOf, type Check, type Lab } from './stage.ts';
import { unstartableEvents } from './unstartable.ts';
import { updateHost } from './update.ts';
import { Subnet } from '#kinds/common/index.ts';
import { Brick } from '#kinds/gluster/index.ts';

/** The events that cause and end a fault. There are none if the design lacks the part that fails. */
export function faultEvents(lab: Lab, name: FaultName): readonly NextEvent[] {
  if (name === 'full-drill') return fullDrillEvents(lab);
  if (name === 'split-brain') return splitBrainEvents(lab);
  if (name === 'link') return [linkEvent(lab, false), ...faultEvents(lab, 'active'), linkEvent(lab, true)];
  if (name === 'blackout') return [(before) => blackout(lab, before)];
  if (name === 'filesystem') return filesystemEvents(lab);
  if (name === 'brick') return brickEvents(lab);
  if (name === 'unstartable') return unstartableEvents(lab);
  const fault = faultOf(name, lab.plan, stateOf(lab));
  if (!fault) return [];
  if (name === 'survivor') return [(before) => survivor(lab, fault, before), (before) => recovery(lab, fault, before)];
  if (name === 'drill') return [(before) => drill(lab, fault, before)];
  return [(before) => failure(lab, name, fault, before), (before) => recovery(lab, fault, before)];
}

/** The events that shut a server down or kill it, and boot it again. */
export function serverEvents(lab: Lab, action: 'stop' | 'kill', server: ElementBase): readonly NextEvent[] {
  const fault = { action, element: server, failedIds: [server.id] };
  return [(before) => failure(lab, action, fault, before), (before) => recovery(lab, fault, before)];
}

/** Resources end up where they would after a failure and recovery of the host, but nothing is fenced. */
export function updateEvent(lab: Lab, update: UpdatePlan, before: Analysis): Event {
  let checks: readonly Check[] = [];
  return {
    title: `Update ${guestOf(lab, update.serverId).name}`,
    outcomes: [afterReboot(before, update.serverId)],
    cause: async () => (checks = await updateHost(lab, update)),
    measure: () => Promise.resolve(checks),
  };
}

/** Runs the script of the first failover drill on the standby server. It fences the active server, and waits for its return. */
function drill(lab: Lab, fault: Fault, before: Analysis): Event {
  const active = guestOf(lab, fault.element.id);
  const standby = guestOf(lab, faultOf('standby', lab.plan, before)?.element.id ?? '');
  let output = '';
  return {
    title: `First failover drill: fence ${active.name}`,
    outcomes: [afterReboot(before, active.plan.id)],
    passesThrough: outcomesOf(before, fault),
    fencedIds: [active.plan.id],
    cause: async () => {
      output = await runScript(standby, `${DRILL_SCRIPT} ${active.name}`, active.name);
      await awaitVerification(standby);
    },
    measure: () => {
      const hasMount = lab.plan.writers.some(({ place }) => 'path' in place);
      const observed = output.includes(`${standby.name} writes to its storage`) ? 'yes' : 'no';
      return Promise.resolve([{ subject: 'The script reports a write', expected: hasMount ? 'yes' : 'no', observed }]);
    },
  };
}

/** Cuts or restores all routed links. */
function linkEvent({ plan }: Lab, isUp: boolean): NextEvent {
  const ids = plan.analysis.index.all(Subnet).map(({ id }) => id);
  return (before) => ({
    title: `${isUp ? 'Restore' : 'Cut'} the routed links`,
    outcomes: [
      ids.reduce((state, elementId) => afterEvent(state, { type: isUp ? 'recover' : 'fail', elementId }), before),
    ],
    cause: () => Promise.all(ids.map((id) => setRoutedLink(plan, id, isUp))),
  });
}

const TITLES = {
  stop: ['Shut down', 'Boot'],
  kill: ['Kill', 'Boot'],
  cut: ['Cut the network', 'Restore the network'],
  isolate: ['Isolate', 'Reconnect'],
} as const;

function failure(lab: Lab, name: FaultName, fault: Fault, before: Analysis): Event {
  const { action, element } = fault;
  return {
    title: `${TITLES[action][0]} ${element.name}${name === 'standby' ? ' (standby)' : ''}`,
    outcomes: outcomesOf(before, fault),
    isOutageAllowed: true,
    ...(action === 'stop' && { fencedIds: [], passesThrough: [before] }),
    ...(/^(?:active|standby|isolation)$/.test(name) && {
      measure: (causedAt: number) => measurePhases(lab, name, causedAt),
    }),
    cause: async () => {
      for (const guest of lab.guests) guest.isHeld = true;
      if (action === 'stop') await guestOf(lab, element.id).shutDown();
      else await (action === 'kill' ? guestOf(lab, element.id).kill() : setLinks(lab, fault, false));
    },
  };
}

/** Ends the fault, boots the servers that were fenced because of it, and waits until the bricks have healed. */
function recovery(lab: Lab, fault: Fault, before: Analysis): Event {
  const brickServers = lab.guests.filter(({ plan }) => before.index.by(Brick, 'serverId', plan.id).length > 0);
  return {
    title: `${TITLES[fault.action][1]} ${fault.element.name}`,
    outcomes: [afterRecovery(before, [...new Set([...fault.failedIds, ...fencedIn(before)])])],
    cause: async () => {
      const wasCutOff = fault.action === 'cut' || fault.action === 'isolate';
      if (wasCutOff) await setLinks(lab, fault, true);
      for (const guest of lab.guests) guest.isHeld = false;
      await Promise.all(lab.guests.map((guest) => guest.start()));
      await Promise.all(lab.guests.map((guest) => guest.waitForSsh()));
      await Promise.all(brickServers.map(awaitVerification));
      // A reboot discards the failures of a node, but a restored link does not.
      if (wasCutOff) await cleanUpFailures(lab.guests);
    },
  };
}

function setLinks({ guests }: Lab, { action, element }: Fault, isUp: boolean): Promise<void> {
  return (action === 'cut' ? setNetwork : setServerLinks)(guests, element.id, isUp);
}
