import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { Cluster, type Member } from '../../model/elements.ts';
import { isClusterName } from '../../model/isClusterName.ts';
import { HIGHEST_O2CB_NUMBER, isO2cbName, o2cbAddress, o2cbMembers } from '../../model/o2cb.ts';

export const rule = defineRule({
  id: 'cluster/o2cb-cannot-hold-cluster',
  title: 'Cluster settings not supported by O2CB',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use only letters and digits in the cluster name, node IDs up to 254, and IPv4 addresses on a Corosync link.',
  sources: [
    {
      title: 'ocfs2.cluster.conf(5)',
      url: 'https://manpages.debian.org/bookworm/ocfs2-tools/ocfs2.cluster.conf.5.en.html',
    },
  ],
  appliesTo: [Cluster],
  check(cluster, { index }) {
    const members = o2cbMembers(cluster, index);
    if (members.length === 0) return [];
    const { clusterName } = cluster;
    const isMisnamed = isClusterName(clusterName) && clusterName.length <= 16 && !isO2cbName(clusterName);
    const numbered = members.filter(({ nodeId }) => nodeId > HIGHEST_O2CB_NUMBER);
    const unreached = members.filter((member) => !o2cbAddress(member, cluster, index));
    return [
      ...(isMisnamed
        ? [{ message: `O2CB allows only letters and digits in a cluster name, so ${clusterName} is invalid.` }]
        : []),
      ...report(numbered, `O2CB supports node IDs up to ${HIGHEST_O2CB_NUMBER}. This limit is exceeded by`),
      ...report(unreached, 'O2CB requires an IPv4 address on a Corosync link, but none is configured for'),
    ];
  },
});

function report(members: readonly Member[], what: string): readonly Violation[] {
  if (members.length === 0) return [];
  return [{ message: `${what} ${formatNames(members)}.`, related: members.map(({ id }) => id) }];
}
