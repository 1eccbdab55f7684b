import { groupBy } from '#core/model/groupBy.ts';
import type { DrawnGroup } from '../model/diagram.ts';
import { measureText } from '#formats/measureText.ts';
import type { DotNames } from './dotNames.ts';
import type { PlannedEdge } from './dotPlan.ts';
import type { Line } from './outline.ts';
import { tie, type RankedNode, type RankedOutline } from './rankedOutline.ts';

export interface Hubs {
  /** The nodes of the outline, and those of the hubs. */
  readonly nodes: readonly RankedNode[];
  readonly edges: readonly PlannedEdge[];
  /** The twin in each frame that begins with a hub. */
  readonly twins: ReadonlyMap<string | undefined, RankedNode>;
  /** The lines whose ends a spacer keeps apart. */
  readonly spaced: ReadonlySet<Line>;
}

/** The width of a line's label in points, with room for a wider font than Times. */
export function labelWidth({ arrow }: Line): number {
  return 1.1 * measureText(arrow.label ?? '', 14);
}

/**
 * Keeps frames that are side by side in order. Graphviz has no attribute for that, and ignores an edge between frames within a rank. So
 * a **hub** above them has one port and one edge for each frame. Graphviz starts from the order of those edges, and keeps it,
 * because a crossing of two edges within a `group` counts a million times.
 *
 * The hub's edges have no weight, so that it makes way for lines. Its **twin** holds it in its rank instead. The twin is the last
 * node of the frame as the hub is the first, because Graphviz 2.43 starts from the last. A **spacer** between two frames makes
 * room for the label of a level line.
 */
export function planHubs(outline: RankedOutline, names: DotNames): Hubs {
  const { frames, lines, parts, pathOf, spanOf, rowsOf } = outline;
  const pairOf = (ids: readonly (string | undefined)[]): string =>
    ids
      .map((id) => id ?? '')
      .sort()
      .join('\n');
  const labeled = groupBy(
    lines.filter(({ isLevel, arrow }) => isLevel && arrow.label !== undefined),
    ({ paths }) => pairOf(paths.map((path) => path.at(-1))),
  );
  const spaced = new Set<Line>();
  const spacerBefore = ({ elementId, parentId }: DrawnGroup, left: DrawnGroup | undefined): RankedNode[] => {
    const between = labeled.get(pairOf([left?.elementId, elementId])) ?? [];
    const [rank] = spanOf(elementId);
    if (between.length === 0 || between.some(({ from }) => spanOf(from)[0] === rank)) return [];
    for (const line of between) spaced.add(line);
    const width = Math.max(...between.map(labelWidth)) / 72;
    const id = `${names.clusterOf(elementId)}~gap`;
    return [{ id, parentId, rank, before: elementId, attributes: [['width', width.toFixed(1)]] }];
  };

  const rows = groupBy(frames.values(), ({ elementId, parentId, shape }) =>
    [parentId ?? `${parts.find(elementId)} ${shape}`, spanOf(elementId)[0]].join('\n'),
  );
  const [hubs, others, edges] = [[] as RankedNode[], [] as RankedNode[], [] as PlannedEdge[]];
  const [tops, twins] = [new Map<string | undefined, RankedNode>(), new Map<string | undefined, RankedNode>()];
  const groups = new Map<string, string>();
  for (const row of [...rows.values()].sort(([a], [b]) => pathOf(b.elementId).length - pathOf(a.elementId).length)) {
    const [{ elementId: first, parentId }] = row;
    const [top] = spanOf(first);
    const isOnTop = parentId !== undefined && top === spanOf(parentId)[0];
    const targets = row.flatMap((frame, at) => {
      const [own = []] = rowsOf(frame.elementId);
      const target = tops.get(frame.elementId) ?? own[Math.floor((own.length - 1) / 2)] ?? [];
      return spacerBefore(frame, row[at - 1]).concat(target);
    });
    const [leftmost] = targets;
    if (leftmost && isOnTop) tops.set(parentId, leftmost);
    if (row.length === 1) continue;

    const [id, rank] = [`${names.clusterOf(first)}~order`, Math.min(...targets.map((target) => target.rank)) - 1];
    const label = targets.map((_, at) => `<p${at + 1}>`).join('|');
    const size = { fixedsize: 'true', width: String(targets.length / 20), height: '0.05' };
    const hub: RankedNode = { id, parentId, rank, attributes: Object.entries({ label, shape: 'record', ...size }) };
    const twin: RankedNode = { id: `${id}2`, parentId, rank, beside: id, attributes: [['shape', 'point']] };
    hubs.push(hub);
    others.push(...targets.filter(({ before }) => before !== undefined), twin);
    if (isOnTop) {
      tops.set(parentId, hub);
      twins.set(parentId, twin);
    }
    for (const node of [hub, ...targets]) groups.set(node.id, `rank${top}`);
    edges.push(
      ...targets.map((target, at) => tie(hub, target, ['tailport', `p${at + 1}`], ['weight', '0'])),
      ...targets.map((target) => tie(twin, target)),
    );
  }

  // A box that points into the first frame precedes the hub, so that its line starts out on that side.
  const firsts = new Set([...rows.values()].flatMap((row) => (row.length > 1 ? row[0].elementId : [])));
  const leading = new Set(lines.flatMap(({ from, paths: [, to] }) => (firsts.has(to.at(-1) ?? '') ? from : [])));
  const isLeading = ({ id, parentId }: RankedNode): boolean =>
    leading.has(id) && frames.get(parentId ?? '')?.shape === 'cluster';
  const nodes = [
    ...outline.nodes.filter(isLeading),
    ...hubs,
    ...outline.nodes.filter((node) => !isLeading(node)),
    ...others,
  ];
  const withGroup = (node: RankedNode): RankedNode => {
    const group = groups.get(node.id);
    return group === undefined ? node : { ...node, attributes: [...(node.attributes ?? []), ['group', group]] };
  };
  return { nodes: nodes.map(withGroup), edges, twins, spaced };
}
