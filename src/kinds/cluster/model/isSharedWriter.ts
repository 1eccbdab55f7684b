import type { ManagedResource } from '#core/resources/managedResource.ts';

/**
 * True for resources that several servers write concurrently: dual-primary DRBD, and the clones of a cluster filesystem
 * and its lock manager.
 */
export function isSharedWriter({ form }: ManagedResource): boolean {
  return form.type === 'clone' || (form.type === 'promotable' && form.promotedMax > 1);
}
