import { optionsByName } from '#core/model/optionList.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { readScore } from '#formats/pacemaker/cib.ts';
import { FloatingAddress, GROUP_RANK, Service, staleLocksOf, TRY_AGAIN } from '#kinds/common/index.ts';
import type { Cluster } from '../../model/elements.ts';
import { locationScore, type Unit } from '../../model/units.ts';

/**
 * Lets the failures of resources expire, so that the cluster recovers once their cause is gone (Pacemaker Explained,
 * failure-timeout). A retry must not move a healthy service, so there is none:
 * - in a cluster that fails back, which would return a service to its broken node each time;
 * - for a resource that would take a running service along: it comes after that in a group, or is colocated with it.
 *
 * Late storage makes the first service of a group fail, so the later ones are never tried before it is back.
 */
export function withRetries(units: readonly Unit[], cluster: Cluster, paths: PathContext): readonly Unit[] {
  const { index } = paths;
  const serviceOf = ({ elementIds }: ManagedResource): Service | undefined => index.find(Service, elementIds[0]);
  const isAddress = ({ elementIds }: ManagedResource): boolean =>
    index.find(FloatingAddress, elementIds[0]) !== undefined;
  const isWorkload = (resource: ManagedResource): boolean => serviceOf(resource) !== undefined || isExport(resource);
  const serves = (some: readonly ManagedResource[], { resources }: Unit): boolean =>
    some.some(isWorkload) && (some.some(isAddress) || !resources.some(isAddress));
  const isBehindService = (resource: ManagedResource, unit: Unit): boolean =>
    serves(
      unit.resources
        .slice(0, unit.resources.indexOf(resource))
        .filter(({ elementIds }) => elementIds[0] !== resource.elementIds[0]),
      unit,
    );
  const movable = units.filter(({ type }) => type === 'group' || type === 'primitive');
  const failsBack = movable.some((unit) => {
    const first = unit.resources.filter((resource) => !resource.isAuxiliary && !isBehindService(resource, unit));
    const stickiness = first.reduce((sum, resource) => sum + stickinessOf(resource, cluster), 0);
    return unit.serverIds.length > 1 && stickiness <= locationScore(unit, unit.serverIds[0] ?? '');
  });
  return units.map((unit) => {
    const isColocated = movable.includes(unit) && unit.relations.some(({ type }) => type !== 'after');
    const retried = (resource: ManagedResource): ManagedResource => {
      const service = resource.isAuxiliary ? undefined : serviceOf(resource);
      // Without this retry, the service could not fail over at all.
      if (service && staleLocksOf(service, paths)?.retrySeconds !== undefined) return resource;
      const { failureTimeout: _, ...rest } = resource;
      return failsBack || isColocated || isBehindService(resource, unit)
        ? rest
        : { ...rest, failureTimeout: TRY_AGAIN };
    };
    const [first, ...others] = unit.resources;
    return { ...unit, resources: [retried(first), ...others.map(retried)] };
  });
}

function isExport({ form }: ManagedResource): boolean {
  return form.type === 'member' && form.rank >= GROUP_RANK.share && form.rank < GROUP_RANK.address;
}

function stickinessOf({ metaOptions }: ManagedResource, { stickiness }: Cluster): number {
  const own = optionsByName(metaOptions)['resource-stickiness'];
  return own === undefined ? stickiness : readScore(own);
}
