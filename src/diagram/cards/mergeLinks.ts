import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isRelation, type Link } from '../model/cardDiagram.ts';
import type { EdgeEnd, SharedEdge } from './arrangement.ts';

const MOST_LABEL_LINES = 4;

/** The cables of more cards than this could not be told apart, so they become one line from the frame. */
const MOST_CABLES = 6;

/** Merges several links into one link, which is interrupted only if all of them are. */
export function mergeLinks([first, ...others]: readonly [Link, ...Link[]]): Link {
  if (others.length === 0) return first;
  const all = [first, ...others];
  const labeled = all.some((link) => link.originalLabel) ? all.filter((link) => link.originalLabel) : all;
  const lines = [...new Set(labeled.flatMap((link) => link.label))];
  const shown = lines.length > MOST_LABEL_LINES ? lines.slice(0, MOST_LABEL_LINES - 1) : lines;
  return {
    ...first,
    alsoIds: [...first.alsoIds, ...others.flatMap((link) => [link.elementId, ...link.alsoIds])],
    mergedIds: [...(first.mergedIds ?? []), ...others.flatMap((link) => [link.id, ...(link.mergedIds ?? [])])],
    ...(labeled !== all && { originalLabel: [...new Set(all.flatMap((link) => link.originalLabel ?? link.label))] }),
    label: shown === lines ? lines : [...shown, `and ${lines.length - shown.length} more`],
    isInterrupted: all.every((link) => link.isInterrupted),
  };
}

/**
 * Merges parallel links between two cards, then merges the links that all cards of a block have to the same target, except cables. Of the
 * relations, only dependencies with the same label and the same target merge.
 */
export function mergeIntoSharedEdges(
  links: readonly Link[],
  countPeers: (blockId: ElementId) => number,
  endAt: (id: ElementId) => EdgeEnd,
): SharedEdge[] {
  const perPair = groupBy(links, (link) => `${link.from.cardId} ${link.to.cardId} ${sortOf(link)}`);
  const edges = [...perPair.values()]
    .map(mergeLinks)
    .map((link): SharedEdge => ({ link, from: endAt(link.from.cardId), to: endAt(link.to.cardId) }));
  const share = (all: readonly SharedEdge[], side: 'from' | 'to'): SharedEdge[] => {
    const keyOf = (edge: SharedEdge): string =>
      isRelation(edge.link) && (side === 'to' || edge.from.cardId === undefined)
        ? edge.link.id
        : JSON.stringify([edge[side].blockId, edge[side === 'from' ? 'to' : 'from'], sortOf(edge.link)]);
    return [...groupBy(all, keyOf).values()].flatMap(([first, ...others]) => {
      const { blockId } = first[side];
      const isSeparate = first.link.isCable === true && others.length < MOST_CABLES;
      if (others.length === 0 || isSeparate || others.length + 1 < countPeers(blockId)) return [first, ...others];
      const link = mergeLinks([first.link, ...others.map((edge) => edge.link)]);
      return [{ ...first, link, [side]: { blockId, cardId: undefined } }];
    });
  };
  return share(share(edges, 'from'), 'to');
}

/** Only links of the same sort merge. */
function sortOf(link: Link): string {
  if (link.meaning === 'dependency') return JSON.stringify([link.meaning, link.label, link.isInterrupted]);
  return isRelation(link) ? link.id : link.meaning;
}
