import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { Initiator, Lun } from './elements.ts';

/** A LUN that the files identify is mapped to the initiators of the hosts that use it, and possibly to others. */
export function placeholderCandidates(
  element: ElementBase,
  field: string,
  index: DesignIndex,
): readonly object[] | undefined {
  if (!isA(Lun, element) || field !== 'initiatorIds' || hasPlaceholder(element, 'wwid')) return undefined;
  return [{}, { initiatorIds: index.all(Initiator).map(({ id }) => id) }];
}
