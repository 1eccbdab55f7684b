import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { failedWith, domainsToSurvive, Server } from '#kinds/common/index.ts';
import { addWatchdog } from '../../edits/addWatchdog.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { fenceDevicesFor } from '../../model/fenceAlternatives.ts';
import { memberServers } from '../../model/memberServers.ts';
import { findFence } from '../../simulation/findFence.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { isQuorateWithout } from '../isQuorateWithout.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-shares-power',
  title: 'Fence device fails together with its target',
  severity: 'warning',
  remedy:
    'Add SBD as an additional fencing level, with a third vote or a disk in a third location, so that the watchdog guarantees that a lost server has stopped. If only a power feed is shared, you can instead use outlets on two feeds in the same level.',
  risk: 'The device that switches a server off can fail together with it, such as with its rack. No other server then takes over what ran on it, until an operator confirms that it is off. Fencing by watchdog (SBD), with a third vote, would prevent that.',
  sources: [
    {
      title: 'Clusters from Scratch, fencing',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/fencing.html',
    },
    {
      title: 'Pacemaker Explained, fencing topologies',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Pacemaker_Explained/html/fencing.html',
    },
  ],
  appliesTo: [Member],
  check(member, { index, simulation, paths }) {
    const server = index.find(Server, member.serverId);
    const cluster = index.find(Cluster, member.clusterId);
    if (!server || cluster?.fencing !== 'on' || !isFenced(cluster, server.id, index, simulation)) return [];
    const losses = domainsToSurvive(server, index).filter((domain) => {
      const failed = failedWith(domain.id, index);
      // A switch failure does not cut power, and another rule covers the case in which the other nodes stop anyway.
      if ('sort' in domain && domain.sort === 'switch') return false;
      return (
        isQuorateWithout(cluster, failed, index) && !isFenced(cluster, server.id, index, { ...simulation, failed })
      );
    });
    if (losses.length === 0) return [];
    const devices = fenceDevicesFor(cluster.id, server.id, index);
    const events = byName(losses).map(({ name }) => name);
    return [
      {
        message: `If ${events.join(' or ')} fails, ${server.name} goes down and ${formatNames(devices)} cannot confirm fencing, so no failover occurs.`,
        related: [...losses, ...devices].map(({ id }) => id),
        fix: addWatchdog(cluster, { index, paths }),
      },
    ];
  },
});

/** Whether the surviving nodes can fence the server, according to the simulation. */
function isFenced(cluster: Cluster, serverId: ElementId, index: DesignIndex, simulation: SimulationState): boolean {
  const left = memberServers(index, cluster.id).flatMap(({ id }) => (simulation.failed.has(id) ? [] : [id]));
  return findFence(cluster, serverId, left, { index, simulation }).ok;
}
