import type { ElementBase, ElementId } from '#core/model/element.ts';

// The causes that the findings of several rules share.

/** The failure of an element stops something. */
export function lossCause({ id }: ElementBase): string {
  return `loss of ${id}`;
}

/** The servers have something to fail over, but no cluster manager. */
export function noClusterCause(serverIds: readonly ElementId[]): string {
  return `no cluster for ${[...new Set(serverIds)].sort().join(' ')}`;
}
