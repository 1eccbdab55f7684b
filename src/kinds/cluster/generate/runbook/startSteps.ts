import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isEnabledCheck } from '#kinds/common/index.ts';
import type { PlacedPlan } from '../config/clusterPlans.ts';
import { FILESYSTEM_TIMER, mountsFilesystems, RETRY_TIMER } from '../config/recoveryUnits.ts';
import { clusterHosts, clusterScopedName } from './clusterHosts.ts';
import { dlmFencingSteps } from './dlmFencingSteps.ts';
import { lockSteps } from './lockSteps.ts';
import { reloadSteps } from './reloadSteps.ts';

/** Starts Corosync and Pacemaker on each node, without resources. */
export function startSteps({ plan, folder }: PlacedPlan, index: DesignIndex): readonly RunbookStep[] {
  const { cluster, name } = plan;
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const common = { hostIds, elementIds: [cluster.id] };
  const keys = [
    ...(cluster.encryption === 'off'
      ? []
      : [[clusterScopedName('corosync_authkey', plan, folder), '/etc/corosync/authkey', 'root'] as const]),
    [clusterScopedName('pacemaker_authkey', plan, folder), '/etc/pacemaker/authkey', 'haclient'] as const,
  ];
  return [
    ...(cluster.imported ? keys.map(([secret, file]) => keepKeyStep(secret, file, common)) : []),
    ...keys.map(([secret, file, group]) => keyStep(secret, file, group, common)),
    {
      ...common,
      phase: 'cluster',
      stage: 'corosync',
      title: 'Enable and start Corosync',
      done: isEnabledCheck('corosync'),
      run: 'systemctl enable --now corosync',
      check: `await_corosync ${name}`,
    },
    ...reloadSteps(plan, index),
    ...lockSteps(plan, index),
    ...dlmFencingSteps(plan, index),
    {
      ...common,
      phase: 'cluster',
      stage: 'pacemaker',
      title: 'Enable and start Pacemaker',
      done: isEnabledCheck('pacemaker'),
      run: 'need_no_stored_resources\nsystemctl enable --now pacemaker',
      check: `wait_for 60 'crm_node --name' 'Pacemaker to start'`,
    },
    timerStep(RETRY_TIMER, 'Start the timer that repeats failed starts', common),
    ...(mountsFilesystems(plan)
      ? [timerStep(FILESYSTEM_TIMER, 'Start the regular check of the filesystems', common)]
      : []),
  ];
}

function timerStep(timer: string, title: string, common: Pick<RunbookStep, 'hostIds' | 'elementIds'>): RunbookStep {
  return {
    ...common,
    phase: 'cluster',
    stage: 'filesystem-timer',
    title,
    done: `is_active ${timer}`,
    run: `systemctl start ${timer}`,
    undo: [`systemctl stop ${timer}`],
    needs: [facts.file(`/etc/systemd/system/${timer}`)],
  };
}

/** Keeps the key that the nodes of an imported cluster already share. With a new key, a restarted node could not rejoin. */
function keepKeyStep(secret: string, file: string, common: Pick<RunbookStep, 'hostIds' | 'elementIds'>): RunbookStep {
  return {
    ...common,
    phase: 'preflight',
    stage: 'other-cluster',
    title: `Check that an existing ${file} is kept`,
    requires: `The cluster was imported. Copy its key ${file}, if there is one, to /etc/quorate/secrets/${secret}.`,
    run: `[ ! -s ${file} ] || cmp -s "$SECRETS/${secret}" ${file} ||
  fail "the key of the running cluster would be replaced. To keep it, run: install -D -m 600 ${file} $SECRETS/${secret}"`,
  };
}

function keyStep(
  secret: string,
  file: string,
  group: string,
  common: Pick<RunbookStep, 'hostIds' | 'elementIds'>,
): RunbookStep {
  const mode = group === 'root' ? '400' : '640';
  return {
    ...common,
    phase: 'cluster',
    stage: 'authkeys',
    title: `Install the key ${file}`,
    done: `cmp -s "$SECRETS/${secret}" ${file}`,
    run: `install -D -m ${mode} -o root -g ${group} "$SECRETS/${secret}" ${file}`,
    check: `cmp -s "$SECRETS/${secret}" ${file}`,
  };
}
