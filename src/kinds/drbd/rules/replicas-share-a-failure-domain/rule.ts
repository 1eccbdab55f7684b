import type { ElementBase } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { lossCause, sharedFailures } from '#kinds/common/index.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';
import { hasDrbdQuorum } from '../../simulation/countDrbdQuorum.ts';
import { dependenciesOf } from '../supports.ts';

export const rule = defineRule({
  id: 'drbd/replicas-share-a-failure-domain',
  title: 'Replicas share a failure domain',
  severity: 'warning',
  remedy:
    'Place the replicas, including the tiebreaker, in different locations and on separate power feeds, hypervisors and enclosures.',
  sources: [
    {
      title: "DRBD user's guide, quorum",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum',
    },
    { title: 'LINSTOR, auto-place: replicas on different' },
  ],
  appliesTo: [Resource],
  check(resource, { index }) {
    const replicas = index.by(Replica, 'resourceId', resource.id);
    const carried = new Map<ElementBase, Replica[]>();
    for (const replica of replicas) {
      for (const support of dependenciesOf(replica, index)) {
        const list = carried.get(support);
        if (list) list.push(replica);
        else carried.set(support, [replica]);
      }
    }
    const all = countVoters(replicas);
    return sharedFailures([...carried.keys()], index).flatMap(({ domain, elements }) => {
      const lost = [...new Set(elements.flatMap((element) => carried.get(element) ?? []))];
      const servers = [...new Set(lost.map(({ serverId }) => serverId))];
      const loss = servers.length < 2 ? undefined : lossOf(resource, all, countVoters(lost));
      if (loss === undefined) return [];
      const names = formatNames(servers.map((id) => index.get(id)));
      return [
        {
          message: `If ${domain.name} fails, the replicas of ${resource.name} on ${names} fail with it, and the resource loses ${loss}.`,
          cause: lossCause(domain),
          related: [domain.id, ...lost.map(({ id }) => id)],
        },
      ];
    });
  },
});

interface Voters {
  readonly disks: number;
  readonly tieBreakers: number;
}

function countVoters(replicas: readonly Replica[]): Voters {
  const disks = replicas.filter(({ role }) => role !== 'tie-breaker').length;
  return { disks, tieBreakers: replicas.length - disks };
}

/** Describes the effect of losing the given voters. Undefined if only one copy is lost, as in any server failure. */
function lossOf(resource: Resource, all: Voters, lost: Voters): string | undefined {
  if (lost.disks === all.disks) return lost.disks === 0 ? undefined : 'all copies of its data';
  const ballot = {
    upToDate: all.disks - lost.disks,
    present: 0,
    outdated: 0,
    quorumless: 0,
    unknown: lost.disks,
    tieBreakers: all.tieBreakers - lost.tieBreakers,
    missingTieBreakers: lost.tieBreakers,
    hadQuorum: true,
  };
  const policy = quorumPolicyOf(resource, all.disks);
  if (!hasDrbdQuorum(ballot, policy, resource.minimumRedundancy)) return 'quorum';
  return lost.disks < 2 ? undefined : `${lost.disks} of ${all.disks} copies`;
}
