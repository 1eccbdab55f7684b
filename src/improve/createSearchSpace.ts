import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { once } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { Goal } from '#core/model/goal.ts';
import { printDesign } from '#core/model/printDesign.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { distanceFromGoal, findShortfalls } from '#core/resilience/shortfalls.ts';
import type { SearchSpace } from '#core/resilience/smallestSet.ts';
import type { Remedy } from '#kinds/contract/remedy.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { FIX_PREFIX, fixesAsRemedies, remediesOf } from './remediesOf.ts';

/** The design that results from applying a set of remedies. */
export interface Variant {
  readonly design: Design;
  /** The last remedy, and the variant that it was applied to. */
  readonly step?: { readonly label: string; readonly before: Variant };
  report(): ResilienceReport;
}

interface Node extends Variant {
  remedies(): readonly Remedy[];
  bound(): number;
  /** Whether the variant does no harm, and can be saved and opened again. */
  isAllowed(): boolean;
}

export interface DesignSpace extends SearchSpace {
  /** The design with this set of remedies applied. Undefined if one of them is no longer available after the others are applied. */
  variantOf(set: readonly string[]): Variant | undefined;
}

/** The search for a smaller set stops after about this many simulated failures. Unlike a time limit, a count gives the same result everywhere. */
export const MAX_WORK = 25_000;
/** Building and assessing a variant costs about as much as simulating each of its failures this many times. */
const WORK_PER_COMPONENT = 4;

/** The variants of `start` that remedies and fixes produce. `start` has no stored goal. `onWork` receives the progress, from 0 toward 1. */
export function createSearchSpace(start: Design, goal: Goal, onWork?: (done: number) => void): DesignSpace {
  let work = 0;
  const analyze = (design: Design, order: 1 | 2): ResilienceReport => {
    const report = analyzeResilience(engine.simulate(design), order);
    const count = report.components.length;
    work += count * (order === 1 ? WORK_PER_COMPONENT : count);
    onWork?.(1 - Math.exp((-2 * work) / MAX_WORK));
    return report;
  };
  const distanceIn = (report: ResilienceReport): number => distanceFromGoal(findShortfalls(goal, report));
  const createNode = (design: Design, step?: Variant['step']): Node => ({
    design,
    ...(step && { step }),
    report: once(() => analyze(design, 2)),
    isAllowed: once(() => engine.load(printDesign(design)).ok && engine.harmOf(start, design).length === 0),
    remedies: once(() => remediesOf(design)),
    bound: once(() => distanceIn(analyze(design, 1))),
  });
  const root = createNode(start);
  const fixIds = fixesAsRemedies(start).map(({ id }) => id);
  const nodes = new Map<string, Node | undefined>([['', root]]);
  const nodeAt = (path: readonly string[]): Node | undefined => {
    const key = path.join('\n');
    if (nodes.has(key)) return nodes.get(key);
    const [before, id = ''] = [nodeAt(path.slice(0, -1)), path.at(-1)];
    const offered = before && (id.startsWith(FIX_PREFIX) ? fixesAsRemedies(before.design) : before.remedies());
    const remedy = offered?.find((one) => one.id === id);
    const node =
      before &&
      remedy &&
      createNode(remedy.edit(before.design, sequentialIds(before.design.elements)), { label: remedy.label, before });
    nodes.set(key, node);
    return node;
  };
  // The remedies of a set are applied in a fixed order: those that add servers first, then by how much each helps on its own.
  const addsServer = new Set(root.remedies().flatMap((one) => (one.addsServer ? one.id : [])));
  const alone = (id: string): number => nodeAt([id])?.bound() ?? Number.MAX_VALUE;
  const nodeOf = (set: readonly string[]): Node | undefined =>
    nodeAt(
      set.toSorted(
        (a, b) => Number(addsServer.has(b)) - Number(addsServer.has(a)) || alone(a) - alone(b) || (a < b ? -1 : 1),
      ),
    );
  const isAllowed = (set: readonly string[]): boolean => nodeOf(set)?.isAllowed() === true;
  return {
    variantOf: nodeOf,
    isAllowed,
    // Fixes come first, so that a setting is preferred to hardware with the same gain.
    additionsTo: (set) => {
      const node = nodeOf(set);
      return node
        ? [...new Set([...fixIds, ...node.remedies().map(({ id }) => id)])].filter((id) => !set.includes(id))
        : [];
    },
    bound: (set) => nodeOf(set)?.bound() ?? Infinity,
    distance: (set) => {
      const node = nodeOf(set);
      if (!node || !isAllowed(set)) return Infinity;
      // Only the downtime depends on combinations of failures.
      return goal.maxDowntimeMinutes === undefined ? node.bound() : distanceIn(node.report());
    },
    isExhausted: () => work > MAX_WORK,
  };
}
