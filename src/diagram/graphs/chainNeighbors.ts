import { groupBy } from '#core/model/groupBy.ts';
import type { Link, LinkEnd } from '../model/cardDiagram.ts';

/** The copies of a healthy replica set are equals, so their chain of links follows the order in which their cards are drawn. */
export function chainNeighbors(links: readonly Link[], placeOf: (cardId: string) => number): Link[] {
  const setOf = (link: Link): string | Link =>
    (link.meaning === 'replication' && link.heads === 'both' && link.label.length === 0 && link.detourLabel) || link;
  return [...groupBy(links, setOf).values()].flatMap((own) => {
    const ends = new Map<string, LinkEnd>(own.flatMap(({ from, to }) => [from, to]).map((end) => [end.cardId, end]));
    if (own.length < 2 || ends.size !== own.length + 1 || own.some((link) => link.isInterrupted)) return own;
    const sorted = [...ends.values()].sort((a, b) => placeOf(a.cardId) - placeOf(b.cardId));
    return own.map((link, at) => ({ ...link, from: sorted[at] ?? link.from, to: sorted[at + 1] ?? link.to }));
  });
}
