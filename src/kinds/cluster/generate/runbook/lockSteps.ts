import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Filesystem, isClusterFilesystem, Mount, systemFamily } from '#kinds/common/index.ts';
import { locksOverSctp, usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

/** Prepares the kernel for the lock manager and the cluster filesystems. */
export function lockSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  return [...moduleSteps(plan, index), ...sctpSteps(plan, index)];
}

/** A reduced kernel package can lack these modules, which would otherwise show only as a failed start in Pacemaker. */
function moduleSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const types = hostIds
    .flatMap((id) => index.by(Mount, 'serverId', id))
    .flatMap(({ sourceId }) => index.find(Filesystem, sourceId) ?? [])
    .filter(isClusterFilesystem)
    .map(({ fsType }) => fsType);
  const modules = [...new Set([...(usesLocks(plan) ? ['dlm'] : []), ...types])];
  if (modules.length === 0) return [];
  return [
    {
      phase: 'packages',
      stage: 'lock-modules',
      title: `Check that the kernel supports ${modules.join(' and ')}`,
      hostIds,
      run: modules.map(requireModule).join('\n'),
      elementIds: [plan.cluster.id],
    },
  ];
}

function requireModule(name: string): string {
  return `modinfo "${name}" >/dev/null 2>&1 ||
  fail "the running kernel has no module ${name}. Install its extra modules package, or boot the kernel that has it"`;
}

/**
 * Loads SCTP, which the lock manager needs with several rings. RHEL ships it in a separate package that also blacklists
 * it (modprobe.d(5), blacklist).
 */
function sctpSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  if (!locksOverSctp(plan)) return [];
  const common = { hostIds: clusterHosts(plan, index).map(({ id }) => id), elementIds: [plan.cluster.id] };
  const isRedHat = systemFamily(index.design.targetOs) === 'red-hat';
  const hint = isRedHat
    ? 'the SCTP kernel module is missing. Install kernel-modules-extra for the running kernel, or boot the latest kernel'
    : 'the SCTP kernel module is missing. Install the extra modules package for the running kernel (Ubuntu: linux-modules-extra)';
  return [
    ...(isRedHat
      ? [
          {
            ...common,
            phase: 'packages' as const,
            stage: 'sctp' as const,
            title: 'Install SCTP for the lock manager',
            done: 'modinfo sctp && ! grep -s "^blacklist" /etc/modprobe.d/sctp-blacklist.conf',
            run: `modinfo sctp >/dev/null 2>&1 || dnf install -y "kernel-modules-extra-$(uname -r)" || fail '${hint}'
[ ! -e /etc/modprobe.d/sctp-blacklist.conf ] || sed -i 's/^blacklist/#&/' /etc/modprobe.d/sctp-blacklist.conf`,
          },
        ]
      : []),
    {
      ...common,
      phase: 'cluster',
      stage: 'sctp',
      title: 'Load SCTP for the lock manager',
      done: '[ -e /proc/net/sctp ]',
      run: `modprobe sctp || fail '${hint}'`,
      check: '[ -e /proc/net/sctp ]',
    },
    {
      ...common,
      phase: 'verify',
      stage: 'sctp',
      title: 'Check that the lock manager uses SCTP',
      run: 'dlm_tool status',
      // The kernel reports 0 for TCP and 1 for SCTP.
      check: "grep -Ex '1|sctp' /sys/kernel/config/dlm/cluster/protocol >/dev/null",
    },
  ];
}
