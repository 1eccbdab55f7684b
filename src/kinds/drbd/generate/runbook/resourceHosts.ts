import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { storageUsersOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';

export function withDisk({ replicas }: ResourcePlan): readonly ReplicaPlan[] {
  return replicas.filter(({ replica }) => replica.role !== 'tie-breaker');
}

/**
 * The source of the initial synchronization: the preferred server of its filesystem, or else the designated primary.
 */
export function preferredServerOf(plan: ResourcePlan, { index }: ViewContext): ReplicaPlan | undefined {
  const disks = withDisk(plan);
  const [mount] = plan.volumes.flatMap(({ id }) => storageUsersOf(index, id));
  return (
    disks.find(({ replica }) => replica.serverId === mount?.serverId) ??
    disks.find(({ replica }) => replica.role === 'primary') ??
    disks[0]
  );
}

/** True if a cluster manager promotes the resource. */
export function isManaged(plan: ResourcePlan, { managers }: ViewContext): boolean {
  return withDisk(plan).some(({ replica }) => managerOn(replica.serverId, managers));
}

export function serversOf(replicas: readonly ReplicaPlan[]): ElementId[] {
  return replicas.map(({ replica }) => replica.serverId);
}
