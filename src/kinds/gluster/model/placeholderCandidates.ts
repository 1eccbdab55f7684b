import { isA, type ElementBase } from '#core/model/element.ts';
import { Brick } from './elements.ts';

/** An assumed brick stays on its server and disk. The bricks that may exist elsewhere are unlisted elements. */
export function placeholderCandidates(element: ElementBase, field: string): readonly object[] | undefined {
  return isA(Brick, element) && (field === 'serverId' || field === 'backingId') ? [{}] : undefined;
}
