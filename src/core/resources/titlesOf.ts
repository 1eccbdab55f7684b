import type { ManagedResource } from './managedResource.ts';

/** The titles by which a message names the resources. */
export function titlesOf(resources: readonly ManagedResource[]): readonly string[] {
  return resources.filter(({ isAuxiliary }) => !isAuxiliary).map(({ title }) => title);
}
