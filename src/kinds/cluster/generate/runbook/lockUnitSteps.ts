import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { disableStep, LVMLOCKD_ID, verifyDisabledStep } from '#kinds/common/index.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

/**
 * Keeps systemd from starting the lock daemons, which Debian enables on installation. A dlm_controld started at boot fences every member that is
 * not running it yet (dlm.conf(5), enable_startup_fencing). The package may be left over from another design, so dlm is disabled in every Pacemaker
 * cluster.
 */
export function lockUnitSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const scope = { hostIds: clusterHosts(plan, index).map(({ id }) => id), elementIds: [plan.cluster.id] };
  const hasLvmLocks = plan.units.some(({ resources }) => resources.some(({ id }) => id === LVMLOCKD_ID));
  // The units, in the order in which they must be stopped.
  const units = [...(hasLvmLocks ? ['lvmlocks', 'lvmlockd'] : []), 'dlm'];
  return [
    ...units.flatMap((unit) => [
      // Disable the unit right after installation, so that a reboot between two scripts does not start it.
      disableStep({ ...scope, unit }, { phase: 'packages', stage: 'disable-lock-daemons' }),
      verifyDisabledStep({ ...scope, unit }),
    ]),
    {
      ...scope,
      phase: 'files',
      stage: 'stop-services',
      title: 'Stop unused lock daemons that systemd has started',
      run: units.map((unit) => `stop_unused_lock_daemon ${unit}`).join('\n'),
    },
  ];
}
