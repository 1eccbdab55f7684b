import { setTimeout as sleep } from 'node:timers/promises';
import { placementOf } from '../../src/core/model/simulationState.ts';
import { quoteShell } from '../../src/formats/shell.ts';
import { brickPlaces, hasOwnMount } from '../../src/kinds/gluster/generate/config/brickPlaces.ts';
import { afterEvent, afterRecovery } from '../plan/faultPlan.ts';
import { waitFor } from '../support/system.ts';
import { cleanUpFailures, healthChecks } from './health.ts';
import { stateOf, type NextEvent } from './playEvents.ts';
import { awaitVerification } from './runbook.ts';
import { guestOf, type Check, type Lab } from './stage.ts';

/** Long enough for several monitors of Pacemaker, and for two checks of the timer. */
const FULL_SECONDS = 75;

/** Fills the first filesystem that fails over, which must disturb nothing. Then shuts it down, after which it must be mounted again. */
export function filesystemEvents(lab: Lab): readonly NextEvent[] {
  const { managed, simulation } = stateOf(lab);
  const mount = managed.find(({ parameters: { fstype } }) => fstype === 'xfs' || fstype === 'ext4');
  const [serverId] = placementOf(simulation, mount?.id ?? '').startedOn;
  if (!mount || serverId === undefined) return [];
  const guest = guestOf(lab, serverId);
  const { directory = '' } = mount.parameters;
  const filler = quoteShell(`${directory}/quorate-lab-filler`);
  let checks: readonly Check[] = [];
  const fill: NextEvent = (before) => ({
    title: `Fill ${directory} for ${FULL_SECONDS} s`,
    outcomes: [before],
    cause: async () => {
      const free = `df --output=avail --block-size=1 ${quoteShell(directory)} | tail -n 1`;
      const { output } = await guest.attempt(
        `fallocate -l $(($(${free}) - 4194304)) ${filler}; cat /dev/zero >>${filler}`,
      );
      await sleep(FULL_SECONDS * 1000);
      const isFull = output.includes('No space left on device');
      checks = [
        { subject: 'The filesystem was full', expected: 'yes', observed: isFull ? 'yes' : output },
        ...(await healthChecks(lab.guests, 'OK', ' meanwhile')),
      ];
      await guest.run(`rm ${filler}`);
    },
    measure: () => Promise.resolve(checks),
  });
  const shutDown: NextEvent = (before) => ({
    title: `Shut down the filesystem on ${directory}`,
    outcomes: [before],
    passesThrough: [afterEvent(before, { type: 'fail', elementId: serverId })],
    cause: async () => {
      await guest.run(`xfs_io -x -c shutdown ${quoteShell(directory)}`);
      const hasFailed = `cibadmin --query --scope status | grep -F 'fail-count-${mount.id}#'`;
      await waitFor('Pacemaker to notice', 300, async () => (await guest.attempt(hasFailed)).ok);
      await cleanUpFailures(lab.guests);
    },
  });
  return [fill, shutDown];
}

/** Reboots the last GlusterFS server with the superblock of a brick erased, and then repairs that. */
export function brickEvents(lab: Lab): readonly NextEvent[] {
  const { index, view } = lab.plan.analysis;
  const place = lab.guests.flatMap(({ plan }) => brickPlaces(plan.id, index, view.paths)).findLast(hasOwnMount);
  if (!place) return [];
  const { brick } = place;
  const guest = guestOf(lab, brick.serverId);
  const [device, mountPoint] = [place.device, place.mountPoint].map(quoteShell);
  const copy = (from = '', to = ''): string => `dd if=${from} of=${to} bs=4096 count=1 conv=fsync`;
  return [
    (before) => ({
      title: `Boot ${guest.name} with a bad brick disk`,
      outcomes: [afterEvent(before, { type: 'fail', elementId: brick.id })],
      isOutageAllowed: true,
      cause: async () => {
        await guest.run(`systemctl stop glusterd && umount ${mountPoint}`);
        await guest.run(`${copy(device, 'superblock')} && ${copy('/dev/zero', device)}`);
        await guest.reboot();
      },
    }),
    (before) => ({
      title: `Repair the brick disk of ${guest.name}`,
      outcomes: [afterRecovery(before, [brick.id])],
      cause: async () => {
        await guest.run(`${copy('superblock', device)} && mount ${mountPoint} && systemctl restart glusterd`);
        await Promise.all(lab.guests.filter(({ plan }) => !plan.isClusterNode).map(awaitVerification));
      },
    }),
  ];
}
