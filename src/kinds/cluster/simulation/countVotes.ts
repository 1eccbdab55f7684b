import type { QuorumOptions } from '../model/quorumOptions.ts';

/** The input of the votequorum count for one partition. Votes are integers. */
export interface VoteInput {
  /** The total votes of all members, as reduced by last_man_standing. */
  readonly memberVotes: number;
  /** Votes of the members in this partition. */
  readonly present: number;
  /** The votes of the quorum device, whichever partition gets them. 0 if there is no device. */
  readonly deviceVotes: number;
  /** True if the device gave its votes to this partition. */
  readonly holdsDevice: boolean;
  /** True if the partition contains an established member or all members (wait_for_all). */
  readonly seenAll: boolean;
  /** True if the tie-breaker node is in this partition (auto_tie_breaker). */
  readonly holdsTieBreaker: boolean;
  /** The number of members that left the partition in its last membership change. */
  readonly left: number;
  readonly options: Pick<QuorumOptions, 'twoNode' | 'waitForAll'> & Partial<QuorumOptions>;
}

/** Whether a partition has quorum, and the vote totals. */
export interface Count {
  readonly quorate: boolean;
  readonly votes: number;
  readonly needed: number;
  readonly why: string;
}

/**
 * Counts votes as votequorum(5) does: quorum is half of the expected votes, rounded down, plus one. With `two_node`, one vote is
 * enough. With `wait_for_all`, there is no quorum after a start until all members have been seen. Exactly half is enough with the
 * tie-breaker, unless the members that left could have quorum without it.
 */
export function countVotes(ballot: VoteInput): Count {
  const { present, deviceVotes, holdsDevice, options } = ballot;
  const votes = present + (holdsDevice ? deviceVotes : 0);
  const expected = ballot.memberVotes + deviceVotes;
  const needed = options.twoNode ? 1 : Math.floor(expected / 2) + 1;
  if (options.waitForAll && !ballot.seenAll) {
    const others = options.twoNode ? 'the other node' : 'all other nodes';
    return {
      quorate: false,
      votes,
      needed,
      why: `After startup, it waits until it has seen ${others} (wait_for_all).`,
    };
  }
  if (options.twoNode) {
    return { quorate: votes >= 1, votes, needed, why: 'One of two votes is sufficient (two_node).' };
  }
  const breaksTie = ballot.holdsTieBreaker && votes === Math.floor(expected / 2) && ballot.left < needed;
  const device = holdsDevice ? ', including the quorum device' : '';
  const why = breaksTie
    ? `${votes} of ${expected} votes, including the tiebreaker node (auto_tie_breaker).`
    : `${votes} of ${expected} votes${device}; ${needed} required.${votes < needed ? whyNotRescued(ballot) : ''}`;
  return { quorate: votes >= needed || breaksTie, votes, needed, why };
}

/** Why an option that exists to keep quorum does not keep it. */
function whyNotRescued({ memberVotes, present, holdsTieBreaker, options }: VoteInput): string {
  if (options.tieBreaker !== undefined && !holdsTieBreaker && 2 * present === memberVotes)
    return ' The tiebreaker node is not among them (auto_tie_breaker).';
  if (!options.lastManStanding) return '';
  return memberVotes === 2 && options.tieBreaker === undefined
    ? ' last_man_standing does not go from two nodes to one without auto_tie_breaker.'
    : ' last_man_standing lowers the expected votes only while the remaining nodes have quorum.';
}
