/** Ranks under constraints that are added in order of importance. Each rank is the lowest number that meets them. */
export interface RankSolver {
  rankOf(id: string): number;
  /** Puts `lower` at least `distance` ranks after `upper`. False, and without effect, if that contradicts earlier constraints. */
  separate(upper: string, lower: string, distance: number): boolean;
  /** The same for an exact distance. */
  fix(upper: string, lower: string, distance: number): void;
  /** Moves `upper` as close to `lower` as the constraints allow, and keeps it there. */
  tighten(upper: string, lower: string): void;
}

export function createRankSolver(): RankSolver {
  const ranks = new Map<string, number>();
  const followers = new Map<string, Map<string, number>>();
  const rankOf = (id: string): number => ranks.get(id) ?? 0;
  const separate = (upper: string, lower: string, distance: number): boolean => {
    const moved = new Map<string, number>();
    const queue: (readonly [id: string, rank: number])[] = [[lower, rankOf(upper) + distance]];
    // The loop also visits the entries that it adds.
    for (const [id, rank] of queue) {
      if (rank <= (moved.get(id) ?? rankOf(id))) continue;
      if (id === upper) return false;
      moved.set(id, rank);
      for (const [next, least] of followers.get(id) ?? []) queue.push([next, rank + least]);
    }
    for (const [id, rank] of moved) ranks.set(id, rank);
    const own = followers.get(upper) ?? new Map<string, number>();
    followers.set(upper, own.set(lower, Math.max(distance, own.get(lower) ?? distance)));
    return true;
  };
  return {
    rankOf,
    separate,
    fix: (upper, lower, distance) => {
      if (separate(upper, lower, distance)) separate(lower, upper, -distance);
    },
    tighten: (upper, lower) => {
      let [least, most] = [1, rankOf(lower) - rankOf(upper)];
      if (most < least) return;
      separate(lower, upper, -most);
      while (least < most) {
        const middle = Math.floor((least + most) / 2);
        if (separate(lower, upper, -middle)) most = middle;
        else least = middle + 1;
      }
    },
  };
}
