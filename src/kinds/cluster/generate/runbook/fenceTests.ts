import type { DesignIndex } from '#core/model/designIndex.ts';
import { AGENTS_NEEDING_LIVE_TARGET } from '../../model/needsTarget.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts, type ClusterHost } from './clusterHosts.ts';
import { fenceTestDigest } from './fenceTestDigest.ts';

/** A node that is fenced once as a test. */
export interface FenceTest {
  readonly target: ClusterHost;
  readonly by: ClusterHost;
  /** Nodes that must be fenced first, so that two nodes never fence each other at the same time. */
  readonly after: readonly ClusterHost[];
}

/** The node attribute that holds the digest of the devices with which fencing was tested. */
export const FENCING_TESTED_ATTRIBUTE = 'fencing-proven';

/** The first node fences each of the others in turn. Then the second node fences the first. */
export function fenceTests(plan: ClusterPlan, index: DesignIndex): readonly FenceTest[] {
  if (plan.cluster.fencing === 'off') return [];
  const [first, ...rest] = clusterHosts(plan, index);
  const fences = plan.fences.filter(({ device }) => !AGENTS_NEEDING_LIVE_TARGET.has(device.agent));
  const isFenced = ({ host }: ClusterHost): boolean => fences.some((fence) => fence.hosts.includes(host));
  const [second] = rest;
  const others = rest.filter(isFenced);
  return [
    ...(first ? others.map((target) => ({ target, by: first, after: [] })) : []),
    ...(first && second && isFenced(first) ? [{ target: first, by: second, after: others.slice(0, 1) }] : []),
  ];
}

/** A shell command that fails with the message `fault` unless the node has passed a fencing test with its current devices. */
export function requireFenceTestLine(plan: ClusterPlan, host: string, fault: string): string {
  return `is_fencing_proven ${host} ${fenceTestDigest(plan, host)} ||\n  fail '${fault}'`;
}
