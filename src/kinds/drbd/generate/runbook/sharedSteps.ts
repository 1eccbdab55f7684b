import { deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { resourceStateKey } from './recordResource.ts';
import { isManaged, preferredServerOf, withDisk } from './resourceHosts.ts';

/**
 * The steps that run once, on one host, after the resource is up everywhere: start the initial synchronization and stay
 * primary while filesystems are created (DRBD user's guide, initial device synchronization).
 */
export function sharedSteps(plan: ResourcePlan, context: ViewContext): readonly RunbookStep[] {
  const { name, resource, replicas } = plan;
  const home = preferredServerOf(plan, context);
  if (!home) return [];
  const common = {
    phase: 'shared-storage' as const,
    hostIds: [home.replica.serverId],
    elementIds: [resource.id, home.replica.id],
  };
  const others = withDisk(plan).filter(({ replica }) => replica.id !== home.replica.id);
  const isLeft = deployedTestCommand(resourceStateKey(name));
  // Once in service, the resource might be stopped or up to date only on another host, so the script leaves it alone.
  const isLeftOrGood = `${isLeft} || drbd_has_data ${name}`;
  const isPrimary = `drbd_is_primary ${name}`;
  return [
    {
      ...common,
      stage: 'drbd-connected' as const,
      title: `Check that ${name} is connected on all ${replicas.length} hosts`,
      done: isLeft,
      run: `drbd_await_peers ${name}`,
    },
    {
      ...common,
      stage: 'drbd-initial-sync' as const,
      title: `Start the initial synchronization from ${home.host} for ${name}`,
      done: isLeftOrGood,
      destroys: {
        name,
        what: `Overwrites any data of ${name} on ${others.map(({ host }) => host).join(' and ')} with the data from ${home.host}`,
      },
      run: `drbd_need_uninitialized ${name}\ndrbdadm primary --force ${name}\nleave_marker filled-${name}`,
      check: isLeftOrGood,
    },
    {
      ...common,
      stage: 'drbd-promote' as const,
      title: `Promote ${home.host} to primary for ${name}`,
      done: `${isPrimary} || ${isLeft}`,
      run: `drbdadm primary ${name}`,
    },
    ...(isManaged(plan, context)
      ? [
          {
            ...common,
            stage: 'drbd-demote' as const,
            title: `Demote ${home.host} to secondary for ${name} (the cluster promotes it from now on)`,
            done: `! ${isPrimary} || ${isLeft}`,
            run: `drbdadm secondary ${name}`,
          },
        ]
      : []),
  ];
}
