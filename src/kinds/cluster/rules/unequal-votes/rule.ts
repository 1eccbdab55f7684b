import { patchElement } from '#core/edits/edit.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { Cluster, Member, QuorumDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/unequal-votes',
  title: 'Node does not have exactly one vote',
  severity: 'error',
  remedy: 'Assign one vote to every node.',
  sources: [
    { title: 'votequorum(5)', url: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' },
    {
      title: 'corosync-qdevice(8)',
      url: 'https://manpages.debian.org/bookworm/corosync-qdevice/corosync-qdevice.8.en.html',
    },
  ],
  appliesTo: [Member],
  originFields: ['member.votes'],
  check(member, { index }) {
    if (member.votes === 1) return [];
    const counts = index.find(Cluster, member.clusterId)?.lastManStanding === 'on';
    const splits = index
      .by(QuorumDevice, 'clusterId', member.clusterId)
      .some(({ algorithm }) => algorithm === 'ffsplit');
    if (!counts && !splits) return [];
    const who = splits ? 'a quorum device with ffsplit' : 'last_man_standing';
    return [
      {
        message: `${formatName(index, member.serverId)} has ${member.votes} votes, but ${who} requires one vote per node.`,
        related: [member.clusterId],
        fix: {
          label: `Assign one vote to ${formatName(index, member.serverId)}`,
          edit: (design) => patchElement(design, member.id, { votes: 1 }),
        },
      },
    ];
  },
});
