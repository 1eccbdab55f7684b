import type { Conflict } from '#core/claims/findConflicts.ts';
import { isA } from '#core/model/element.ts';
import { Address } from '#kinds/common/index.ts';
import { FenceDevice } from '../model/elements.ts';

/** True if a fence device has the address or the hostname of a server that it fences. */
export function isAtTarget({ own, other: { element } }: Conflict): boolean {
  return (
    isA(FenceDevice, own.element) &&
    own.element.targetIds.includes(isA(Address, element) ? element.serverId : element.id)
  );
}
