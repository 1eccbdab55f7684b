import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { candidateServersOf, Mount } from '../../../common/index.ts';
import { NfsServer } from '../../model/elements.ts';
import { ownServersOn } from '../../model/ownServersOn.ts';

export const rule = defineRule({
  id: 'nas/nfs-servers-together',
  title: 'Two NFS servers can run on the same node',
  severity: 'error',
  remedy: 'Export all mounts of these servers from one NFS server, or keep the mounts on separate servers.',
  sources: [{ title: 'ocf_heartbeat_nfsserver(7)' }, { title: 'nfsd(7)' }],
  appliesTo: [NfsServer],
  check(server, { index }) {
    const mount = index.find(Mount, server.mountId);
    const shared = (mount ? candidateServersOf(mount) : []).flatMap((id) => {
      const others = ownServersOn(id, index)
        .slice(0, MAX_NAMED + 1)
        .filter((other) => other.id !== server.id);
      return others.length === 0 ? [] : [{ id, others: others.slice(0, MAX_NAMED) }];
    });
    if (shared.length === 0) return [];
    const others = [...new Set(shared.flatMap((place) => place.others))];
    const places = shared.map(({ id }) => id);
    return [
      {
        message: `${server.name} can run together with ${formatNames(others)} on ${formatNames(places.map((id) => index.get(id)))}, but a node can run only one NFS server at a time.`,
        related: [...others.map(({ id }) => id), ...places],
      },
    ];
  },
});

/** The maximum number named, which keeps the check linear when all are on one machine. */
const MAX_NAMED = 8;
