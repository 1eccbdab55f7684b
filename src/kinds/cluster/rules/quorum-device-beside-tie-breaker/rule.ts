import { patchElement } from '#core/edits/edit.ts';
import { Cluster, QuorumDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/quorum-device-beside-tie-breaker',
  title: 'Quorum device combined with incompatible quorum options',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Remove the quorum device, or disable “Auto tiebreaker” and “Last man standing”.',
  sources: [
    { title: 'votequorum(5)', url: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' },
    {
      title: 'corosync-qdevice(8)',
      url: 'https://manpages.debian.org/bookworm/corosync-qdevice/corosync-qdevice.8.en.html',
    },
  ],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    const options = [
      ...((cluster.autoTieBreaker ?? 'off') === 'off' ? [] : ['auto_tie_breaker']),
      ...(cluster.lastManStanding === 'on' ? ['last_man_standing'] : []),
    ];
    if (options.length === 0 || index.by(QuorumDevice, 'clusterId', cluster.id).length === 0) return [];
    return [
      {
        message: `${cluster.name} combines a quorum device with ${options.join(' and ')}. Corosync does not start with this configuration.`,
        related: index.by(QuorumDevice, 'clusterId', cluster.id).map(({ id }) => id),
        fix: {
          label: `Use only the quorum device in ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { autoTieBreaker: undefined, lastManStanding: undefined }),
        },
      },
    ];
  },
});
