import { memoize } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import { subnetLookup } from '#core/network/subnet.ts';
import { formatAllNames } from '#core/rules/formatNames.ts';
import type { SimulationContext } from '#core/simulation/behavior.ts';
import {
  Subnet,
  FailureDomain,
  Network,
  locationsOf,
  Server,
  hasLink,
  ANY_CLIENT,
  isSeparated,
  wiringOf,
} from '#kinds/common/index.ts';
import type { Cluster, FenceDevice } from '../model/elements.ts';
import { isWatchdogOnly, whyFalselyFenced } from '../model/falseFencing.ts';
import { fenceAddress } from '../model/fenceAddress.ts';
import { fenceAlternatives } from '../model/fenceAlternatives.ts';
import { fencesStorage, isInsideTarget, reservedDisks } from '../model/fenceMethod.ts';
import { AGENTS_NEEDING_LIVE_TARGET } from '../model/needsTarget.ts';
import { shortFencingTimeout } from '../model/sbdTimings.ts';
import { isA } from '#core/model/element.ts';

/** How a lost server can be fenced, or why it cannot. */
export type FencePath =
  | { readonly ok: true; readonly devices: readonly FenceDevice[]; readonly runner: ElementId }
  | { readonly ok: false; readonly why: string };

/** The failed elements, and the storage access of servers. Without `offerOf`, only failures of the disks themselves count. */
interface FenceState {
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  readonly offerOf?: SimulationContext['offerOf'];
}

/**
 * The first fencing method for the target in which every device works and can be run by a survivor. A server may not run its own fence device, and
 * IPMI loses power with its server (Clusters from Scratch, fencing).
 */
export function findFence(
  cluster: Cluster,
  target: ElementId,
  survivors: readonly ElementId[],
  state: FenceState,
): FencePath {
  const { index } = state;
  const name = index.get(target)?.name ?? target;
  const alternatives = fenceAlternatives(cluster.id, target, index);
  if (alternatives.length === 0) return { ok: false, why: `No fence device is configured for ${name}.` };
  const { effects } = state.simulation;
  const known = effects['starts-unfenced'].get(target) ?? effects['prevents-fencing'].get(target);
  if (known !== undefined) return { ok: false, why: known };
  const runners = survivors.filter((serverId) => serverId !== target);
  const reasons: string[] = [];
  for (const devices of alternatives) {
    const tries = runners.map((runner) => ({
      runner,
      troubles: devices.flatMap((device) => problemOf(device, target, runner, state) ?? []),
    }));
    const able = tries.find(({ troubles }) => troubles.length === 0);
    if (able) {
      const why = whyFalselyFenced(cluster, devices, target, state);
      return why === undefined ? { ok: true, devices, runner: able.runner } : { ok: false, why };
    }
    const troubles = tries[0]?.troubles ?? [];
    reasons.push(
      ...(troubles.length > 0 ? troubles : devices.map((device) => `No node is available to run ${device.name}.`)),
    );
  }
  return { ok: false, why: reasons.join(' ') };
}

/** The networks that contain the address of a fence device. */
export function networksTo(device: FenceDevice, index: DesignIndex): readonly Network[] {
  return networkLookup(index)(fenceAddress(device)).flatMap((one) =>
    isA(Subnet, one) ? (index.find(Network, one.networkId) ?? []) : one,
  );
}

const networkLookup = memoize((index: DesignIndex) =>
  subnetLookup([...index.all(Network), ...index.all(Subnet)], ({ cidr }) => cidr),
);

function problemOf(device: FenceDevice, target: ElementId, runner: ElementId, state: FenceState): string | undefined {
  const { index, simulation } = state;
  if (simulation.failed.has(device.id)) return `${device.name} has failed.`;
  const defect = simulation.effects['prevents-fencing'].get(device.id);
  if (defect !== undefined) return defect;
  const networks = networksTo(device, index);
  if (networks.length > 0 && networks.every(({ id }) => !hasLink(runner, id, index, simulation))) {
    return `${device.name} is unreachable.`;
  }
  if (isBeyondPartition(device, target, runner, state)) return `${device.name} is beyond the network partition.`;
  const { disks, lost } = sbdDisks(device, runner, state);
  // SBD keeps running on one of two disks, but fencing needs a majority of them (sbd(8), number of devices).
  if (lost.length > 0 && lost.length * 2 >= disks.length)
    return `${device.name} has lost access to ${formatAllNames(index, lost)}.`;
  const short = shortFencingTimeout(device, index);
  if (short && !isWatchdogOnly(device, index))
    return `${device.name} times out: msgwait is ${short.wait} seconds, but ${short.option} is ${short.seconds} seconds.`;
  const unseen = reservedDisks(device).filter((id) => isLost(id, runner, state));
  if (unseen.length > 0) return `${device.name} has lost access to ${formatAllNames(index, unseen)}.`;
  if (AGENTS_NEEDING_LIVE_TARGET.has(device.agent))
    return `${device.name} depends on the operating system of the node that it must fence.`;
  if (isInsideTarget(device) && hasLostPower(device, target, index, simulation)) {
    return `${device.name} has lost power together with its server.`;
  }
  return undefined;
}

/** True if a network partition cuts off a power fence device. The device is at its target's location, but has its own network port. */
function isBeyondPartition(
  device: FenceDevice,
  target: ElementId,
  runner: ElementId,
  { index, simulation }: FenceState,
): boolean {
  if (device.agent === 'fence_sbd' || fencesStorage(device)) return false;
  // A device outside the design's networks is assumed to be behind the same routed links as its target.
  if (isSeparated({ index, failed: simulation.failed }, runner, target, networksTo(device, index)[0]?.id)) return true;
  return isSeparated(wiringOf(index, simulation), runner, index.find(Server, target)?.siteId ?? ANY_CLIENT);
}

/** The disks of an SBD device, and which of them the server cannot use. Empty for other fence devices. */
export function sbdDisks(
  device: FenceDevice,
  serverId: ElementId,
  state: FenceState,
): { readonly disks: readonly ElementId[]; readonly lost: readonly ElementId[] } {
  const disks = device.agent === 'fence_sbd' ? (device.diskIds ?? []) : [];
  return { disks, lost: disks.filter((id) => isLost(id, serverId, state)) };
}

function isLost(diskId: ElementId, serverId: ElementId, { index, simulation, offerOf }: FenceState): boolean {
  if (ancestorsOf(index, diskId).some((part) => simulation.failed.has(part.id))) return true;
  const offer = offerOf?.(diskId, serverId);
  return offer?.access === 'none' && offer.isAttached !== true;
}

/** True if a management controller is unpowered. It shares its server's location, feeds and enclosure, unless the design specifies others. */
function hasLostPower(
  { domainIds }: FenceDevice,
  serverId: ElementId,
  index: DesignIndex,
  simulation: SimulationState,
): boolean {
  const server = index.find(Server, serverId);
  if (!server) return false;
  if (locationsOf(server, index).some(({ id }) => simulation.failed.has(id))) return true;
  const parts = domainIds ? [] : (server.domainIds ?? []).flatMap((id) => index.find(FailureDomain, id) ?? []);
  return parts.some(
    ({ sort }) => sort !== 'switch' && parts.every((part) => part.sort !== sort || simulation.failed.has(part.id)),
  );
}
