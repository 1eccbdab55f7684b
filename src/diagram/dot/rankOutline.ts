import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Diagram, DrawnArrow } from '../model/diagram.ts';
import type { Line, Outline } from './outline.ts';
import { createRankSolver, type RankSolver } from './rankSolver.ts';

/** The first and the last rank of a leaf or frame. */
export type Span = readonly [top: number, bottom: number];

interface Ranker extends RankSolver {
  readonly outline: Outline;
  /** The solver's ids for the first and the last rank of a leaf or frame. */
  top(id: string): string;
  bottom(id: string): string;
}

const LONGEST_GAP = 7;
const PEER_FRAMES: ReadonlySet<string | undefined> = new Set(['cluster', 'pool', 'tier']);

/**
 * Ranks all leaves. Graphviz ranks nodes, not frames, so it would put a server beside the one that depends on it, and a DRBD secondary
 * below its primary. Here, peers are level, and an arrow leads from one whole frame to the next where that is possible.
 */
export function rankOutline(outline: Outline, diagram: Pick<Diagram, 'stacks' | 'direction'>): (id: string) => Span {
  const { leaves, frames, lines, machineOf, leavesOf } = outline;
  const top = (id: string): string => (frames.has(id) ? `${id}~top` : id);
  const bottom = (id: string): string => (frames.has(id) ? `${id}~bottom` : id);
  const siblings = groupBy(frames.values(), ({ parentId }) => parentId);
  // A frame that holds several frames keeps a rank above them for the hub that orders them.
  const hubbed = new Set([...siblings].flatMap(([parentId, { length }]) => (length > 1 ? [parentId] : [])));
  const ranker: Ranker = { ...createRankSolver(), outline, top, bottom };
  const { separate, fix, tighten, rankOf } = ranker;
  const align = (one: string, other: string): void => [top, bottom].forEach((end) => fix(end(one), end(other), 0));
  for (const id of [...frames.keys(), ...leaves.map((leaf) => leaf.id)]) {
    const [, parentId] = outline.pathOf(id);
    if (parentId === undefined) continue;
    separate(top(parentId), top(id), frames.has(id) && hubbed.has(parentId) ? 1 : 0);
    separate(bottom(id), bottom(parentId), 0);
  }

  const partners = createDisjointSets();
  const unitOf = (id: string): string => partners.find(machineOf(id) ?? id);
  for (const { from, to } of lines.filter(({ isLevel }) => isLevel)) {
    fix(from, to, 0);
    align(machineOf(from) ?? from, machineOf(to) ?? to);
    partners.join(unitOf(from), unitOf(to));
  }
  const ranked = lines.filter(({ isLevel, from, to }) => !isLevel && from !== to);
  const isInner = ({ from, to }: Line): boolean => unitOf(from) === unitOf(to);
  const [inner, outer] = [ranked.filter(isInner), ranked.filter((line) => !isInner(line))];
  followLines(inner, ranker);
  stackMachines({ inner, outer }, unitOf, diagram, ranker);
  for (const { from, to } of inner) tighten(from, to);
  // From here on, a machine moves as a whole.
  for (const { id } of leaves) {
    const first = top(machineOf(id) ?? id);
    fix(first, id, rankOf(id) - rankOf(first));
  }

  followLines(outer, ranker);
  for (const [parentId, [first, ...others]] of siblings) {
    if (!PEER_FRAMES.has(frames.get(parentId ?? '')?.shape)) continue;
    for (const { elementId } of others) align(first.elementId, elementId);
  }
  for (const { from, to } of outer) tighten(leavesOf(from).at(-1)?.id ?? from, leavesOf(to)[0]?.id ?? to);

  const spans = new Map<string, Span>();
  for (const { id } of leaves) {
    const unit = machineOf(id) ?? id;
    const path = outline.pathOf(id);
    for (const [at, one] of path.entries()) {
      const source = at < path.indexOf(unit) ? id : unit;
      const [first, last] = spans.get(one) ?? [Infinity, -Infinity];
      spans.set(one, [Math.min(first, rankOf(top(source))), Math.max(last, rankOf(bottom(source)))]);
    }
  }
  return (id) => spans.get(id) ?? [0, 0];
}

