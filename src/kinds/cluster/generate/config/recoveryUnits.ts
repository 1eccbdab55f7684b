import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { quoteShell } from '#formats/shell.ts';
import { FILESYSTEM_ERROR, RETRY_SECONDS, retryAtBoot, startAtBoot } from '#kinds/common/index.ts';
import checkFilesystems from './checkFilesystems.sh?raw';
import type { ClusterPlan } from './planCluster.ts';
import { movableIds, remoteStorageUnits } from './retryScope.ts';
import retryStarts from './retryStarts.sh?raw';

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

export const RETRY_TIMER = 'quorate-starts.timer';

const RETRY_PATH = 'etc/systemd/system/quorate-starts.sh';

const RETRY_UNITS = {
  [RETRY_TIMER]: `[Unit]
Description=Repeat the failed starts of the cluster regularly

[Timer]
OnActiveSec=${RETRY_SECONDS}
OnUnitInactiveSec=${RETRY_SECONDS}
AccuracySec=1`,
  'quorate-starts.service': `[Unit]
Description=Repeat the failed starts of the cluster

[Service]
Type=oneshot
ExecStart=/bin/bash /${RETRY_PATH}
TimeoutStartSec=900
RuntimeDirectory=quorate-starts
RuntimeDirectoryPreserve=yes
LogLevelMax=notice
SyslogLevel=notice`,
};

/** A `failure-timeout` would admit a resource to its node again without trying it there, and even if that moves its whole group. */
function retryScript(plan: ClusterPlan, serverId: ElementId, paths: PathContext): string {
  const array = (words: readonly string[]): string => `(${words.map((word) => `\n  ${word}`).join('')}\n)`;
  // Sorted, so that another order of the resources does not change the file.
  const storage = [...remoteStorageUnits(plan, serverId, paths)].map(
    ([id, units]) => `[${quoteShell(id)}]=${quoteShell(units.join(' '))}`,
  );
  return `#!/bin/bash
# Repeats a failed start if Pacemaker's scheduler predicts that this interrupts no running service. A failure is cleared
# only to try that node again, or because it is older than the storage of its resource there. Every other failure stays visible.
# shellcheck disable=SC2016 # the awk programs
set -euo pipefail
export LC_ALL=C
systemctl is-active --quiet pacemaker || exit 0

# Resources that serve no client by themselves.
MOVABLE=${array(movableIds(plan, paths).map(quoteShell))}
# The remote storage that each resource needs on this node, as systemd units.
declare -A STORAGE=${array(storage.toSorted())}

${retryStarts.trimEnd()}`;
}

/** True if Pacemaker mounts a filesystem, which the timer then checks. */
export function mountsFilesystems({ units }: ClusterPlan): boolean {
  return units.some(({ resources }) =>
    resources.some(({ agent, isAuxiliary }) => agent.type === 'Filesystem' && !isAuxiliary),
  );
}

/**
 * The systemd units that do for a node what Pacemaker cannot. They start it once the network and the SBD disks are there,
 * repeat failed starts, and report a dead filesystem to it.
 */
export function recoveryUnits(plan: ClusterPlan, paths: PathContext): readonly ConfigFragment[] {
  const elementIds = [plan.cluster.id];
  const daemons = ['pacemaker', ...(plan.device ? ['corosync-qdevice'] : [])];
  return plan.members.flatMap(({ member: { serverId: hostId } }) => [
    ...retryAtBoot(
      hostId,
      'cluster',
      daemons.map((name) => ({ unit: `${name}.service`, elementIds })),
    ),
    ...startAtBoot(hostId, 'starts', [{ unit: RETRY_TIMER, elementIds }], RETRY_UNITS),
    {
      hostId,
      path: RETRY_PATH,
      lines: linesOf(retryScript(plan, hostId, paths), hostId),
      exclusive: true,
      executable: true,
    },
    ...(mountsFilesystems(plan)
      ? [
          ...startAtBoot(hostId, 'filesystems', [{ unit: FILESYSTEM_TIMER, elementIds }], UNITS),
          { hostId, path: SCRIPT_PATH, lines: linesOf(SCRIPT, hostId), exclusive: true, executable: true },
        ]
      : []),
  ]);
}
