import { patchElement } from '#core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/two-members-without-wait-for-all',
  title: 'Two-node cluster without wait_for_all',
  severity: 'error',
  remedy: 'Enable “Wait for all” so that a starting node waits until it has seen the other node.',
  sources: [{ title: 'votequorum(5)', url: 'https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html' }],
  appliesTo: [Cluster],
  originFields: ['cluster.waitForAll'],
  check(cluster, { index }) {
    if (cluster.waitForAll !== 'off' || !quorumOptions(cluster, index).twoNode) return [];
    return [
      {
        message: `In ${cluster.name}, a node that starts alone has quorum immediately. It fences the other node and starts the services, and the other node does the same after it reboots.`,
        fix: {
          label: `Enable wait_for_all in ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { waitForAll: undefined }),
        },
      },
    ];
  },
});
