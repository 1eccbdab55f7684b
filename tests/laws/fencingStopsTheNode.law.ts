import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster, FenceDevice, Member, QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { allOf, findingsMatching, variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';

const pdu = (feed: string, level?: number): Partial<FenceDevice> => ({
  agent: 'fence_apc_snmp',
  domainIds: [`law-feed-${feed}`],
  ...(level && { level }),
});

/** Fence devices for all nodes of a cluster, each of which has the feeds a and b, and whether they stop a running node. */
const VARIANTS: readonly (readonly [string, readonly Partial<FenceDevice>[], boolean | 'with a third vote'])[] = [
  ['a PDU on each feed, in one level', [pdu('a', 1), pdu('b', 1)], true],
  ['a PDU on one of two feeds', [pdu('a')], false],
  ['a PDU on each feed, without levels', [pdu('a'), pdu('b')], false],
  ['a PDU on each feed, in two levels', [pdu('a', 1), pdu('b', 2)], false],
  ['two PDUs on the same feed', [pdu('a', 1), pdu('a', 1)], false],
  ['one BMC for all nodes', [{ agent: 'fence_ipmilan' }], false],
  ['diskless SBD', [{ agent: 'fence_sbd', ip: '' }], 'with a third vote'],
];

const findingsOf = findingsMatching(/^cluster\/(?:.*power|bmc-|sbd-without-disk)/);

/**
 * Fencing that leaves the node running is an error, and never succeeds in the simulation. Fencing that stops it is no error.
 *
 * Exception: diskless SBD in a pair with two_node off. There the isolated node does lose quorum, and its watchdog resets it.
 */
export const law: Law = (original) => {
  const cluster = allOf(original, Cluster).find(
    ({ manager, fencing }) => manager !== 'drbd-reactor' && fencing === 'on',
  );
  if (!cluster) return [];
  const members = allOf(original, Member).filter(({ clusterId }) => clusterId === cluster.id);
  const nodes = allOf(original, Server).filter(({ id }) => members.some(({ serverId }) => serverId === id));
  if (nodes.length < 2 || nodes.length !== members.length) return [];
  const [name, devices, verdict] = variantFor(original, VARIANTS)!;
  const hasThirdVote = nodes.length > 2 || allOf(original, QuorumDevice).some((one) => one.clusterId === cluster.id);
  const isTwoNode = cluster.twoNode !== 'off' && (cluster.autoTieBreaker ?? 'off') === 'off';
  if (verdict === 'with a third vote' && !hasThirdVote && !isTwoNode) return [];
  const works = verdict === 'with a third vote' ? hasThirdVote : verdict;
  const design = fencedBy(original, cluster, nodes, devices);
  const hasError = findingsOf(design).some(
    ({ severity, elementId, related }) =>
      severity === 'error' && [elementId, ...related].some((id) => id.startsWith('law-fence')),
  );
  const { steps } = engine.simulate(design, [{ type: 'isolate', elementId: nodes[0]!.id }]).simulation;
  const claimed = steps.find(({ text }) => / fences .* using law-fence/.test(text));
  return [
    ...(hasError === works ? [`${name}: ${works ? 'has an' : 'has no'} error.`] : []),
    ...(claimed && !works ? [`${name}: ${claimed.text}`] : []),
  ];
};

function fencedBy(design: Design, cluster: Cluster, nodes: readonly Server[], devices: readonly object[]): Design {
  const old = allOf(design, FenceDevice).filter(({ clusterId }) => clusterId === cluster.id);
  const targetIds = nodes.map(({ id }) => id);
  const added = [
    ...['a', 'b'].map((feed) => ({ id: `law-feed-${feed}`, type: 'failure-domain', sort: 'power-feed' })),
    ...devices.map((fields, at) => ({
      id: `law-fence-${at}`,
      type: 'fence-device',
      clusterId: cluster.id,
      targetIds,
      ip: `198.51.100.${200 + at}`,
      delay: 0,
      plugs: targetIds.map((targetId, row) => ({ targetId, plug: `${row + 1}` })),
      ...fields,
    })),
  ].map((one, at): ElementBase => ({ ...one, name: one.id, order: 100_000 + at }));
  const bare = engine.remove(
    design,
    old.map(({ id }) => id),
  );
  return putElements(bare, [...added, ...nodes.map((node) => ({ ...node, domainIds: ['law-feed-a', 'law-feed-b'] }))]);
}
