import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import { FILESYSTEM_ERROR, retryAtBoot, startAtBoot } from '#kinds/common/index.ts';
import checkFilesystems from './checkFilesystems.sh?raw';
import type { ClusterPlan } from './planCluster.ts';

export const FILESYSTEM_TIMER = 'quorate-filesystems.timer';

const SCRIPT_PATH = 'etc/systemd/system/quorate-filesystems.sh';

const SCRIPT = `#!/bin/bash
# Tells Pacemaker about a filesystem that is still mounted but has failed. The Filesystem agent notices that only with a
# write test, which also fails on a full filesystem.
set -euo pipefail
export LC_ALL=C
systemctl is-active --quiet pacemaker || exit 0

${FILESYSTEM_ERROR}
${checkFilesystems.trimEnd()}`;

const UNITS = {
  [FILESYSTEM_TIMER]: `[Unit]
Description=Check the filesystems of the cluster regularly

[Timer]
OnActiveSec=30
OnUnitInactiveSec=30
AccuracySec=1`,
  'quorate-filesystems.service': `[Unit]
Description=Check the filesystems of the cluster

[Service]
Type=oneshot
ExecStart=/bin/bash /${SCRIPT_PATH}
TimeoutStartSec=120
LogLevelMax=notice
SyslogLevel=notice`,
};

/** True if Pacemaker mounts a filesystem, which the timer then checks. */
export function mountsFilesystems({ units }: ClusterPlan): boolean {
  return units.some(({ resources }) =>
    resources.some(({ agent, isAuxiliary }) => agent.type === 'Filesystem' && !isAuxiliary),
  );
}

/**
 * The systemd units that do for a node what Pacemaker cannot. They start it once the network and the SBD disks are there, and
 * report a dead filesystem to it.
 */
export function recoveryUnits(plan: ClusterPlan): readonly ConfigFragment[] {
  const elementIds = [plan.cluster.id];
  const daemons = ['pacemaker', ...(plan.device ? ['corosync-qdevice'] : [])];
  return plan.members.flatMap(({ member: { serverId: hostId } }) => [
    ...retryAtBoot(
      hostId,
      'cluster',
      daemons.map((name) => ({ unit: `${name}.service`, elementIds })),
    ),
    ...(mountsFilesystems(plan)
      ? [
          ...startAtBoot(hostId, 'filesystems', [{ unit: FILESYSTEM_TIMER, elementIds }], UNITS),
          { hostId, path: SCRIPT_PATH, lines: linesOf(SCRIPT, hostId), exclusive: true, executable: true },
        ]
      : []),
  ]);
}
