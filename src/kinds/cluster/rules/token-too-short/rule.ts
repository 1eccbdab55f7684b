import { patchElement } from '#core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { tokenTimeout } from '../../model/tokenTimeout.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/token-too-short',
  title: 'Token timeout too short',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Leave the token timeout empty, or set it to several seconds.',
  sources: [
    {
      title: 'corosync.conf(5), token, token_coefficient, token_retransmits_before_loss_const',
      url: 'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html',
    },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.token'],
  check(cluster, { index }) {
    const count = membersByName(cluster.id, index).length;
    if (cluster.token === undefined || tokenTimeout(cluster, count) >= LEAST) return [];
    return [
      {
        message: `${cluster.name} has a token timeout of ${cluster.token} ms. Corosync does not start below ${LEAST} ms, because it sends the token four times within the timeout, at least 30 ms apart.`,
        fix: {
          label: `Use the default token timeout for ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { token: undefined }),
        },
      },
    ];
  },
});

/** The shortest token timeout in ms: 4.2 times the minimum retransmit interval of 30 ms, as enforced by corosync -t in version 3.1.7. */
const LEAST = 126;
