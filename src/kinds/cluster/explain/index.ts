import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { agree, isKnown, type Explanation, type KindExplainer, type Names } from '#kinds/contract/kindExplainer.ts';
import { Cluster, Member } from '../model/elements.ts';
import { fenceAlternatives } from '../model/fenceAlternatives.ts';
import type { FenceDevice } from '../model/fenceDevice.ts';
import { fenceAgentName, fencesStorage, isInsideTarget, isPdu } from '../model/fenceMethod.ts';
import { isReactor } from '../model/managers.ts';
import { quorumDeviceOf } from '../model/quorumDeviceOf.ts';
import { quorumOptions } from '../model/quorumOptions.ts';
import { sumVotes, votesOfDevice } from '../simulation/quorum.ts';

type Sentences = Explanation['sentences'];

const WITHOUT_QUORUM: Readonly<Record<Cluster['noQuorumPolicy'], string>> = {
  stop: 'A server without quorum stops its services.',
  freeze: 'A server without quorum keeps what it runs, but starts nothing.',
  ignore: 'Quorum is ignored, so a server without it continues.',
  demote: 'A server without quorum stops its services and gives up the primary role.',
  suicide: 'A server without quorum fences itself.',
};

export const explainer: KindExplainer = ({ index }, names) =>
  index.all(Cluster).map((cluster): Explanation => {
    const members = index.by(Member, 'clusterId', cluster.id);
    const servers = names(members.map(({ serverId }) => serverId));
    const sentences = isReactor(cluster)
      ? [`drbd-reactor starts the services on one of ${servers} that has DRBD quorum. It uses no fencing.`]
      : [
          `Pacemaker starts and moves the services of ${servers}.`,
          ...explainQuorum(cluster, members, index, names),
          ...explainFencing(cluster, members, index, names),
        ];
    return { topic: 'arbitration', element: cluster, sentences: members.length === 0 ? [] : sentences };
  });

function explainQuorum(cluster: Cluster, members: readonly Member[], index: DesignIndex, names: Names): Sentences {
  if (!members.every((member) => isKnown(member, 'votes')))
    return ['The imported files do not show how votes are counted.'];
  const { twoNode, waitForAll, tieBreaker, lastManStanding } = quorumOptions(cluster, index);
  const device = quorumDeviceOf(cluster.id, index);
  const deviceVotes = device ? votesOfDevice(device, members) : 0;
  const votes = sumVotes(members) + deviceVotes;
  const ofDevice = device ? `, of which the quorum device on ${names(device.serverId)} casts ${deviceVotes}` : '';
  return [
    twoNode
      ? 'Each of the two has quorum by itself, so quorum does not decide which one continues if they lose contact.'
      : `Quorum takes ${Math.floor(votes / 2) + 1} of ${votes} votes${ofDevice}.`,
    tieBreaker !== undefined &&
      votes % 2 === 0 &&
      `In an even split, the half with the ${tieBreaker} node ID keeps it.`,
    lastManStanding && 'The number of votes needed falls as servers leave.',
    !twoNode && isKnown(cluster, 'noQuorumPolicy') && WITHOUT_QUORUM[cluster.noQuorumPolicy],
    waitForAll && members.length > 1 && 'After all have been off, nothing starts until all are back.',
  ];
}

function explainFencing(cluster: Cluster, members: readonly Member[], index: DesignIndex, names: Names): Sentences {
  if (!isKnown(cluster, 'fencing')) return ['The imported files do not show whether fencing is on.'];
  if (cluster.fencing === 'off')
    return ['Fencing is off, so nothing makes sure that a lost server has stopped writing.'];
  const waysOf = ({ serverId }: Member): string => {
    const ways = fenceAlternatives(cluster.id, serverId, index).map((devices) =>
      joinNames([...new Set(devices.map(methodOf))]),
    );
    return [...new Set(ways)].join(' or, if that fails, through ');
  };
  const alike = groupBy(members, waysOf);
  return [...alike].map(([ways, own]) => {
    const servers = names(own.map(({ serverId }) => serverId));
    if (ways === '') return `${servers} ${agree(own, 'has', 'have')} no fence device.`;
    return `${alike.size === 1 ? 'A server' : agree(own, servers, `Each of ${servers}`)} is fenced through ${ways}.`;
  });
}

function methodOf(device: FenceDevice): string {
  if (!isKnown(device, 'agent')) return 'a device that the imported files do not specify';
  if (isInsideTarget(device)) return 'its management controller';
  if (isPdu(device)) return 'a switched power outlet';
  if (fencesStorage(device)) return 'the storage, which revokes its access';
  if (device.agent === 'fence_sbd') return 'its watchdog, which resets it (SBD)';
  if (device.agent === 'fence_virsh') return 'its hypervisor';
  return device.agent === 'fence_kdump' ? 'the report of a kernel crash' : `the agent ${fenceAgentName(device)}`;
}
