import { groupBy } from '#core/model/groupBy.ts';
import type { DotNames } from './dotNames.ts';
import { tie, type Outline, type PlannedEdge, type PlannedNode } from './outline.ts';

export interface Hubs {
  readonly nodes: readonly PlannedNode[];
  readonly edges: readonly PlannedEdge[];
  /** The `group` of a hub, of the hubs below it, and of their targets. */
  groupOf(node: PlannedNode): string | undefined;
  /** The highest hub or target in each frame that holds frames. */
  readonly tops: ReadonlyMap<string | undefined, PlannedNode>;
}

/** A `group` also multiplies the weight of an edge, so the others get this one. */
const GROUP_WEIGHT = ['weight', '100'] as const;

/**
 * Keeps frames that are side by side in order. Graphviz has no attribute for that, and ignores an edge between frames within a rank. So
 * a **hub** above them has one port and one edge for each frame. Graphviz starts from the order of those edges, and keeps it,
 * because a crossing counts a thousand times for each of its edges that is within a `group`. Servers have all their edges in it. Other frames have every
 * second one, or Graphviz would rather let them overlap than swap.
 * Outermost frames that only level lines join keep their order by themselves.
 */
export function planHubs(outline: Outline, names: DotNames, isWrapped: boolean): Hubs {
  const { lines, parts, peers, pathOf, spanOf, rowsOf, machineOf } = outline;
  const partOf = (id: string): string => parts.find(pathOf(id).at(-1) ?? id);
  const beside = outline.nodes.filter(({ box }) => box?.beside);
  const tangled = new Set([
    ...lines.flatMap(({ from, to, isLevel }) => (isLevel || machineOf(from) === machineOf(to) ? [] : partOf(from))),
    ...beside.map(({ id }) => partOf(id)),
  ]);
  const sides = groupBy(
    beside,
    ({ id, box }) => `${partOf(id)} ${box?.beside?.side} ${pathOf(box?.beside?.serverId ?? id).at(-1)}`,
  );
  const siblings = groupBy(outline.groups, ({ elementId, parentId }) => parentId ?? `~${partOf(elementId)}`);
  const rows = [...siblings.values()].flatMap((own) => {
    const found: (readonly [string, ...string[]])[] = [];
    // Peers stay next to each other.
    for (const { elementId } of [...groupBy(own, (one) => peers.get(one.elementId) ?? one).values()].flat()) {
      const [top, bottom] = spanOf(elementId);
      const at = found.findIndex(([first]) => spanOf(first)[0] <= bottom && top <= spanOf(first)[1]);
      found[at < 0 ? found.length : at] = found[at] ? [...found[at], elementId] : [elementId];
    }
    return found;
  });

  const [nodes, edges, grouped] = [[] as PlannedNode[], [] as PlannedEdge[], [] as PlannedEdge[]];
  const tops = new Map<string | undefined, PlannedNode>();
  for (const row of rows.sort(([a], [b]) => pathOf(b).length - pathOf(a).length)) {
    const [first] = row;
    const [, parentId] = pathOf(first);
    const targets = row.flatMap((id) => {
      const [own = []] = rowsOf(id);
      const [left = [], right = []] = ['left', 'right'].map((side) => sides.get(`${partOf(id)} ${side} ${id}`));
      const inner = tops.get(id);
      return [
        ...left,
        inner && inner.rank <= spanOf(id)[0] ? inner : (own[Math.floor((own.length - 1) / 2)] ?? []),
        ...right,
      ].flat();
    });
    const rank = Math.min(...targets.map((target) => target.rank)) - 1;
    if (targets.length < 2 || (parentId === undefined && !isWrapped && !tangled.has(partOf(first)))) {
      if (targets[0] && !tops.has(parentId)) tops.set(parentId, targets[0]);
      continue;
    }
    const label = targets.map((_, at) => `<p${at + 1}>`).join('|');
    const attributes = { label, shape: 'record' };
    const hub: PlannedNode = { id: `${names.clusterOf(first)}~order`, parentId, rank, attributes };
    nodes.push(hub);
    if (rank < (tops.get(parentId)?.rank ?? Infinity)) tops.set(parentId, hub);
    const units = new Set(targets.map(({ id, parentId: home = id }) => peers.get(home) ?? id));
    const areServers = units.size === 1 || row.every((id) => peers.has(id));
    for (const [at, target] of targets.entries()) {
      const isGrouped = areServers || at % 2 === 0;
      const edge = tie(hub, target, ['tailport', `p${at + 1}`], ...(isGrouped ? [] : [GROUP_WEIGHT]));
      edges.push(edge);
      if (isGrouped) grouped.push(edge);
    }
    // This centers a volume above its servers.
    const volumes = outline.boxesIn(parentId).filter(({ shape }) => shape === 'volume');
    edges.push(
      ...volumes.flatMap(({ elementId }) =>
        rowsOf(elementId)
          .flat()
          .map((node) => tie(node, hub, ['weight', '10'])),
      ),
    );
  }
  const groups = new Map<PlannedNode, string>();
  for (const { tail, head } of grouped.toReversed()) {
    const group = groups.get(tail) ?? `row${groups.size}`;
    groups.set(tail, group).set(head, group);
  }
  return { nodes, edges, tops, groupOf: (node) => groups.get(node) };
}
