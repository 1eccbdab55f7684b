import type { OpenPort, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { canonicalAddress, systemFamily, type SystemFamily } from '#kinds/common/index.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { FencePlan } from '../config/planFence.ts';
import { clusterHosts } from './clusterHosts.ts';

/** The default `ipport` of fence_kdump(8). */
const DEFAULT_PORT = '7410';

/** How to make the crash kernel run fence_kdump_send, and a shell test for whether that is set up. */
interface Sender {
  readonly setup: string;
  readonly isSetUp: string;
}

/** Sources: kdump.conf(5) of RHEL, and SUSE's article on node fencing. For Debian, no standard setting is known. */
const SENDERS: Readonly<Record<SystemFamily, Sender>> = {
  'red-hat': {
    setup: 'List them as `fence_kdump_nodes` in `/etc/kdump.conf`, and restart `kdump`',
    isSetUp: `grep -Eqs '^fence_kdump_nodes[[:space:]]' /etc/kdump.conf`,
  },
  suse: {
    setup: 'Call it in `KDUMP_POSTSCRIPT` in `/etc/sysconfig/kdump`, and run `mkdumprd`',
    isSetUp: `grep -Eqs '^KDUMP_(PRE|POST)SCRIPT=.*fence_kdump_send' /etc/sysconfig/kdump`,
  },
  debian: {
    setup: 'Start it from a systemd unit or an initramfs script that runs only in the crash kernel',
    isSetUp: 'grep -rqs fence_kdump_send /etc/systemd/system /etc/initramfs-tools',
  },
};

function kdumpFences({ cluster, fences }: ClusterPlan): readonly FencePlan[] {
  return cluster.fencing === 'off' ? [] : fences.filter(({ agent }) => agent === 'fence_kdump');
}

function portOf({ parameters: { ipport = '' } }: FencePlan): string {
  return /^[1-9]\d{0,4}$/.test(ipport) && Number(ipport) <= 65_535 ? ipport : DEFAULT_PORT;
}

/** The addresses that the hostnames resolve to. The agent discards messages from any other address of its target. */
function addressesOf(serverIds: readonly ElementId[], index: DesignIndex): readonly string[] {
  return serverIds.flatMap((id) => canonicalAddress(index, id)?.ip ?? []).filter(isIpAddress);
}

/** The port on which each node listens for the fence_kdump message from another node's crash kernel. */
export function kdumpPorts(plan: ClusterPlan, index: DesignIndex): readonly OpenPort[] {
  return kdumpFences(plan).flatMap((fence) =>
    clusterHosts(plan, index).flatMap(({ id: hostId }): OpenPort[] => {
      const senderIds = fence.targets.map(({ serverId }) => serverId).filter((id) => id !== hostId);
      const from = addressesOf(senderIds, index);
      const port = { hostId, ports: portOf(fence), from, why: 'fence_kdump', elementIds: [fence.device.id] };
      return senderIds.length === 0 ? [] : [{ ...port, protocol: 'udp' }];
    }),
  );
}

/** Checks the prerequisites of fence_kdump on its targets. The fencing test does not cover them, because it succeeds at the next fencing level. */
export function kdumpSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const { setup, isSetUp } = SENDERS[systemFamily(index.design.targetOs)];
  return kdumpFences(plan).flatMap((fence) =>
    fence.targets.flatMap(({ serverId }): RunbookStep[] => {
      const scope = { stage: 'kdump', hostIds: [serverId], elementIds: [fence.device.id] } as const;
      const peerIds = clusterHosts(plan, index).flatMap(({ id }) => (id === serverId ? [] : [id]));
      const peers = `${addressesOf(peerIds, index).join(' ')} (UDP port ${portOf(fence)})`;
      const sender = {
        ...scope,
        title: 'Check that the crash kernel notifies the other nodes',
        run: `${isSetUp} ||
  need_consent kdump 'no configuration for fence_kdump_send was found, so fence_kdump would time out. The crash kernel must send to ${peers}. ${setup.replaceAll('`', '')}'`,
      };
      return [
        {
          ...scope,
          phase: 'preflight',
          title: 'Check that a crash kernel is loaded',
          requires:
            'For fence_kdump, set up kdump: reserve memory with the kernel parameter crashkernel, enable the kdump service and reboot.',
          run: `[ "$(cat /sys/kernel/kexec_crash_loaded 2>/dev/null)" = 1 ] ||
  fail 'fence_kdump needs a crash kernel, but none is loaded. Set up kdump and reboot'`,
        },
        {
          ...sender,
          phase: 'cluster',
          wants: `For \`fence_kdump\`, the crash kernel must run \`fence_kdump_send\` with the addresses of the other nodes. ${setup}.`,
        },
        { ...sender, phase: 'verify' },
      ];
    }),
  );
}
