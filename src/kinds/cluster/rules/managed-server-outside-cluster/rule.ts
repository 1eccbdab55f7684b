import type { ManagedResource } from '#core/resources/managedResource.ts';
import { titlesOf } from '#core/resources/titlesOf.ts';
import { defineRule, type RuleContext } from '#core/rules/rule.ts';
import { noClusterCause, Server, FloatingAddress, leaveToOtherSoftware, Service } from '#kinds/common/index.ts';
import { clusterOf } from '../../edits/members.ts';
import { Member } from '../../model/elements.ts';
import { isActiveOnSeveral, servesSharedStorage } from '../../model/sharedWriters.ts';
import { managedOn } from '../managedOn.ts';
import { isA } from '#core/model/element.ts';
import { byName } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'cluster/managed-server-outside-cluster',
  title: 'Server has no cluster manager',
  severity: 'warning',
  remedy:
    'For automatic failover, add the server to a cluster, or set “Failed over by” on a service that other software moves. Otherwise, waive this finding and switch over manually.',
  risk: 'Nothing starts or moves the services automatically. After a failure, an operator has to switch over. Cluster software would do that by itself.',
  sources: [
    { title: 'Clusters from Scratch, introduction' },
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  appliesTo: [Server],
  check(server, { index, managed, simulation }) {
    if (index.by(Member, 'serverId', server.id).length > 0) return [];
    const here = managedOn(server.id, managed);
    // On a server that writes to shared storage, cluster/shared-writer-outside-cluster stands for all clones.
    const isWriter = here.some(servesSharedStorage);
    const waiting = here.filter(
      (resource) =>
        !(isWriter && isActiveOnSeveral(resource)) && !isOnlyWitness(resource, server.id, { index, simulation }),
    );
    if (waiting.length === 0) return [];
    const partnerIds = [...new Set(waiting.flatMap(({ serverIds }) => serverIds))].sort();
    const [cluster] = partnerIds.flatMap((id) => clusterOf(index, id) ?? []);
    // Other software moves no storage, so it is a way out only if nothing but services and their addresses wait.
    const elements = [...new Set(waiting.flatMap(({ elementIds }) => elementIds))].map((id) => index.get(id));
    const isEnough = elements.every((one) => isA(Service, one) || isA(FloatingAddress, one));
    const titles = [...new Set(titlesOf(waiting))].sort();
    return [
      {
        message: `${server.name} is configured to run ${titles.slice(0, 3).join(', ')}${titles.length > 3 ? ' and more' : ''} but is not in a cluster, so there is no automatic startup or failover.`,
        related: [...new Set(waiting.flatMap(({ elementIds }) => elementIds))],
        cause: noClusterCause(partnerIds),
        suggestions: isEnough ? leaveToOtherSoftware(byName(elements.filter((one) => isA(Service, one)))) : [],
        gestures: [
          cluster ? { drop: { move: server.id }, to: cluster.id } : { drop: { new: 'cluster' }, to: server.id },
        ],
      },
    ];
  },
});

/** True for a server whose replica is never promoted, such as a diskless tiebreaker. It can vote without a cluster manager. */
function isOnlyWitness(
  resource: ManagedResource,
  serverId: string,
  { index, simulation }: Pick<RuleContext, 'index' | 'simulation'>,
): boolean {
  return resource.form.type === 'promotable' && resource.eligible?.(serverId, simulation, index).score === null;
}
