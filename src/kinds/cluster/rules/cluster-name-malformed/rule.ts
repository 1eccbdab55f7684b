import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Cluster } from '../../model/elements.ts';
import { isClusterName } from '../../model/isClusterName.ts';

export const rule = defineRule({
  id: 'cluster/cluster-name-malformed',
  title: 'Invalid cluster name',
  severity: 'error',
  remedy: 'Choose a cluster name of at most 32 letters, digits, _ and -.',
  sources: [{ title: 'corosync.conf(5), cluster_name' }, { title: 'mkfs.gfs2(8), locktable' }],
  appliesTo: [Cluster],
  originFields: ['cluster.clusterName'],
  check(cluster, { index }) {
    return reportMalformed({
      owner: cluster,
      index,
      field: 'clusterName',
      text: cluster.clusterName,
      what: 'cluster name',
      grammar: 'at most 32 letters, digits, _ and -',
      isGood: isClusterName,
    });
  },
});
