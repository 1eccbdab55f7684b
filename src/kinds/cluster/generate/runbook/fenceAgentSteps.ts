import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { FencePlan } from '../config/planFence.ts';
import type { ClusterHost } from './clusterHosts.ts';

/** Checks agents and parameters that the design gives by name against the metadata of the installed agent. */
export function fenceAgentSteps(fences: readonly FencePlan[], hosts: readonly ClusterHost[]): readonly RunbookStep[] {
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
