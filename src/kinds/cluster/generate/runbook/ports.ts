import type { OpenPort } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Address, canonicalAddress, systemFamily, TARGET_SYSTEMS } from '#kinds/common/index.ts';
import { isReactor } from '../../model/managers.ts';
import { o2cbMembers } from '../../model/o2cb.ts';
import { COROSYNC_PORT, DLM_PORT, O2CB_PORT, PCSD_PORT, QNETD_PORT } from '../../model/portNumbers.ts';
import { locksOverSctp, usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';
import { kdumpPorts } from './kdumpSteps.ts';

/** The ports between cluster nodes and to the quorum device, restricted to the nodes' addresses. */
export function ports(plan: ClusterPlan, index: DesignIndex): readonly OpenPort[] {
  const { cluster, device } = plan;
  if (isReactor(cluster)) return [];
  const ids = clusterHosts(plan, index).map(({ id }) => id);
  const rings = cluster.ringNetworkIds;
  const addressIn = (hostId: ElementId, networkId: ElementId): readonly string[] =>
    index.by(Address, 'serverId', hostId).flatMap((address) => (address.networkId === networkId ? [address.ip] : []));
  const onRings = (hostId: ElementId): readonly string[] => rings.flatMap((ring) => addressIn(hostId, ring));
  const named = (hostId: ElementId): readonly string[] => {
    const address = canonicalAddress(index, hostId);
    return [...new Set([...(address ? [address.ip] : []), ...onRings(hostId)])];
  };
  const locks: readonly OpenPort['protocol'][] = usesLocks(plan)
    ? locksOverSctp(plan)
      ? ['tcp', 'sctp']
      : ['tcp']
    : [];
  const elementIds = [cluster.id];
  const own = ids.flatMap((hostId): OpenPort[] => {
    const others = ids.filter((id) => id !== hostId);
    const tcp = { hostId, protocol: 'tcp' as const, elementIds };
    return [
      ...rings.map((ring, at) => ({
        hostId,
        protocol: 'udp' as const,
        ports: String(TARGET_SYSTEMS[index.design.targetOs].corosync === 3 ? COROSYNC_PORT + at : COROSYNC_PORT),
        from: others.flatMap((id) => addressIn(id, ring)),
        why: `Corosync, ring ${at}`,
        elementIds: [cluster.id, ring],
      })),
      ...(systemFamily(index.design.targetOs) === 'suse'
        ? []
        : [{ ...tcp, ports: PCSD_PORT, from: others.flatMap(named), why: 'pcsd' }]),
      ...locks.map((protocol) => ({
        ...tcp,
        protocol,
        ports: DLM_PORT,
        from: others.flatMap(onRings),
        why: 'lock manager (DLM)',
      })),
    ];
  });
  const o2cbIds = o2cbMembers(cluster, index).map(({ serverId }) => serverId);
  const o2cb = o2cbIds.map((hostId): OpenPort => {
    const from = o2cbIds.filter((id) => id !== hostId).flatMap(onRings);
    return { hostId, protocol: 'tcp', ports: String(O2CB_PORT), from, why: 'O2CB', elementIds };
  });
  const qnetd = device && {
    hostId: device.serverId,
    protocol: 'tcp' as const,
    ports: QNETD_PORT,
    from: ids.flatMap((id) => index.by(Address, 'serverId', id).map(({ ip }) => ip)),
    why: `quorum device of ${plan.name}`,
    elementIds: [device.id],
  };
  return [...own, ...o2cb, ...kdumpPorts(plan, index), ...(qnetd ? [qnetd] : [])];
}
