import { patchElement } from '#core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { tokenTimeout } from '../../model/tokenTimeout.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/consensus-below-token',
  title: 'Consensus timeout too short for the token timeout',
  severity: 'warning',
  remedy: 'Leave the consensus timeout empty, or set it to at least 1.2 times the token timeout.',
  sources: [
    {
      title: 'corosync.conf(5), consensus, token_coefficient',
      url: 'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html',
    },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.consensus'],
  check(cluster, { index }) {
    const count = membersByName(cluster.id, index).length;
    if (cluster.consensus === undefined || count < 3) return [];
    const token = tokenTimeout(cluster, count);
    if (cluster.consensus * 10 >= token * 12) return [];
    return [
      {
        message: `${cluster.name} has a consensus timeout of ${cluster.consensus} ms. With ${count} nodes, the token timeout is ${token} ms, and the consensus timeout must be at least 1.2 times that value.`,
        fix: {
          label: `Use the default consensus timeout for ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { consensus: undefined }),
        },
      },
    ];
  },
});
