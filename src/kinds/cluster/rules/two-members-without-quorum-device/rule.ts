import { buildEdit } from '#core/edits/editBuilder.ts';
import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { byName } from '#core/rules/formatNames.ts';
import { Server, sharedFailures } from '#kinds/common/index.ts';
import { Cluster, Member, QuorumDevice } from '../../model/elements.ts';
import { quorumDeviceAddress } from '../../model/quorumDeviceAddress.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/two-members-without-quorum-device',
  title: 'Two-node cluster without a quorum device',
  severity: 'info',
  remedy: 'Add a quorum device on a third machine.',
  risk: 'If the two servers lose contact, only fencing decides which one continues. A quorum device on a third machine would decide instead.',
  sources: [{ title: 'Red Hat, quorum devices' }, { title: 'corosync-qdevice(8)' }],
  appliesTo: [Cluster],
  originFields: ['member.votes'],
  scope: 'design',
  check(cluster, { index }) {
    const members = membersByName(cluster.id, index);
    if (!quorumOptions(cluster, index).twoNode) return [];
    const witness = spareWitness(index).find(({ id }) => isWitnessFor(cluster, id, index));
    return [
      {
        message: `${cluster.name} has two nodes and no third vote. After a network partition, both nodes are quorate and only fencing determines the survivor.`,
        related: members.map(({ id }) => id),
        fix: witness && {
          label: `Add a quorum device for ${cluster.name} on ${witness.name}`,
          edit: buildEdit(index.catalog, (builder) => {
            if (!isWitnessFor(cluster, witness.id, builder.index)) return;
            const fields = { clusterId: cluster.id, serverId: witness.id, algorithm: 'ffsplit' } as const;
            builder.add(QuorumDevice, 'Quorum device', fields);
          }),
        },
      },
    ];
  },
});

/** The maximum number of servers considered as hosts for the device. */
const MAX_CANDIDATES = 8;

/** Servers that are not in any cluster, sorted by name. */
const spareWitness = memoize((index: DesignIndex) =>
  byName(index.all(Server).filter(({ id }) => index.by(Member, 'serverId', id).length === 0)).slice(0, MAX_CANDIDATES),
);

/**
 * True if the cluster lacks a third vote and the server can provide it: reachable from both nodes and in a separate
 * failure domain.
 */
function isWitnessFor(cluster: Cluster, serverId: string, index: DesignIndex): boolean {
  const members = membersByName(cluster.id, index);
  const isLacking = quorumOptions(cluster, index).twoNode && cluster.lastManStanding !== 'on';
  if (!isLacking || members.some(({ votes }) => votes !== 1)) return false;
  const device = { id: '', type: 'quorum-device', name: '', order: 0, algorithm: 'ffsplit' } as const;
  if (!quorumDeviceAddress({ ...device, clusterId: cluster.id, serverId }, index)) return false;
  const servers = [serverId, ...members.map((member) => member.serverId)].flatMap((id) => index.find(Server, id) ?? []);
  return sharedFailures(servers, index).every(({ elements }) => elements.every(({ id }) => id !== serverId));
}