/** Puts the start of each line before its end, then their machines, then the outermost frames that allow it. A line that closes a cycle runs backward. */
function followLines(lines: readonly Line[], { outline, separate, top, bottom }: Ranker): void {
  const { frames, machineOf } = outline;
  const fan = lines.filter(({ arrow }) => arrow.meaning === 'path' && arrow.label !== undefined).length;
  const gapFor = ({ label, meaning }: DrawnArrow, upper: string, lower: string): number => {
    // The lines from networks to their addresses fan out, which takes more room the more there are.
    if (meaning === 'path' && label !== undefined) return Math.min(LONGEST_GAP, 2 + Math.floor(fan / 4));
    // Graphviz leaves hardly any room for a line between two frames.
    return frames.has(lower) && (frames.has(upper) || label !== undefined) ? 2 : 1;
  };
  const stack = (arrow: DrawnArrow, upper = '', lower = ''): boolean =>
    separate(bottom(upper), top(lower), gapFor(arrow, upper, lower));
  const priorityOf = ({ arrow }: Line): number => (arrow.meaning === 'use' ? 0 : arrow.isSplitMember === true ? 2 : 1);
  const ordered = lines
    .toSorted((a, b) => priorityOf(a) - priorityOf(b))
    .map(({ arrow, paths: [from, to] }) => {
      // The frame that stands for a split cluster goes below its members, where the clients are not in the way.
      const [first, second] = arrow.isSplitMember === true ? [to, from] : [from, to];
      const isKept = stack(arrow, first[0], second[0]) || !stack(arrow, second[0], first[0]);
      return isKept ? { arrow, uppers: first, lowers: second } : { arrow, uppers: second, lowers: first };
    });
  for (const { arrow, uppers, lowers } of ordered) {
    stack(arrow, uppers.findLast(machineOf) ?? uppers[0], lowers.findLast(machineOf) ?? lowers[0]);
  }
  for (const { arrow, uppers, lowers } of ordered) {
    for (let depth = 1; depth < Math.max(uppers.length, lowers.length); depth += 1) {
      if (stack(arrow, uppers.at(-depth) ?? uppers[0], lowers.at(-depth) ?? lowers[0])) break;
    }
  }
}

/**
 * Gives each replicated disk a rank of its own below its users, so that its line to the partner is straight. Boxes without lines,
 * such as the OS disk, go where no line enters or leaves.
 */
function stackMachines(
  { inner, outer }: Readonly<Record<'inner' | 'outer', readonly Line[]>>,
  unitOf: (id: string) => string,
  { stacks, direction }: Pick<Diagram, 'stacks' | 'direction'>,
  { outline, separate }: Ranker,
): void {
  const { leaves, frames, lines, machineOf } = outline;
  const endsOf = (some: readonly Line[]): Set<string> => new Set(some.flatMap(({ from, to }) => [from, to]));
  const [linked, replicated] = [endsOf(lines), endsOf(lines.filter(({ isLevel }) => isLevel))];
  const boxesAt = (end: 'from' | 'to'): string[] => outer.map((line) => line[end]).filter((id) => !frames.has(id));
  const entries = new Set(boxesAt('to'));
  const [entered, left] = [new Set(boxesAt('to').map(unitOf)), new Set(boxesAt('from').map(unitOf))];
  const users = groupBy(inner, ({ to }) => to);
  const stackOn = (disk: string): Set<string> => {
    const stack = new Set([disk]);
    // The loop also visits the ids that it adds.
    for (const id of stack) for (const { from } of users.get(id) ?? []) stack.add(from);
    return stack;
  };
  const stack = (uppers: readonly string[], lowers: readonly string[]): void => {
    for (const upper of uppers) for (const lower of lowers) separate(upper, lower, 1);
  };
  for (const [machine, own] of groupBy(leaves, ({ id }) => machineOf(id))) {
    if (machine === undefined) continue;
    const ids = own.map(({ id }) => id);
    const [used, lone] = [ids.filter((id) => linked.has(id)), ids.filter((id) => !linked.has(id))];
    const disks = used.filter((id) => replicated.has(id));
    for (const [at, disk] of disks.entries()) {
      stack(disks.slice(0, at), [...stackOn(disk)]);
      stack([disk], disks.slice(0, at));
    }
    const others = used.filter((id) => !replicated.has(id));
    stack(
      others.filter((id) => entries.has(id) && !disks.some((disk) => stackOn(disk).has(id))),
      disks,
    );
    stack(disks, others);
    if (direction === 'LR' && disks.length === 0) continue;
    if (!entered.has(unitOf(machine))) stack(lone, used);
    else if (!left.has(unitOf(machine))) stack(used, lone);
    else stack(lone, disks);
  }
  for (const {
    elementIds: [upper, lower],
  } of direction === 'TB' ? stacks : [])
    if (!linked.has(lower)) separate(upper, lower, 1);
}
