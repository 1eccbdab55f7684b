import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { Replica, Resource } from './elements.ts';

/** The replicas with an unknown role take turns as primary, as far as the resource allows another one. */
export function placeholderCandidates(
  element: ElementBase,
  field: string,
  index: DesignIndex,
): readonly object[] | undefined {
  if (!isA(Replica, element)) return undefined;
  // The placeholder is a disk that stands for any other. Its own fields are varied instead.
  if (field === 'disks') return [{}];
  if (field !== 'role') return undefined;
  const replicas = index.by(Replica, 'resourceId', element.resourceId);
  const open = replicas.filter((one) => hasPlaceholder(one, 'role'));
  const allowed = index.find(Resource, element.resourceId)?.mode === 'dual-primary' ? 2 : 1;
  const free = allowed - replicas.filter((one) => one.role === 'primary' && !open.includes(one)).length;
  const turns = free > 0 ? open.map((one) => [one]) : [[]];
  const roles = [...(free > 1 ? [open.slice(0, free)] : []), ...turns].map((primaries: readonly Replica[]) =>
    primaries.includes(element) ? 'primary' : 'secondary',
  );
  // Without the resource file, a secondary may also be a tiebreaker.
  const mayLackDisk = free <= 0 && hasPlaceholder(element, 'disks') && replicas.indexOf(element) > 1;
  return [...roles, ...(mayLackDisk ? ['tie-breaker'] : [])].map((role) => ({ role }));
}
