import { patchElement } from '#core/edits/edit.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/last-man-standing-without-wait-for-all',
  title: 'last_man_standing without wait_for_all',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enable “Wait for all”, or disable “Last man standing”.',
  sources: [{ title: 'votequorum(5)', url: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' }],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    const { twoNode, lastManStanding, tieBreaker } = quorumOptions(cluster, index);
    if (cluster.waitForAll !== 'off' || twoNode || !lastManStanding) return [];
    const votes = index.by(Member, 'clusterId', cluster.id).reduce((sum, member) => sum + member.votes, 0);
    return [
      {
        message: `${cluster.name} uses last_man_standing without wait_for_all, so two partitions can have quorum at the same time.`,
        ...((tieBreaker === undefined || votes % 2 === 0) && { effect: null }),
        fix: {
          label: `Enable wait_for_all in ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { waitForAll: undefined }),
        },
      },
    ];
  },
});
