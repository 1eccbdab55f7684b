import type { DesignIndex } from '#core/model/designIndex.ts';
import { MAX_LISTED, apartFrom, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, Mount, groupOf } from '#kinds/common/index.ts';
import { NfsServer } from '../../model/elements.ts';
import { nfsServersOn } from '../../model/nfsServersOn.ts';
import { sharedDaemonOf } from '../../model/sharedDaemon.ts';

export const rule = defineRule({
  id: 'nas/nfs-servers-together',
  title: 'NFS servers on one node cannot share a daemon',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Use the kernel NFS server with the same lease time, grace period and NFSv4 domain for both. Keep only one NFS server for mounts that fail over together.',
  sources: [{ title: 'ocf_heartbeat_nfsserver(7)' }, { title: 'nfsd(7)' }],
  field: 'mountId',
  appliesTo: [NfsServer],
  check(server, { index }) {
    const mount = index.find(Mount, server.mountId);
    // An import does not show whether the exports of a one-node cluster are in different groups.
    if (server.imported && !groupOf(server.mountId, index)) return [];
    const shared = (mount ? candidateServersOf(mount) : []).flatMap((id) => {
      const others = nfsServersOn(id, index)
        .slice(0, MAX_LISTED + 1)
        .filter((other) => other.id !== server.id && !canShareDaemon(server, other, index));
      return others.length === 0 ? [] : [{ id, others: others.slice(0, MAX_LISTED) }];
    });
    if (shared.length === 0) return [];
    const others = [...new Set(shared.flatMap((place) => place.others))];
    const places = shared.map(({ id }) => id);
    return [
      {
        message: `${server.name} can run together with ${formatNames(others.map((other) => apartFrom(server, other, index)))} on ${formatNames(places.map((id) => index.get(id)))}, but a node runs only one NFS daemon, and they cannot share it.`,
        related: [...others.map(({ id }) => id), ...places],
      },
    ];
  },
});

/** True for kernel servers in different resource groups with the same daemon settings. */
function canShareDaemon(a: NfsServer, b: NfsServer, index: DesignIndex): boolean {
  const daemon = sharedDaemonOf(a, index);
  return (
    daemon !== undefined &&
    daemon === sharedDaemonOf(b, index) &&
    groupOf(a.mountId, index) !== groupOf(b.mountId, index) &&
    (['leaseSeconds', 'graceSeconds', 'idDomain'] as const).every((name) => a[name] === b[name])
  );
}
