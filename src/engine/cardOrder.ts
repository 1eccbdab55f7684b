import { ancestorsOf } from '../core/model/ancestorsOf.ts';
import type { Position } from '../core/model/design.ts';
import type { ElementId } from '../core/model/element.ts';
import type { CardSources } from '../diagram/cards/resolveCards.ts';
import type { CardDiagramPart } from '../diagram/model/cardParts.ts';
import type { DrawContext } from '../kinds/contract/kind.ts';

const UNPLACED: Position = { x: Number.MAX_SAFE_INTEGER, y: Number.MAX_SAFE_INTEGER };

/** Cards follow their boxes on the canvas from left to right, if the author has placed those, and else the design's order. */
export function cardOrder(
  parts: readonly CardDiagramPart[],
  { index, settings }: DrawContext,
): CardSources['sortKeyOf'] {
  const { positions } = settings;
  const frames = parts.filter((part) => part.part === 'frame');
  const frameIds = new Map(frames.flatMap((frame) => frame.memberIds.map((id) => [id, frame.elementId] as const)));
  const positionOf = (id: ElementId): Position | undefined => {
    if (!positions) return undefined;
    const placed = [frameIds.get(id), id]
      .flatMap((one) => (one === undefined ? [] : ancestorsOf(index, one).toReversed()))
      .find((element) => Object.hasOwn(positions, element.id));
    return placed && positions[placed.id];
  };
  return ({ elementId, order }) => {
    const { x, y } = positionOf(elementId) ?? UNPLACED;
    return { numbers: [x, y, order, index.get(elementId)?.order ?? 0], id: elementId };
  };
}
