import type { ManagedResource } from '#core/resources/managedResource.ts';

/** True for resources that are active on several servers at once: dual-primary DRBD, and every clone. */
export function isActiveOnSeveral({ form }: ManagedResource): boolean {
  return form.type === 'clone' || (form.type === 'promotable' && form.promotedMax > 1);
}

const STORAGE_AGENTS: ReadonlySet<string> = new Set(['Filesystem', 'LVM-activate', 'controld']);

/** True for dual-primary DRBD, a cloned filesystem, a shared volume group and the lock manager. False for other clones, such as a link monitor. */
export function servesSharedStorage(resource: ManagedResource): boolean {
  return (
    isActiveOnSeveral(resource) && (resource.form.type === 'promotable' || STORAGE_AGENTS.has(resource.agent.type))
  );
}
