import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts, factsOn } from '#bundle/runbook/hostFact.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ElementChange, Procedure } from '#kinds/contract/kindPlanner.ts';
import type { ClusterChange } from './cibSteps.ts';
import { clusterFacts } from './clusterFacts.ts';
import { otherNodes } from './findNodeChange.ts';

const COROSYNC = facts.file('/etc/corosync/corosync.conf');

/** A node leaves before its storage and its fence devices go, and joins after they exist. */
export function manualNodeSteps({ before, after, hostIds }: ClusterChange): readonly ChangeStep[] {
  const leaving = otherNodes(before, hostIds).map(({ member, host }) =>
    manualStep('first', {
      title: `Remove ${host} from the cluster ${before.cluster.name} by hand`,
      explanation: `The plan does not cover this change. Put the node in standby, which interrupts what runs there. When crm_mon shows nothing on it, remove it with pcs cluster node remove ${host} or crm cluster remove ${host}. Until then, it must keep its storage and its fencing.`,
      hostIds: [member.serverId],
      outcome: 'unknown',
      checkedIds: hostIds,
      check: `corosync_need_absent ${member.nodeId}`,
      provides: [facts.idle, ...factsOn(hostIds, COROSYNC)],
      events: [{ type: 'fail', elementId: member.serverId }],
      elementIds: [member.id],
    }),
  );
  const joining = otherNodes(after, hostIds).map(({ member, host }): ChangeStep => {
    const step = manualStep('first', {
      title: `Add ${host} to the cluster ${after.cluster.name} by hand`,
      explanation: `The plan does not cover this change. ${host} must have its storage and a tested fence device first, because the cluster may fence it as soon as it is listed. Edit corosync.conf on all nodes, and copy it to ${host} with /etc/corosync/authkey${after.device ? ' and /etc/corosync/qdevice' : ''}. Run corosync-cfgtool -R on a running node. ${after.sbd ? `Enable sbd on ${host}. ` : ''}Start Corosync on ${host}, and start Pacemaker only when corosync-quorumtool shows all nodes.`,
      hostIds: [member.serverId],
      outcome: 'unknown',
      check: shellCommand('have_joined', host),
      needs: [facts.byHand, facts.replicas, clusterFacts(after).cib],
      provides: [facts.element(member.id), ...factsOn([...hostIds, member.serverId], COROSYNC)],
      elementIds: [member.id],
    });
    return { ...step, phase: 'cluster', stage: 'load-cib', rank: 3 };
  });
  return [...leaving, ...joining];
}

export function procedureFor({ before, after }: ElementChange): Procedure | undefined {
  if (!before || after?.type !== 'quorum-device') return undefined;
  return {
    text: 'A new server for the quorum device needs corosync-qnetd, and the nodes need its certificates (corosync-qdevice-net-certutil). With all nodes online, stop corosync-qdevice on all of them, edit corosync.conf, run corosync-cfgtool -R on one, and start corosync-qdevice again. Until corosync-quorumtool shows its vote, the loss of a node can cost the quorum. To have the script do it, remove the device in one plan and add it in the next.',
  };
}
