import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { Violation } from '#core/rules/rule.ts';
import { Address } from '#kinds/common/index.ts';
import { Cluster } from '../../model/elements.ts';
import { memberServers } from '../../model/memberServers.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { needsSingleRing } from '../needsSingleRing.ts';

export const rule = definePacemakerRule({
  id: 'cluster/lock-manager-on-several-rings',
  title: 'Lock manager with several Corosync links on RHEL',
  severity: 'warning',
  remedy: 'Use one Corosync link, and make it redundant with a bond.',
  sources: [
    {
      title: 'Red Hat, support policies for RHEL Resilient Storage: dlm',
      url: 'https://access.redhat.com/articles/3068921',
    },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.ringNetworkIds'],
  check(cluster, context) {
    const count = new Set(cluster.ringNetworkIds).size;
    if (count < 2 || !needsSingleRing(cluster, context)) return [];
    return [
      {
        message: `${cluster.name} runs the lock manager (DLM) and has ${count} Corosync links. Red Hat supports DLM with only one link.`,
        related: cluster.ringNetworkIds,
        fix: bondedRingFix(cluster, context.index),
      },
    ];
  },
});

/** Removing Corosync links is safe only if the remaining link is a bond on every node. */
function bondedRingFix(cluster: Cluster, index: DesignIndex): Violation['fix'] {
  const ringId = cluster.ringNetworkIds.find((id) =>
    memberServers(index, cluster.id).every((server) =>
      index
        .by(Address, 'serverId', server.id)
        .some(({ networkId, linkType }) => networkId === id && linkType === 'bond'),
    ),
  );
  if (ringId === undefined) return undefined;
  return {
    label: `Use only ${formatName(index, ringId)} as the Corosync link of ${cluster.name}`,
    edit: (design) => patchElement(design, cluster.id, { ringNetworkIds: [ringId] }),
  };
}
