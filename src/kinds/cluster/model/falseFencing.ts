import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { FailureDomain, Server } from '#kinds/common/index.ts';
import type { Cluster, FenceDevice } from './elements.ts';
import { isPdu } from './fenceMethod.ts';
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
  { index, simulation: { failed, effects } }: { readonly index: DesignIndex; readonly simulation: SimulationState },
): string | undefined {
  const name = formatName(index, targetId);
  const live = feedsLeftOn(devices, targetId, index).filter(({ id }) => !failed.has(id));
  if (live.length > 0)
    return `${name} still has power from ${formatNames(live)} after ${formatNames(devices)} switched it off.`;
  const [defect] = devices.flatMap(({ id }) => effects['fakes-fencing'].get(id) ?? []);
  if (defect !== undefined) return defect;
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
