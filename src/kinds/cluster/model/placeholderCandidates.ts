import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Member } from './elements.ts';

/** The most nodes that take a turn. */
const MAX_TURNS = 8;
const MAX_VOTES = 100;

/** Unknown votes are equal, or the nodes take turns at having the majority, also against a quorum device. */
export function placeholderCandidates(
  element: ElementBase,
  field: string,
  index: DesignIndex,
): readonly object[] | undefined {
  if (!isA(Member, element) || field !== 'votes') return undefined;
  const members = index.by(Member, 'clusterId', element.clusterId);
  const turns = members
    .slice(0, MAX_TURNS)
    .map((one) => (one === element ? Math.min(2 * members.length, MAX_VOTES) : 1));
  // The first node comes last. Each node then has the majority in the turn in which it runs the resources.
  return [1, ...turns.slice(1), ...turns.slice(0, 1)].map((votes) => ({ votes }));
}
