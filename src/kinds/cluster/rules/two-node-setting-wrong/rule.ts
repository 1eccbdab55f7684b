import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { defineFileRule } from '#core/rules/defineFileRule.ts';
import type { Rule, Violation } from '#core/rules/rule.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { isReactor } from '../../model/managers.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';

const inFiles = defineFileRule({
  id: 'cluster/two-node-setting-wrong',
  title: 'two_node does not match the cluster',
  severity: 'error',
  remedy:
    'Set two_node: 1 only in a cluster of exactly two nodes that has no quorum device. Turn on “Two-node mode”, import the corrected files, or waive this finding.',
  sources: [{ title: 'votequorum(5), two_node' }],
});

export const rule: Rule = {
  ...inFiles,
  needsImport: false,
  originFields: ['cluster.twoNode'],
  check(element, context) {
    const cluster = context.index.find(Cluster, element.id);
    return [...inFiles.check(element, context), ...(cluster ? missingTwoNode(cluster, context.index) : [])];
  },
};

function missingTwoNode(cluster: Cluster, index: DesignIndex): readonly Violation[] {
  if (cluster.twoNode !== 'off' || isReactor(cluster)) return [];
  const isPair = quorumOptions({ ...cluster, twoNode: 'on' }, index).twoNode;
  if (!isPair || index.by(Member, 'clusterId', cluster.id).some(({ votes }) => votes !== 1)) return [];
  return [
    {
      message: `${cluster.name} has two nodes without two_node or a quorum device, so it loses quorum when either node fails.`,
      fix: {
        label: `Turn on two-node mode in ${cluster.name}`,
        edit: (design) => patchElement(design, cluster.id, { twoNode: undefined }),
      },
    },
  ];
}
