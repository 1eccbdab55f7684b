import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import { FenceDevice, QuorumDevice, type Cluster } from '../model/elements.ts';
import { fenceDevicesFor, hasFenceLevels, fenceLevelOf } from '../model/fenceAlternatives.ts';
import { memberServers } from '../model/memberServers.ts';

/** The highest fencing level allowed for a device. */
const LAST_LEVEL = 9;

/** The changes needed for SBD to cover every node that no other device can fence. */
interface Plan {
  /** The existing SBD device; a cluster runs only one. */
  readonly device: FenceDevice | undefined;
  readonly level: number | undefined;
  /** Nodes that the device does not fence yet. */
  readonly newIds: readonly ElementId[];
}

/** Makes SBD the last fencing level for all nodes; undefined if that is not safe to do automatically. */
export function addWatchdog(
  cluster: Cluster,
  { index, paths }: Pick<RuleContext, 'index' | 'paths'>,
): { readonly label: string; readonly edit: Edit } | undefined {
  const plan = planWatchdog(cluster, index);
  const reachesAll = (diskId: ElementId): boolean =>
    plan?.newIds.every((serverId) => paths.reaches(diskId).includes(serverId)) === true;
  if (!plan || plan.device?.diskIds?.every(reachesAll) === false) return undefined;
  return {
    label: `Add SBD watchdog fencing to ${cluster.name}`,
    edit: buildEdit(index.catalog, (builder) => {
      const plan = planWatchdog(cluster, builder.index);
      if (!plan) return;
      const { device, level, newIds } = plan;
      if (device) return builder.patch(device, { targetIds: [...device.targetIds, ...newIds] });
      const name = firstUnusedName(builder.index, (at) => (at === 0 ? 'watchdog' : `watchdog_${at + 1}`));
      const fields = { clusterId: cluster.id, agent: 'fence_sbd', ip: '', delay: 0, level } as const;
      builder.add(FenceDevice, name, { ...fields, targetIds: [...newIds] });
    }),
  };
}

function planWatchdog(cluster: Cluster, index: DesignIndex): Plan | undefined {
  const devices = index.by(FenceDevice, 'clusterId', cluster.id);
  const [device, another] = devices.filter(({ agent }) => agent === 'fence_sbd');
  const memberIds = memberServers(index, cluster.id).map(({ id }) => id);
  const newIds = memberIds.filter((id) => device?.targetIds.includes(id) !== true);
  const level = device || devices.length === 0 ? device?.level : Math.max(...devices.map(fenceLevelOf)) + 1;
  if (another || newIds.length === 0 || (level ?? 1) > LAST_LEVEL) return undefined;
  const isDiskless = (device?.diskIds ?? []).length === 0;
  if (isDiskless && !stopsAlone(cluster, memberIds, index)) return undefined;
  const isOwnWay = newIds.every((id) => isFurther(level, fenceDevicesFor(cluster.id, id, index)));
  return isOwnWay ? { device, level, newIds } : undefined;
}

/**
 * True if an isolated node is sure to reset itself. Diskless SBD triggers only on loss of quorum, which two nodes without a third vote never lose
 * (sbd(8)). If quorum is ignored, isolated nodes fence the others too.
 */
function stopsAlone(cluster: Cluster, memberIds: readonly ElementId[], index: DesignIndex): boolean {
  const hasThird = memberIds.length > 2 || index.by(QuorumDevice, 'clusterId', cluster.id).length > 0;
  return hasThird && cluster.noQuorumPolicy !== 'ignore';
}

/** True if a device at this level is an independent fencing method and leaves the other levels unchanged. */
function isFurther(level: number | undefined, others: readonly FenceDevice[]): boolean {
  if (level === undefined) return !hasFenceLevels(others);
  return others.every((other) => fenceLevelOf(other) !== level) && (others.length < 2 || hasFenceLevels(others));
}
