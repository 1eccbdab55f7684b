import { optionsByName } from '#core/model/optionList.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';

/** All meta attributes of a resource. User-entered values override generated values. */
export function metaAttributes(resource: ManagedResource): Readonly<Record<string, string>> {
  return {
    ...(resource.allowsMigration && { 'allow-migrate': 'true' }),
    // Auxiliary resources, such as a service's bind mounts, must not influence a fencing race or a failback.
    ...(resource.isAuxiliary && { priority: '0', 'resource-stickiness': '0' }),
    ...optionsByName(resource.metaOptions),
  };
}

/** True for the extra meta attributes and cluster properties that are simulated, because they decide whether a resource runs at all. */
export function isSimulatedOption(name: string): boolean {
  return /^(?:is-managed|maintenance|target-role|stop-all-resources|symmetric-cluster)$/.test(name);
}
