import { joinNames } from '#core/rules/formatNames.ts';
import { formatSpeed, networkBetween } from '#kinds/common/index.ts';
import { agree, isKnown, type Explanation, type KindExplainer, type Names } from '#kinds/contract/kindExplainer.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource } from '../model/elements.ts';
import { isSwitchedManually } from '../model/isSwitchedManually.ts';
import { quorumPolicyOf } from '../model/quorumPolicy.ts';
import { remoteCopiesOf, remoteNetworkOf } from '../model/remoteCopies.ts';
import { usedNetworkIds } from '../model/usedNetworkIds.ts';
import { primariesOf } from '../simulation/primaries.ts';

const PROTOCOLS: Readonly<Record<Resource['protocol'], string>> = {
  A: 'A write is confirmed before it has reached another server (asynchronous replication).',
  B: 'A write is confirmed once the other connected copies have it in memory.',
  C: 'A write is confirmed only when it is on the disk of every connected copy (synchronous replication).',
};

export const explainer: KindExplainer = (view, names) =>
  view.index
    .all(Resource)
    .flatMap((resource) => [explainData(resource, view, names), explainQuorum(resource, view, names)]);

function explainData(resource: Resource, view: ViewContext, names: Names): Explanation {
  const replicas = diskfulReplicas(resource.id, view.index);
  const serverIds = replicas.map(({ serverId }) => serverId);
  const networkIds = isKnown(resource, 'networkIds') ? usedNetworkIds(resource) : [];
  const over =
    networkIds.length === 0
      ? ''
      : ` over the ${agree(networkIds, 'network', 'networks')} ${joinNames(networkIds.map((id) => `“${names(id)}”`))}`;
  const primaries = replicas.every((one) => isKnown(one, 'role')) ? primariesOf(resource, view.simulation) : [];
  const usually = primaries.length === 0 ? '' : `, normally ${names(primaries)}`;
  const isMirrored = serverIds.length > 1;
  return {
    topic: 'data',
    element: resource,
    storage: isMirrored ? 'disks that DRBD mirrors between servers' : 'a DRBD disk without a mirror',
    sentences: [
      isMirrored && `DRBD keeps a full copy on each of ${names(serverIds)}, and replicates${over}.`,
      serverIds.length === 1 && `DRBD has a copy on ${names(serverIds)}, and no mirror of it.`,
      serverIds.length === 0 && 'No server has a disk for this DRBD resource.',
      isMirrored && isKnown(resource, 'protocol') && PROTOCOLS[resource.protocol],
      isKnown(resource, 'mode') &&
        (resource.mode === 'dual-primary'
          ? `Two servers may write at the same time${usually}.`
          : `Only one server, the primary, may write${usually}.`),
      isMirrored &&
        isSwitchedManually(resource, view) &&
        'The design has no cluster manager for it, so an operator has to choose a new primary.',
      ...remoteCopiesOf(resource.id, view.index).flatMap((copy) => {
        const network = remoteNetworkOf(copy, view.index);
        const speed = network && networkBetween(network, [copy.serverId, ...serverIds], view.index).speed;
        return [
          `${names(copy.serverId)} receives a further copy that may lag behind. It is used only if an operator switches to it.`,
          `The link to it${speed === undefined ? '' : ` (${formatSpeed(speed)})`} limits the write rate of production: once the send buffer is full, writes wait.`,
        ];
      }),
    ],
  };
}

function explainQuorum(resource: Resource, { index }: ViewContext, names: Names): Explanation {
  const voters = index.by(Replica, 'resourceId', resource.id);
  const diskless = voters.filter(({ role }) => role === 'tie-breaker').map(({ serverId }) => serverId);
  const policy = isKnown(resource, 'generation', 'quorum')
    ? quorumPolicyOf(resource, voters.length - diskless.length)
    : 'off';
  const needed = typeof policy === 'number' ? `at least ${policy}` : policy === 'all' ? 'all' : 'a majority';
  return {
    topic: 'arbitration',
    element: resource,
    sentences:
      policy === 'off'
        ? []
        : [
            `DRBD has its own quorum: a server may write only while it is connected to ${needed} of ${names(voters.map(({ serverId }) => serverId))}, itself included.`,
            diskless.length > 0 &&
              `${names(diskless)} ${agree(diskless, 'stores no data and breaks', 'store no data and break')} a tie.`,
          ],
  };
}
