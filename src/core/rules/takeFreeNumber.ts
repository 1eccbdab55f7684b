import { allocationFor, isUnclaimed } from '../claims/allocate.ts';
import type { ClaimType } from '../claims/claim.ts';
import { patchElement, type Edit } from '../edits/edit.ts';
import { indexDesign, type DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import { fieldValue } from '../model/fieldValue.ts';

/**
 * An edit that gives the field of a claim the lowest unclaimed number in a range. It does nothing if the number was changed
 * in the meantime, or if no number is free.
 */
export function takeFreeNumber<T extends ElementBase>(
  element: T,
  claim: ClaimType<T>,
  [least, most]: readonly [number, number],
  { catalog }: DesignIndex,
): Edit {
  const { field = '' } = claim;
  return (design) => {
    const index = indexDesign(design, catalog);
    const now = index.find(claim.type, element.id);
    if (!now || fieldValue(now, field) !== fieldValue(element, field)) return design;
    const allocation = allocationFor(now, claim, index);
    for (let number = least; number <= most; number += 1) {
      if (isUnclaimed(index, allocation, number)) return patchElement(design, element.id, { [field]: number });
    }
    return design;
  };
}
