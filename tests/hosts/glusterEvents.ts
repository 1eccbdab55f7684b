import { expect } from 'vitest';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import { until, type Lab } from './lab.ts';

/** The client that reads and writes. */
export const CLIENT = 'k1';

const FILE = '/srv/mail/message';

export const fail = (number: number): ScenarioEvent => ({ type: 'fail', elementId: `brick-${number}` });
export const recover = (number: number): ScenarioEvent => ({ type: 'recover', elementId: `brick-${number}` });
/** The self-heal daemons have finished; to the engine an event like any other. */
export const HEALED: ScenarioEvent = { type: 'recover', elementId: 'gv0' };
/** Time passes, and nobody heals; to the engine an event like any other. */
export const LATER: ScenarioEvent = { type: 'recover', elementId: 'gv0' };

/** The next pass of the self-heal daemons, which removes the mark of a healed brick from the thin arbiter. */
export const THIN_ARBITER_CLEARED: ScenarioEvent = { type: 'recover', elementId: 'gv0' };
/** The thin arbiter daemon ends. */
export const THIN_ARBITER_FAILS: ScenarioEvent = { type: 'fail', elementId: 'server-ta' };

/** Runs a script that has to succeed, and gives what it says. */
export async function succeed(lab: Lab, name: string, script: string): Promise<string> {
  const { code, output } = await lab.run(name, script, 120);
  expect(code, output).toBe(0);
  return output;
}

/** Runs a command of gluster(8) on the first host. */
export function gluster(lab: Lab, command: string): Promise<string> {
  return succeed(lab, 'n1', `gluster --mode=script ${command}`);
}

/** Caches of the client would answer in place of the bricks. */
export async function switchCachesOff(lab: Lab): Promise<void> {
  for (const cache of ['quick-read', 'io-cache', 'open-behind', 'read-ahead', 'write-behind']) {
    await gluster(lab, `volume set gv0 performance.${cache} off`);
  }
}

/** Lets an event of the design happen to the brick process of `n<number>`. */
export async function enact(lab: Lab, event: ScenarioEvent): Promise<void> {
  const node = event.elementId.replace('brick-', 'n');
  if (event === HEALED) {
    await waitUntilHealed(lab);
  } else if (event === LATER) {
    // Starts at once whatever healing would happen over time. The command fails if self-heal is off.
    if ((await lab.run('n1', 'gluster --mode=script volume heal gv0')).code === 0) await waitUntilHealed(lab);
  } else if (event === THIN_ARBITER_CLEARED) {
    await until(async () => {
      await gluster(lab, 'volume heal gv0');
      return !/=0x0*[1-9a-f]/.test(await succeed(lab, 'ta', 'sleep 1; getfattr -d -m afr -e hex /mnt/thin-arbiter/*'));
    });
  } else if (event === THIN_ARBITER_FAILS) {
    await succeed(lab, 'ta', 'pkill -9 -x glusterfsd; while pgrep -x glusterfsd; do sleep 0.1; done');
  } else if (event.type === 'fail') {
    await succeed(lab, node, 'pkill -9 -x glusterfsd; while pgrep -x glusterfsd; do sleep 0.1; done');
    await waitForBrick(lab, node, false);
  } else {
    await gluster(lab, 'volume start gv0 force');
    await waitForBrick(lab, node, true);
  }
}

function waitUntilHealed(lab: Lab): Promise<void> {
  return until(async () => /^(?!.*Number of entries: [1-9-])/s.test(await gluster(lab, 'volume heal gv0 info')));
}

/** Waits until glusterd and the client have both noticed that the brick on the node is online, or offline. */
async function waitForBrick(lab: Lab, node: string, isOnline: boolean): Promise<void> {
  const online = `gluster --mode=script volume status gv0 detail | grep '^Online' | sed -n ${node.slice(1)}p`;
  await until(async () => (await lab.run(node, online)).output.includes(isOnline ? ': Y' : ': N'));
  // On SIGUSR1 the client writes a state dump, in which the bricks are numbered from 0.
  const connection = `cd /run/gluster && rm -f glusterdump.* && pkill -USR1 -x glusterfs
until grep -qs DUMP-END-TIME glusterdump.*; do sleep 0.1; done
sed -n '/gv0-client-${Number(node.slice(1)) - 1}.priv]/,$p' glusterdump.* | grep -m 1 ^connected=`;
  await until(async () => (await succeed(lab, CLIENT, connection)).trim() === `connected=${isOnline ? 1 : 0}`);
}

/**
 * Reads and rewrites files on the client, as every event before did: files that were touched meanwhile. In a volume of
 * several sets each has files of its own, and the worst of them is told.
 */
export async function accessNow(lab: Lab, files: readonly string[] = [FILE]): Promise<string> {
  const each = (act: string): string =>
    `failed=0\nfor file in ${files.join(' ')}; do ${act} || failed=1; done; exit $failed`;
  const write = await lab.run(CLIENT, each('date +%N >"$file"'), 30);
  const read = await lab.run(CLIENT, each('dd if="$file" iflag=direct status=none'), 30);
  if (write.code === 0 && read.code === 0) return 'read-write';
  return write.code !== 0 && read.code !== 0 ? 'none' : `mixed: ${write.output} ${read.output}`;
}
