import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import type { PlacedPlan } from '../config/clusterPlans.ts';
import { clusterHosts } from './clusterHosts.ts';

/** Sets up the SBD watchdog, disks and service, which starts and stops with Corosync (sbd(8)). */
export function sbdSteps({ plan, folder }: PlacedPlan, index: DesignIndex): readonly RunbookStep[] {
  const { sbd } = plan;
  if (!sbd || plan.cluster.fencing === 'off') return [];
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const watchdog = quoteShell(sbd.watchdogDevice);
  const elementIds = [sbd.device.id];
  return [
    {
      phase: 'storage',
      stage: 'watchdog',
      title: 'Check that the SBD watchdog device exists',
      hostIds,
      run: `[ -c ${watchdog} ] || fail '${sbd.watchdogDevice} does not exist. Load the watchdog driver and configure it to load at boot'`,
      elementIds,
    },
    ...sbd.disks.map((disk, at): RunbookStep => {
      const isReady = `sbd -d ${quoteShell(disk)} dump 2>/dev/null | grep '^Timeout (msgwait) *: ${sbd.timings.wait}$' >/dev/null`;
      return {
        phase: 'shared-storage',
        stage: 'sbd-disks',
        title: `Initialize ${disk} for SBD`,
        hostIds: hostIds.slice(0, 1),
        done: isReady,
        destroys: { name: `sbd${at + 1}`, what: `Destroys all data on ${disk}` },
        // Refuse while SBD runs, because a node resets itself if its slot on the disk disappears.
        run: `! systemctl is-active --quiet sbd || fail ${quoteShell(restart(plan.name, `${disk} cannot be initialized while SBD is running`))}
CONFIRM=sbd${at + 1} bash "$BUNDLE/${folder}/sbd-disks.sh"`,
        check: isReady,
        elementIds: [...elementIds, sbd.device.diskIds?.[at] ?? sbd.device.id],
      };
    }),
    {
      phase: 'cluster',
      stage: 'sbd-unit',
      title: 'Enable SBD to start with Corosync',
      hostIds,
      done: 'systemctl is-enabled --quiet sbd',
      run: 'systemctl enable sbd',
      check: 'systemctl is-enabled --quiet sbd',
      elementIds,
    },
    // Pacemaker stops on every node if its configuration relies on a watchdog and SBD is not running.
    ...(['cluster', 'verify'] as const).map((phase): RunbookStep => ({
      phase,
      stage: 'sbd-running',
      title: 'Check that SBD is running',
      hostIds,
      run: `wait_for 60 'systemctl is-active sbd' 'SBD to start' || fail ${quoteShell(restart(plan.name, 'SBD is not running (see journalctl -u sbd). It starts only together with Corosync'))}`,
      elementIds,
    })),
  ];
}

function restart(name: string, why: string): string {
  return `${why}. If ${name} is running without SBD or with different disks, stop the cluster and all its services: run systemctl stop pacemaker corosync on all nodes, and only then run this script again`;
}
