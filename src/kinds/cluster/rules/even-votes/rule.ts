import { Cluster, QuorumDevice } from '../../model/elements.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/even-votes',
  title: 'Even number of votes without a quorum device',
  severity: 'warning',
  remedy: 'Add a quorum device, enable “Auto tiebreaker”, or use an odd number of votes.',
  risk: 'If the cluster splits into equal halves, neither may continue, and the services stop. A quorum device on a further machine would decide.',
  sources: [{ title: 'votequorum(5)' }, { title: 'Red Hat, cluster quorum' }],
  appliesTo: [Cluster],
  originFields: ['member.votes'],
  check(cluster, { index }) {
    const members = membersByName(cluster.id, index);
    const votes = members.reduce((sum, member) => sum + member.votes, 0);
    if (quorumOptions(cluster, index).tieBreaker !== undefined) return [];
    if (members.length < 3 || votes % 2 === 1 || index.by(QuorumDevice, 'clusterId', cluster.id).length > 0) return [];
    return [
      {
        message: `The ${members.length} nodes of ${cluster.name} have ${votes} votes. After an even split, neither partition has quorum.`,
        related: members.map(({ id }) => id),
      },
    ];
  },
});
