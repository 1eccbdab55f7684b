import { TARGET_OS } from '#core/model/design.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';

export const rule = definePacemakerRule({
  id: 'cluster/too-many-rings',
  title: 'Too many Corosync links',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use at most eight Corosync links, or two with Corosync 2.',
  sources: [{ title: 'corosync.conf(5), linknumber' }],
  field: 'ringNetworkIds',
  appliesTo: [Cluster],
  check(cluster, { design }) {
    const count = cluster.ringNetworkIds.length;
    const isOld = TARGET_SYSTEMS[design.targetOs].corosync === 2;
    if (count <= (isOld ? 2 : 8)) return [];
    const limit = isOld
      ? `Corosync 2 on ${TARGET_OS[design.targetOs]} supports at most two`
      : 'Corosync supports at most eight';
    return [{ message: `${cluster.name} has ${count} Corosync links, but ${limit}.` }];
  },
});
