import type { ElementId } from '#core/model/element.ts';
import {
  Cluster,
  DEFAULT_TOKEN,
  fenceAgentName,
  FenceDevice,
  Member,
  QuorumDevice,
  quorumOptions,
} from '../../index.ts';
import { fenceAlternatives, hasFenceLevels } from '../../model/fenceAlternatives.ts';
import {
  defineComparison,
  MANAGERS,
  namesOf,
  optionTexts,
  PACEMAKER,
  sorted,
  UNKNOWN,
  type Comparison,
  type Reader,
  type Side,
} from '#compare/comparison.ts';
import { DEFAULT_USER } from '../../model/fenceDevice.ts';
import { isSpecified, sbdTimings, type SbdTimings } from '../../model/sbdTimings.ts';
import { addressesIn, ipText } from '#kinds/common/import/config/hostComparisons.ts';
import { importedStatements } from './importedStatements.ts';

function serversOf(clusterId: ElementId, { index }: Side): readonly ElementId[] {
  return index.by(Member, 'clusterId', clusterId).map(({ serverId }) => serverId);
}

/** Matches the settings that a bundle adds automatically if the target OS has Corosync 2. */
const FOR_COROSYNC_2 = /^totem\.(?:transport=udpu|rrp_mode=passive)$/;

const hasLogin = ({ agent }: FenceDevice): boolean => /^(?:fence_(?:ipmilan|apc_snmp|virsh)|other)$/.test(agent);

/** Reads an SBD timeout. For an imported device, the timeout is compared only if a file specifies it. */
function sbdTimeout(timing: keyof SbdTimings, field: keyof FenceDevice): Reader<FenceDevice> {
  return (device, { index }) =>
    device.agent !== 'fence_sbd' ||
    !isSpecified(device, index, field) ||
    (device.imported && device[field] === undefined)
      ? UNKNOWN
      : sbdTimings(device, index)[timing];
}

