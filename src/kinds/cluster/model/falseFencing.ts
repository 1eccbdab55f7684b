import { findConflicts } from '#core/claims/findConflicts.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { FailureDomain, Server } from '#kinds/common/index.ts';
import { FENCE_BMC } from './claims.ts';
import { FenceDevice, type Cluster } from './elements.ts';
import { isInsideTarget, isPdu } from './fenceMethod.ts';
import { plugsOf } from './fenceTexts.ts';
import { quorumOptions } from './quorumOptions.ts';
import { isDiskless, isSpecified } from './sbdTimings.ts';

/**
 * Why a fencing level does not stop its target although its devices report success, if that is so. Pacemaker tries no further
 * level after it.
 */
export function whyFalselyFenced(
  cluster: Cluster,
  devices: readonly FenceDevice[],
  targetId: ElementId,
  { index, failed }: { readonly index: DesignIndex; readonly failed: ReadonlySet<ElementId> },
): string | undefined {
  const name = formatName(index, targetId);
  const live = feedsLeftOn(devices, targetId, index).filter(({ id }) => !failed.has(id));
  if (live.length > 0)
    return `${name} still has power from ${formatNames(live)} after ${formatNames(devices)} switched it off.`;
  const bmc = devices.find((device) => sharesBmc(device, index));
  if (bmc) return `The BMC of ${bmc.name} is used for several nodes, so it can power off the wrong one.`;
  if (!devices.every((device) => isWatchdogOnly(device, index))) return undefined;
  if (quorumOptions(cluster, index).twoNode)
    return 'Without a disk or a third vote, SBD cannot determine which of two nodes survives.';
  return cluster.noQuorumPolicy === 'ignore' && !failed.has(targetId)
    ? `${name} ignores the loss of quorum, so its watchdog does not reset it.`
    : undefined;
}

/**
 * The feeds that still power a server after a fencing level of PDUs has switched off its outlets. A PDU switches the feeds that it
 * depends on. If it names none of the server's, each of its outlets is taken to be on a feed of its own.
 */
export function feedsLeftOn(
  devices: readonly FenceDevice[],
  serverId: ElementId,
  index: DesignIndex,
): readonly FailureDomain[] {
  if (!devices.every(isPdu)) return [];
  const feeds = [...new Set(index.find(Server, serverId)?.domainIds)]
    .flatMap((id) => index.find(FailureDomain, id) ?? [])
    .filter(({ sort }) => sort === 'power-feed');
  const left = feeds.filter(({ id }) => !devices.some(({ domainIds }) => domainIds?.includes(id)));
  const otherOutlets = devices
    .filter(({ domainIds }) => !feeds.some(({ id }) => domainIds?.includes(id)))
    .flatMap((device) => plugsOf(device, serverId).join().split(','));
  return left.slice(otherOutlets.length);
}

/** True for SBD that is known to have no disk. An import can leave the disks unknown. */
export function isWatchdogOnly(device: FenceDevice, index: DesignIndex): boolean {
  return isDiskless(device) && isSpecified(device, index, 'diskIds');
}

/** The conflicts that `cluster/bmc-used-twice` reports, within the cluster: a simulation sees no unconnected one. */
function sharesBmc(device: FenceDevice, index: DesignIndex): boolean {
  const isKnown = (one: FenceDevice): boolean =>
    one.clusterId === device.clusterId && isSpecified(one, index, 'ip', 'targetIds');
  if (!isInsideTarget(device) || !isKnown(device)) return false;
  return (
    findConflicts(device, FENCE_BMC, index, ({ other: { element } }) => isA(FenceDevice, element) && isKnown(element))
      .length > 0
  );
}
