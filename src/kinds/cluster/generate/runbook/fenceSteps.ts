import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { fencesStorage, usesReservations } from '../../model/fenceMethod.ts';
import { AGENTS_NEEDING_LIVE_TARGET } from '../../model/needsTarget.ts';
import { isDiskless } from '../../model/sbdTimings.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { FencePlan } from '../config/planFence.ts';
import { awaitMembersCommand, clusterHosts, type ClusterHost } from './clusterHosts.ts';
import { fenceTestDigest } from './fenceTestDigest.ts';
import { fenceTests, FENCING_TESTED_ATTRIBUTE, requireFenceTestLine, type FenceTest } from './fenceTests.ts';

/** The time allowed for a server to boot and join, in seconds. */
export const BOOT_SECONDS = 1_200;

/** Queries each fence device and fences each node once, before anything depends on fencing. */
export function fenceSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  if (plan.cluster.fencing === 'off') return [];
  const hosts = clusterHosts(plan, index);
  return [
    ...fenceAgentSteps(plan.fences, hosts),
    {
      phase: 'fencing',
      stage: 'nodes-online',
      title: `Check that all nodes of ${plan.name} are online`,
      hostIds: hosts.map(({ id }) => id),
      run: awaitMembersCommand(hosts, BOOT_SECONDS),
      elementIds: [plan.cluster.id],
    },
    ...answerSteps('fencing', plan, hosts),
    ...fenceTests(plan, index).map((test, at) => fenceStep(plan, test, at, hosts)),
  ];
}

/** Queries each device from the nodes that can use it. A watchdog cannot be queried. */
export function answerSteps(
  phase: 'fencing' | 'verify',
  { cluster, fences }: ClusterPlan,
  hosts: readonly ClusterHost[],
): readonly RunbookStep[] {
  const asked = fences.filter(({ device }) => !AGENTS_NEEDING_LIVE_TARGET.has(device.agent) && !isDiskless(device));
  return (cluster.fencing === 'off' ? [] : asked).map(({ id, device, avoids }) => ({
    phase,
    stage: 'fence-status',
    title: `Check the status of the fence device ${id}`,
    hostIds: hosts.flatMap(({ id: hostId, host }) => (host === avoids ? [] : [hostId])),
    run: [
      ...(phase === 'fencing' && fencesStorage(device)
        ? [`await_fence_device ${id}`, 'unfence "$(crm_node --name)"']
        : []),
      `query_fence_device ${id}${usesReservations(device) ? " 'that its disks support SCSI-3 persistent reservations'" : ''}`,
    ].join('\n'),
    elementIds: [device.id],
  }));
}

function fenceStep(
  plan: ClusterPlan,
  { target, by, after }: FenceTest,
  rank: number,
  hosts: readonly ClusterHost[],
): RunbookStep {
  const digest = fenceTestDigest(plan, target.host);
  const staysOn = plan.fences.some((fence) => fence.hosts.includes(target.host) && fencesStorage(fence.device));
  return {
    phase: 'fencing',
    stage: 'fence-tests',
    rank,
    title: `Fence ${target.host} from ${by.host}`,
    hostIds: [by.id],
    // The fencing test counts as done only if the fence devices have not changed since it ran.
    done: `was_fenced ${target.host} ${digest}`,
    destroys: {
      name: target.host,
      what: staysOn
        ? `Revokes the storage access of ${target.host}, which you must then reboot. No data is erased`
        : `Power-cycles ${target.host}, which stops everything that runs on it. No data is erased`,
    },
    run: [
      ...after.map(({ host }) => requireFenceTestLine(plan, host, `fence ${host} from ${hosts[0]?.host ?? ''} first`)),
      awaitMembersCommand(hosts, BOOT_SECONDS),
      `test_${staysOn ? 'storage' : 'power'}_fencing ${target.host}`,
      // Fencing is verified at this point. Membership is checked again before the next node is fenced.
      `remember_fenced ${target.host} ${digest}`,
      `await_reboot ${BOOT_SECONDS} ${target.host}`,
    ].join('\n'),
    // Recorded as an attribute, because a node that rejoins does not receive the fencing history.
    check: `crm_attribute --node ${target.host} --name ${FENCING_TESTED_ATTRIBUTE} --update ${digest}`,
    elementIds: [target.id, by.id],
  };
}

/** For agents and parameters entered by name in the design, checks them against the installed agent's metadata. */
function fenceAgentSteps(fences: readonly FencePlan[], hosts: readonly ClusterHost[]): readonly RunbookStep[] {
  return fences
    .filter(({ device }) => device.agent === 'other' || (device.parameters ?? []).length > 0)
    .map(({ id, agent, device, parameters }) => ({
      phase: 'packages',
      stage: 'fence-agents',
      title: `Check that ${agent} accepts the parameters of ${id}`,
      hostIds: hosts.map((host) => host.id),
      run: [
        `metadata=$(${agent} -o metadata </dev/null) || fail '${agent} is not installed. Set the agent package in the design'`,
        ...Object.keys(parameters)
          .filter((name) => !name.startsWith('pcmk_'))
          .map(
            (name) => `grep -qF '<parameter name="${name}"' <<<"$metadata" || fail '${agent} has no parameter ${name}'`,
          ),
      ].join('\n'),
      elementIds: [device.id],
    }));
}