export const clusterComparisons: readonly Comparison[] = [
  defineComparison({
    type: Cluster,
    statements: importedStatements,
    keys: (cluster, side) => [
      side.known(cluster, 'clusterName'),
      ...namesOf(serversOf(cluster.id, side), side).map((name) => `with ${name}`),
    ],
    isExpected: () => false,
    facts: [
      {
        in: ['corosync', ...MANAGERS],
        fields: {
          manager: ({ manager = 'pacemaker' }) => manager,
          clusterName: ({ manager, clusterName }) => (manager === 'drbd-reactor' ? UNKNOWN : clusterName),
        },
      },
      {
        in: ['corosync'],
        fields: {
          ringNetworkIds: ({ id, ringNetworkIds }, side) =>
            ringNetworkIds.map((networkId) => addressesIn(networkId, serversOf(id, side), side)),
          twoNode: (cluster, { index }) => quorumOptions(cluster, index).twoNode,
          waitForAll: (cluster, { index }) => quorumOptions(cluster, index).waitForAll,
          autoTieBreaker: (cluster, { index }) => quorumOptions(cluster, index).tieBreaker,
          lastManStanding: (cluster, { index }) => quorumOptions(cluster, index).lastManStanding,
          encryption: ({ encryption = 'on' }) => encryption,
          token: ({ token = DEFAULT_TOKEN }) => token,
          consensus: true,
          extraCorosyncOptions: ({ extraCorosyncOptions }) =>
            optionTexts(extraCorosyncOptions).filter((text) => !FOR_COROSYNC_2.test(text)),
        },
      },
      {
        in: PACEMAKER,
        fields: {
          fencing: true,
          noQuorumPolicy: true,
          stickiness: true,
          priorityDelay: true,
          extraProperties: ({ extraProperties }) => optionTexts(extraProperties),
        },
      },
      {
        in: ['reactor'],
        fields: {
          demoteFailure: ({ demoteFailure = 'reboot' }) => demoteFailure,
          preferredNodesPolicy: ({ preferredNodesPolicy = 'start-only' }) => preferredNodesPolicy,
        },
      },
    ],
  }),
  defineComparison({
    type: Member,
    owners: ['serverId'],
    keys: ({ serverId }, side) => [side.nameOf(serverId)],
    isAssumed: ({ clusterId }, { index }) => index.find(Cluster, clusterId)?.manager === 'drbd-reactor',
    isExpected: ({ clusterId }, _, files) =>
      files.includes(clusterId) && files.describes(['corosync', ...PACEMAKER], []),
    facts: [{ in: ['corosync'], fields: { nodeId: true, votes: true } }],
  }),
  defineComparison({
    type: QuorumDevice,
    keys: ({ clusterId }, side) => [`of ${side.nameOf(clusterId)}`],
    isExpected: ({ clusterId }, _, files) => files.includes(clusterId) && files.describes(['corosync'], []),
    facts: [{ in: ['corosync'], fields: { serverId: ({ serverId }, side) => side.nameOf(serverId), algorithm: true } }],
  }),
  defineComparison({
    type: FenceDevice,
    keys: (device, side) => {
      const agent = fenceAgentName(device);
      const targets = `for ${namesOf(device.targetIds, side).join(', ')}`;
      const address = hasLogin(device) && device.ip !== '' ? ` at ${ipText(device.ip)}` : '';
      return [
        `${agent}${address} ${targets}`,
        `${agent} ${targets}`,
        `${agent}${address} in ${side.nameOf(device.clusterId)}`,
        targets,
      ];
    },
    isExpected: ({ clusterId }, { index }, files) =>
      index.find(Cluster, clusterId)?.fencing === 'on' && files.includes(clusterId) && files.describes(PACEMAKER, []),
    facts: [
      {
        in: PACEMAKER,
        fields: {
          agent: fenceAgentName,
          targetIds: ({ targetIds }, side) => namesOf(targetIds, side),
          ip: (device) => (hasLogin(device) ? ipText(device.ip) : ''),
          userName: (device) =>
            (hasLogin(device)
              ? (device.userName ?? (device.imported || device.agent === 'other' ? undefined : DEFAULT_USER))
              : undefined) ?? UNKNOWN,
          plugs: ({ agent, plugs }, side) =>
            plugs?.length && agent !== 'fence_ipmilan'
              ? sorted(plugs.map(({ targetId, plug }) => `${side.nameOf(targetId)}:${plug}`))
              : UNKNOWN,
          diskIds: ({ diskIds }, side) => namesOf(diskIds, side),
          delay: true,
          randomDelay: ({ randomDelay = 0 }) => randomDelay,
          level: rankOf,
          parameters: ({ parameters }) => optionTexts(parameters),
          ipmiVersion: ({ agent, ipmiVersion = '2.0' }) => (agent === 'fence_ipmilan' ? ipmiVersion : UNKNOWN),
          watchdogTimeout: sbdTimeout('watchdog', 'watchdogTimeout'),
          sbdWait: sbdTimeout('wait', 'sbdWait'),
          fencingTimeout: sbdTimeout('fencing', 'fencingTimeout'),
        },
      },
    ],
  }),
];

/** A device's position among the fencing levels, by target if it differs. A bundle orders devices without a level automatically. */
function rankOf({ id, clusterId, targetIds }: FenceDevice, side: Side): string {
  const ranks = targetIds.flatMap((targetId) => {
    const levels = fenceAlternatives(clusterId, targetId, side.index);
    const rank = levels.findIndex((devices) => devices.some((device) => device.id === id)) + 1;
    return hasFenceLevels(levels.flat()) ? { name: side.nameOf(targetId), rank } : [];
  });
  const [first] = ranks;
  if (!first || ranks.length < targetIds.length) return UNKNOWN;
  return ranks.every(({ rank }) => rank === first.rank)
    ? String(first.rank)
    : ranks
        .map(({ name, rank }) => `${rank} for ${name}`)
        .sort()
        .join(', ');
}
