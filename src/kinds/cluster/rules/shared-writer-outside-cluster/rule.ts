import { titlesOf } from '../../../../core/resources/titlesOf.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Server } from '../../../common/index.ts';
import { Member } from '../../model/elements.ts';
import { isSharedWriter } from '../isSharedWriter.ts';
import { managedOn } from '../managedOn.ts';

export const rule = defineRule({
  id: 'cluster/shared-writer-outside-cluster',
  title: 'Concurrent writers without a cluster',
  severity: 'error',
  remedy: 'Add all servers that write to the device to the same cluster.',
  sources: [{ title: 'gfs2(5)' }, { title: 'dlm_controld(8)' }, { title: "DRBD user's guide, using GFS with DRBD" }],
  appliesTo: [Server],
  reads: ['drbd-replica.role', 'filesystem.journals'],
  check(server, { index, managed }) {
    if (index.by(Member, 'serverId', server.id).length > 0) return [];
    const shared = managedOn(server.id, managed).filter(isSharedWriter);
    if (shared.length === 0) return [];
    const titles = [...new Set(titlesOf(shared))].sort();
    return [
      {
        message: `${server.name} writes to shared storage (${titles.slice(0, 3).join(', ')}) but is not in a cluster that can fence it.`,
      },
    ];
  },
});
