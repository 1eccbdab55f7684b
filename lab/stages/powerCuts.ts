import { setTimeout as sleep } from 'node:timers/promises';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { shellCommand } from '../../src/formats/shell.ts';
import { confirmOffCommand, UNBLOCK_COMMANDS } from '../../src/kinds/cluster/generate/runbook/powerSections.ts';
import { planResource } from '../../src/kinds/drbd/generate/config/planResource.ts';
import { adoptCommands } from '../../src/kinds/drbd/generate/runbook/powerSections.ts';
import { Replica, Resource } from '../../src/kinds/drbd/index.ts';
import { Brick } from '../../src/kinds/gluster/index.ts';
import { Filer } from '../../src/kinds/nas/index.ts';
import { SanArray } from '../../src/kinds/san/index.ts';
import type { Guest } from '../hosts/guest.ts';
import { afterEvent, afterReboot, faultOf, outcomesOf, type Fault } from '../plan/faultPlan.ts';
import { progress, waitFor } from '../support/system.ts';
import { healthChecks } from './health.ts';
import type { Event } from './playEvents.ts';
import { guestOf, type Check, type Lab } from './stage.ts';

/** How long the first hosts stay alone after their boot, so that Pacemaker has tried to start the services. */
const ALONE_SECONDS = 45;

/** Cuts the power of everything, and boots the storage only after the other hosts have given up on it. Nobody helps. */
export function blackout(lab: Lab, before: Analysis): Event {
  const { index } = before;
  const holderIds = new Set([...index.all(Brick), ...index.all(Replica)].map(({ serverId }) => serverId));
  const holders = lab.guests.filter(({ plan }) => holderIds.has(plan.id));
  // If all hosts have storage, the active one is late.
  const late =
    holders.length < lab.guests.length
      ? holders
      : [guestOf(lab, faultOf('active', lab.plan, before)?.element.id ?? '')];
  const lateIds = [...late.map(({ plan }) => plan), ...index.all(Filer), ...index.all(SanArray)].map(({ id }) => id);
  const fresh = engine.analyze(before.design);
  let checks: readonly Check[] = [];
  return {
    title: 'Cut all power, and start the storage last',
    // The services start on whichever node is tried again first.
    outcomes: [fresh, ...lab.guests.map(({ plan }) => afterReboot(fresh, plan.id))],
    passesThrough: [
      lateIds.reduce<Analysis>((state, elementId) => afterEvent(state, { type: 'fail', elementId }), fresh),
    ],
    fencedIds: [],
    cause: async () => {
      await Promise.all([...lab.guests.map((guest) => guest.kill()), lab.storage?.powerOff()]);
      checks = await bootAlone(lab.guests.filter((guest) => !late.includes(guest)));
      progress('    Starting the storage');
      await Promise.all([...late.map((guest) => guest.start()), lab.storage?.powerOn()]);
      await Promise.all(late.map((guest) => guest.waitForSsh()));
    },
    measure: () => Promise.resolve(checks),
  };
}

/** Cuts the power of a two-node cluster, boots only the standby server, and follows 94-power-loss.md there. */
export function survivor(lab: Lab, fault: Fault, before: Analysis): Event {
  const lost = guestOf(lab, fault.element.id);
  const standby = guestOf(lab, faultOf('standby', lab.plan, before)?.element.id ?? '');
  const nodes = lab.guests.filter(({ plan }) => plan.isClusterNode);
  const plans = before.index
    .by(Replica, 'serverId', standby.plan.id)
    .flatMap(({ resourceId }) => before.index.find(Resource, resourceId) ?? [])
    .map((resource) => planResource(resource, before.view));
  let checks: readonly Check[] = [];
  return {
    title: `Cut all power, and start only ${standby.name}`,
    outcomes: outcomesOf(before, fault),
    fencedIds: [],
    cause: async () => {
      await Promise.all(nodes.map((guest) => guest.kill()));
      lost.isHeld = true;
      checks = await bootAlone([standby]);
      await waitFor('a DC', 300, async () => (await standby.attempt('crmadmin --dc_lookup', { seconds: 60 })).ok);
      const commands = [
        confirmOffCommand(lost.name),
        ...plans.flatMap((plan) => [`drbdadm adjust ${plan.name}`, ...adoptCommands(plan)]),
        ...UNBLOCK_COMMANDS,
      ];
      for (const command of commands) {
        progress(`    ${standby.name}# ${command}`);
        // The page asks for a terminal.
        await standby.run(shellCommand('script', '--quiet', '--return', '--command', command, '/dev/null'));
      }
    },
    measure: () => Promise.resolve(checks),
  };
}

/** Boots hosts that cannot serve by themselves, and waits until systemd has run or given up all jobs of the boot. */
async function bootAlone(guests: readonly Guest[]): Promise<readonly Check[]> {
  await Promise.all(guests.map((guest) => guest.start()));
  await Promise.all(guests.map((guest) => guest.waitForSsh()));
  for (const guest of guests)
    await waitFor(`the boot of ${guest.name} to end`, 900, async () => {
      await sleep(5000);
      return (await guest.attempt('systemctl is-active multi-user.target', { seconds: 60 })).ok;
    });
  await sleep(ALONE_SECONDS * 1000);
  return healthChecks(guests, 'CRITICAL', ' meanwhile');
}
