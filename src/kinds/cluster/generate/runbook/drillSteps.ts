import type { DrillNode, DrillStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { quoteShell } from '#formats/shell.ts';
import { fencesStorage } from '../../model/fenceMethod.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { awaitMembersCommand, clusterHosts } from './clusterHosts.ts';
import { BOOT_SECONDS } from './fenceSteps.ts';
import { fenceTests } from './fenceTests.ts';

/** The time for detection, fencing, promotion and mounts, in addition to the longest start. */
const TAKEOVER_SECONDS = 900;

/** The parts of the first failover drill that fence a node and wait for its resources. Only a node that can take over runs them. */
export function drillSteps(plan: ClusterPlan, index: DesignIndex): readonly DrillStep[] {
  if (fenceTests(plan, index).length === 0) return [];
  const hosts = clusterHosts(plan, index);
  const staysOn = plan.fences.some(({ device }) => fencesStorage(device));
  return hosts.flatMap(({ id: hostId }): DrillStep[] => {
    const resources = plan.units
      .filter(({ type, serverIds }) => /^(group|primitive)$/.test(type) && serverIds.length > 1)
      .flatMap((unit) => (unit.serverIds.includes(hostId) ? unit.resources : []));
    const ids = resources.flatMap(({ id }) => plan.ids.primitiveOf(id) ?? []);
    if (ids.length === 0) return [];
    const scope = { hostIds: [hostId], elementIds: [plan.cluster.id] };
    const takeover = `choose_target ${ids.join(' ')}
fence_target ${staysOn ? 'storage' : 'power'}
await_takeover ${TAKEOVER_SECONDS + Math.max(...resources.map(startSeconds))}`;
    const units = resources.flatMap(({ id, agent }) => {
      const primitive = plan.ids.primitiveOf(id);
      return primitive && agent.standard === 'systemd' ? [`need_active ${primitive} ${quoteShell(agent.type)}`] : [];
    });
    const running = [...units, 'need_no_failures'].join('\n');
    return [
      { ...scope, stage: 'running', title: 'Check that the services keep running', run: running },
      { ...scope, stage: 'takeover', title: 'Fence the active node', run: takeover },
      { ...scope, stage: 'rejoin', title: 'Wait for the fenced node', run: awaitMembersCommand(hosts, BOOT_SECONDS) },
    ];
  });
}

/** The nodes for the full drill, including those that run nothing. */
export function drillNodes(plan: ClusterPlan, index: DesignIndex): readonly DrillNode[] {
  const tests = fenceTests(plan, index);
  const [first, second, ...others] = clusterHosts(plan, index);
  if (!first || !second) return [];
  const resources = plan.units.flatMap((unit) => unit.resources);
  const resourceIds = new Map(
    resources.flatMap(({ id }) => [plan.ids.primitiveOf(id) ?? []].flat().map((own) => [id, own] as const)),
  );
  const seconds = TAKEOVER_SECONDS + Math.max(0, ...resources.map(startSeconds));
  return [first, second, ...others].map(({ id, host }) => {
    const staysOn = plan.fences.some(({ hosts, device }) => hosts.includes(host) && fencesStorage(device));
    const fencing = tests.some(({ target }) => target.id === id) ? (staysOn ? 'storage' : 'power') : undefined;
    return { hostId: id, peerId: id === first.id ? second.id : first.id, resourceIds, seconds, fencing };
  });
}

function startSeconds({ operations }: ManagedResource): number {
  return parseInt(operations.find(({ name }) => name === 'start')?.timeout ?? '0', 10);
}
