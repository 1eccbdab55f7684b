import { strToU8 } from 'fflate';
import { sha256 } from '#formats/sha256.ts';
import { fenceLevels } from '../config/fenceLevels.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { MONITOR_TIMEOUT } from '../config/planFence.ts';

/**
 * A short hash of the fence configuration of a node. A test stays valid while the node is fenced by the same devices with the same parameters. The monitor timeout does not
 * affect fencing, so it is no reason to power-cycle a node again.
 */
export function fenceTestDigest(plan: ClusterPlan, host: string): string {
  const own = plan.fences.filter(({ hosts }) => hosts.includes(host));
  const devices = [
    ...own.map(({ id, agent, parameters }) => {
      const pairs = Object.entries(parameters)
        .filter(([name]) => name !== MONITOR_TIMEOUT)
        .map(([name, value]) => `${name}=${value}`);
      return [id, agent, ...pairs.sort()].join(' ');
    }),
    ...fenceLevels(plan).flatMap((level) =>
      level.host === host ? [`level ${level.level}: ${level.fences.map(({ id }) => id).join(',')}`] : [],
    ),
  ].join('; ');
  return sha256(strToU8(devices)).slice(0, 16);
}
