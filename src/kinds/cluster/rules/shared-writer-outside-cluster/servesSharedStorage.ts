import type { ManagedResource } from '#core/resources/managedResource.ts';
import { isSharedWriter } from '../../model/isSharedWriter.ts';

const STORAGE_AGENTS: ReadonlySet<string> = new Set(['Filesystem', 'LVM-activate', 'controld']);

/** True for dual-primary DRBD, a cloned filesystem, a shared volume group and the lock manager. False for other clones, such as a link monitor. */
export function servesSharedStorage(resource: ManagedResource): boolean {
  return isSharedWriter(resource) && (resource.form.type === 'promotable' || STORAGE_AGENTS.has(resource.agent.type));
}
