import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { placeOfFile } from '#bundle/plan/installFiles.ts';
import { facts, type HostFact } from '#bundle/runbook/hostFact.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { SbdPlan } from '../config/planSbd.ts';
import type { ClusterChange } from './cibSteps.ts';
import { clusterFacts } from './clusterFacts.ts';

const STOP = 'systemctl stop pacemaker corosync';
const START = 'systemctl start corosync pacemaker';
const STOPPED: HostFact = { name: 'cluster stopped' };
const HEADERS: HostFact = { name: 'SBD headers' };

/**
 * SBD reads its settings and the headers of its disks only when it starts, with the cluster stack (sbd(8)). So the cluster stops
 * before its disks or files change, and starts before the fence device in the CIB does.
 */
export function sbdSteps(change: ClusterChange, context: ChangeContext): readonly ChangeStep[] {
  const [old, now] = [runningSbd(change.before), runningSbd(change.after)];
  if (settingsOf(old) === settingsOf(now)) return [];
  if (!now) return [disableStep(change)];
  const { hostIds } = change;
  const { name } = change.before.cluster;
  const files = [...context.after.files.keys()].flatMap(
    (file) => placeOfFile(file)?.path.match(/^\/etc\/.*\/sbd$/) ?? [],
  );
  const edited = [facts.byHand, ...[...new Set(files)].map(facts.file)];
  const stop = manualStep('first', {
    title: `Stop the cluster ${name} on all nodes for SBD`,
    explanation:
      'This interrupts all its services. SBD reads its settings only when it starts with the cluster. A node that watches other disks than its peers cannot be fenced, and one that loses its disks can reset itself. Stop Pacemaker on all nodes before Corosync, so that the last node keeps its quorum. Leave the script at its questions until the cluster runs again, because it reads the CIB when it starts.',
    hostIds,
    manualCommands: [
      '# On all nodes at the same time:',
      'systemctl stop pacemaker',
      '# Then, on all nodes:',
      'systemctl stop corosync',
    ],
    outcome: 'unknown',
    check: '! systemctl is-active --quiet pacemaker corosync sbd',
    needs: [
      facts.packages,
      facts.ports,
      ...(old ? [old.device.id, ...(old.device.diskIds ?? [])].map(facts.former) : edited),
    ],
    provides: [STOPPED],
    elementIds: [],
  });
  const start = manualStep('first', {
    title: `Start the cluster ${name} with the new SBD settings`,
    explanation: `Start all nodes together.${now.disks.length > 0 ? ' Each must then have a clear slot on each disk.' : ''} Do not rely on fencing until the Pacemaker configuration has been changed too.`,
    hostIds,
    manualCommands: [
      '# On all nodes:',
      'systemctl enable sbd',
      START,
      ...now.disks.map((disk) => shellCommand('sbd', '-d', disk, 'list')),
    ],
    outcome: 'partial',
    check: ['systemctl is-active --quiet sbd', ...now.disks.map(watchedTest)].join(' && '),
    needs: [STOPPED, HEADERS, ...edited],
    elementIds: [],
  });
  return [stop, ...headerSteps(old, now, hostIds, edited), { ...start, rank: 3 }];
}

function runningSbd({ sbd, cluster }: ClusterPlan): SbdPlan | undefined {
  return cluster.fencing === 'off' ? undefined : sbd;
}

function settingsOf(sbd: SbdPlan | undefined): string | undefined {
  return sbd && JSON.stringify([sbd.device.diskIds ?? [], sbd.disks, sbd.watchdogDevice, timeoutsOf(sbd)]);
}

/** The timeouts that the daemon uses. Without disks, the time to wait is only a property of the cluster. */
function timeoutsOf({ disks, timings }: SbdPlan): readonly number[] {
  return disks.length > 0 ? [timings.watchdog, timings.wait] : [timings.watchdog];
}

/** A header holds the timeouts, so other timeouts need a new one on every disk. */
function headerSteps(
  old: SbdPlan | undefined,
  now: SbdPlan,
  hostIds: readonly string[],
  edited: readonly HostFact[],
): readonly ChangeStep[] {
  const { watchdog, wait } = now.timings;
  const isNew = (at: number): boolean => !old?.device.diskIds?.includes(now.device.diskIds?.[at] ?? '');
  const isRetimed = old !== undefined && timeoutsOf(old).join() !== timeoutsOf(now).join();
  const disks = now.disks.filter((_, at) => isRetimed || isNew(at));
  if (disks.length === 0) return [];
  const hasTimeout = (disk: string, name: string, seconds: number): string =>
    `${shellCommand('sbd', '-d', disk, 'dump')} | grep '^Timeout (${name}) *: ${seconds}$' >/dev/null`;
  const step = manualStep('first', {
    title: `Write the SBD header to ${disks.join(', ')} by hand`,
    explanation:
      'SBD does not start without it. This overwrites the start of the disk, so make sure that a new disk is empty, and that no other cluster uses it.',
    hostIds,
    manualCommands: [
      '# On one node:',
      ...disks.map((disk) => shellCommand('sbd', '-d', disk, '-1', watchdog, '-4', wait, 'create')),
    ],
    check: disks
      .flatMap((disk) => [hasTimeout(disk, 'watchdog', watchdog), hasTimeout(disk, 'msgwait', wait)])
      .join(' && '),
    needs: [STOPPED, ...edited],
    provides: [HEADERS],
    elementIds: [],
  });
  return [{ ...step, rank: 2 }];
}

/** The daemon of a node allocates its slot on each disk that it watches. */
function watchedTest(disk: string): string {
  return `sbd -d ${quoteShell(disk)} list | awk -v node="$(crm_node --name)" '$2 == node && $3 == "clear" { found = 1 } END { exit !found }'`;
}

/** Pacemaker stops if its configuration relies on a watchdog and SBD is not running, so that changes first. */
function disableStep({ before, after, hostIds }: ClusterChange): ChangeStep {
  const step = manualStep('last', {
    title: `Restart the cluster ${before.cluster.name} without SBD`,
    explanation:
      'This interrupts all its services. SBD stops only with the cluster, and can reset a node until then. Keep its disks mapped until it has stopped on all nodes.',
    hostIds,
    manualCommands: ['# On all nodes at the same time:', STOP, 'systemctl disable sbd', '# Then, on all nodes:', START],
    check: '! systemctl is-active --quiet sbd',
    needs: [clusterFacts(after).cib],
    elementIds: [],
  });
  return { ...step, rank: -1 };
}
