import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { defineRule, type Rule } from '#core/rules/rule.ts';
import { Cluster } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';

/** A cluster, or an element that belongs to one. */
type OfCluster = Cluster | (ElementBase & { readonly clusterId: ElementId });

/**
 * Defines a rule specific to Pacemaker and Corosync: links, votes, fencing, placement scores. The rule reports nothing
 * for clusters managed by drbd-reactor.
 */
export function definePacemakerRule<T extends OfCluster>(rule: Rule<T>): Rule {
  return defineRule<T>({
    ...rule,
    check: (element, context) => (isUnderReactor(element, context.index) ? [] : rule.check(element, context)),
  });
}

export function isUnderReactor(element: ElementBase, index: DesignIndex): boolean {
  const cluster = index.find(Cluster, 'clusterId' in element ? String(element.clusterId) : element.id);
  return cluster !== undefined && isReactor(cluster);
}
