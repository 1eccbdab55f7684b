import { createDisjointSets } from '#core/model/disjointSets.ts';
import { gridOfRows } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { LayoutNode, NodeFrame } from '../layout/layout.ts';
import type { Diagram, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import type { DiagramTree } from '../model/diagramTree.ts';

/** A box or frame directly inside a server. */
interface Item {
  readonly id: string;
  readonly serverId: string;
  /** Items with the same value are in one stack: a disk with what uses it. */
  readonly stack: string;
  /** The number of rows above the bottom of its stack. */
  readonly depth: number;
}

const [TOP, REST] = [' top', ' rest'];
const MOST_IN_A_ROW = 3;
/** Graphviz's distances within a rank, and between ranks. */
const GAP = { tight: 18, wide: 36, arrows: 26 };

/**
 * Arranges the inside of each server in the docs style: the OS disk on top, each other disk below what uses it, and mounts of remote storage last.
 * Spacers keep the rows of replication partners level.
 */
export function arrangeServers(
  diagram: Diagram,
  tree: DiagramTree,
): { readonly contents: ReadonlyMap<string, NodeFrame['content']>; readonly spacers: readonly LayoutNode[] } {
  const { groups, arrows, stacks, direction } = diagram;
  const parts = new Map<string, DrawnBox | DrawnGroup>(
    groups
      .filter(({ shape }) => shape === 'server')
      .flatMap(({ elementId }) => [...tree.boxesIn(elementId), ...tree.groupsIn(elementId)])
      .map((part) => [part.elementId, part]),
  );
  const partAt = (id: string): DrawnBox | DrawnGroup | undefined =>
    tree
      .pathOf(id)
      .map((one) => parts.get(one))
      .find(Boolean);
  const { join, find } = createDisjointSets();
  const [uses, replicated] = [new Map<string, string>(), new Set<string>()];
  for (const arrow of arrows) {
    const [from, to] = [partAt(arrow.from), partAt(arrow.to)];
    if (!from || !to || from === to) continue;
    const isAbove = arrow.meaning === 'dependency' || (arrow.meaning === 'use' && !uses.has(from.elementId));
    if (isAbove && from.parentId === to.parentId) uses.set(from.elementId, to.elementId);
    if (arrow.meaning !== 'replication') continue;
    join(from.elementId, to.elementId);
    join(from.parentId ?? '', to.parentId ?? '');
    replicated.add(from.elementId).add(to.elementId);
  }
  const [used, lower] = [new Set(uses.values()), new Set(stacks.map(({ elementIds }) => elementIds[1]))];
  const items = [...parts.values()].map(({ elementId: id, parentId: serverId = '' }): Item => {
    const chain = new Set([id]);
    // The loop also visits the ids that it adds.
    for (const one of chain) chain.add(uses.get(one) ?? one);
    const [base = id, depth] = [[...chain].at(-1), chain.size - 1];
    const shape = parts.get(base)?.shape;
    if (shape !== 'disk') return { id, serverId, stack: REST, depth: shape === 'mount' ? depth : depth + 1 };
    const isOnTop = !replicated.has(base) && !used.has(base) && !lower.has(base);
    const number = tree.boxesIn(serverId).findIndex(({ elementId }) => elementId === base);
    return { id, serverId, stack: isOnTop ? TOP : replicated.has(base) ? find(base) : ` ${number}`, depth };
  });

  const starts = new Set(
    arrows.flatMap(({ meaning, from }) => (meaning === 'use' || meaning === 'dependency' ? [from] : [])),
  );
  const [contents, spacers] = [new Map<string, NodeFrame['content']>(), [] as LayoutNode[]];
  for (const own of groupBy(items, ({ serverId }) => find(serverId)).values()) {
    const rows = rowsOf(own, direction, ({ id }) => parts.get(id)?.shape, starts).map((row) =>
      groupBy(row, ({ serverId }) => serverId),
    );
    const gap = own.some(({ depth }) => depth > 0) ? GAP.arrows : direction === 'TB' ? GAP.wide : GAP.tight;
    for (const parentId of new Set(own.map(({ serverId }) => serverId))) {
      const lines = rows.flatMap((row) => {
        const models = [...row.values()].map(inLines).reduce((a, b) => (b.length > a.length ? b : a));
        const present = inLines(row.get(parentId) ?? []);
        return models.map(([copyOf = ''], at) => {
          const id = `${copyOf}~${parentId}`;
          if (!present[at]) spacers.push({ id, parentId, copyOf, width: 0, height: 0 });
          return present[at] ?? [id];
        });
      });
      contents.set(parentId, { grid: gridOfRows(lines), gap });
    }
  }
  return { contents, spacers };
}

function rowsOf(
  items: readonly Item[],
  direction: Diagram['direction'],
  shapeOf: (item: Item) => string | undefined,
  starts: ReadonlySet<string>,
): Item[][] {
  const placeOf = (stack: string): number => (stack === TOP ? 0 : stack === REST ? 2 : 1);
  const stacks = [...groupBy(items, ({ stack }) => stack)];
  // From left to right, the first disk is the lowest, as in the Kolab documentation.
  const rows = (direction === 'LR' ? stacks.toReversed() : stacks)
    .sort(([a], [b]) => placeOf(a) - placeOf(b))
    .flatMap(([, own]) =>
      [...groupBy(own, ({ depth }) => depth)].sort(([a], [b]) => b - a).map(([, row]): Item[] => [...row]),
    );
  const [first = [], second = [], ...rest] = rows;
  if (first[0]?.stack !== TOP || !second.some((item) => shapeOf(item) === 'service')) return rows;
  // Lines reach services from above and leave the last row downward, so the OS disk makes way.
  return rows.at(-1)?.some(({ id }) => starts.has(id)) ? [[...first, ...second], ...rest] : [second, ...rest, first];
}

function inLines(items: readonly Item[]): string[][] {
  const lines = groupBy(items.entries(), ([at]) => Math.floor(at / MOST_IN_A_ROW));
  return [...lines.values()].map((line) => line.map(([, { id }]) => id));
}
