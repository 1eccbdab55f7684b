import type { ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import {
  bindResource,
  dataBinds,
  dataMountOf,
  isMountedAtBoot,
  mountsOf,
  resourceAgentOf,
  Service,
  workloadOf,
  type Mount,
  isConfigured,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { managedIdOf } from '../../model/drbdDevice.ts';
import type { ResourcePlan } from './planResource.ts';

/** What the switchover script needs to know to start and stop a resource. */
export type Program = Pick<ManagedResource, 'id' | 'agent' | 'parameters' | 'serverIds' | 'elementIds'>;

/** DRBD resources without a cluster manager that an administrator switches over together, and what runs on them. */
export interface Switchover {
  /** The DRBD resources that are switched together. The script is named after the first. */
  readonly plans: readonly [ResourcePlan, ...ResourcePlan[]];
  /** The path of the script on the hosts, without the leading slash. */
  readonly path: string;
  /** The hosts that have a diskful replica of each of these DRBD resources. */
  readonly hostIds: readonly ElementId[];
  /** In start order: the required clones, then volume groups, mounts and services. */
  readonly resources: readonly ManagedResource[];
  /** The mounts that are in the fstab of one host. */
  readonly fixedMounts: readonly Mount[];
  /** The services with data on `fixedMounts`, each preceded by its bind mounts. */
  readonly fixedServices: readonly Program[];
}

/** Plans the manual switchovers. Resources that one service group uses are switched together. */
export function planSwitchovers(plans: readonly ResourcePlan[], context: ViewContext): readonly Switchover[] {
  let sets: { plans: Switchover['plans']; groups: readonly string[] }[] = [];
  for (const plan of plans.filter(({ isManual }) => isManual)) {
    const id = managedIdOf(plan.resource);
    const groups = context.managed.flatMap(({ form, needs }) =>
      form.type === 'member' && needs.some(({ managedId }) => managedId === id) ? form.group : [],
    );
    const joined = sets.filter((set) => set.groups.some((group) => groups.includes(group)));
    const [first, ...rest] = [...joined.flatMap((set) => set.plans), plan];
    sets = [
      ...sets.filter((set) => !joined.includes(set)),
      { plans: [first, ...rest], groups: [...new Set([...joined.flatMap((set) => set.groups), ...groups])] },
    ];
  }
  return sets.map((set) => planSwitchover(set.plans, set.groups, context)).filter(({ hostIds }) => hostIds.length > 0);
}

function planSwitchover(
  plans: Switchover['plans'],
  groups: readonly string[],
  { index, managed, paths }: ViewContext,
): Switchover {
  const hasDisk = ({ replicas }: ResourcePlan, hostId: ElementId): boolean =>
    replicas.some(
      ({ replica, isRemote }) => replica.serverId === hostId && replica.role !== 'tie-breaker' && !isRemote,
    );
  const rankOf = ({ form }: ManagedResource): number => (form.type === 'member' ? form.rank : 0);
  const members = managed.filter(({ form }) => form.type === 'member' && groups.includes(form.group));
  const needed = new Set(members.flatMap(({ needs }) => needs.map(({ managedId }) => managedId)));
  const fixedMounts = plans
    .flatMap(({ volumes }) => volumes.flatMap(({ id }) => mountsOf(index, id)))
    .filter((mount) => isMountedAtBoot(mount, index))
    .toSorted((a, b) => a.path.length - b.path.length);
  return {
    plans,
    path: `etc/drbd.d/switchover-${plans[0].name}.sh`,
    hostIds: plans[0].replicas
      .map(({ replica }) => replica.serverId)
      .filter((hostId) => plans.every((plan) => hasDisk(plan, hostId))),
    resources: [
      ...managed.filter(({ id, form }) => form.type === 'clone' && needed.has(id)),
      ...members.toSorted((a, b) => rankOf(a) - rankOf(b)),
    ],
    fixedMounts,
    fixedServices: fixedMounts.flatMap((mount) => servicesOn(mount, paths)),
  };
}

function servicesOn(mount: Mount, paths: PathContext): readonly Program[] {
  const { index } = paths;
  return index
    .by(Service, 'serverId', mount.serverId)
    .filter((service) => isConfigured(service) && dataMountOf(service, mount.serverId, index) === mount)
    .flatMap((service) => {
      const workload = workloadOf(service, index.design.targetOs);
      const scope = { serverIds: [mount.serverId], elementIds: [service.id] };
      return [
        ...dataBinds(service, mount, paths).map((bind) => ({ ...bindResource(bind), ...scope })),
        { id: workload.label, agent: resourceAgentOf(workload), parameters: workload.parameters, ...scope },
      ];
    });
}

/** True if the script needs an OCF agent for the resource. Filesystems and systemd units are handled without one. */
export function needsAgent({ agent }: Program): boolean {
  return agent.standard === 'ocf' && agent.type !== 'Filesystem';
}
