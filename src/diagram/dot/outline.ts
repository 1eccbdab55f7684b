import { createDisjointSets, type DisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Diagram, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { diagramTree, enclosingEnd } from '../model/diagramTree.ts';
import { patchDiagram } from '../model/patchDiagram.ts';
import type { DotNames } from './dotNames.ts';

/** A node of the graph: a box, or an invisible node, whose id is its DOT name. */
export interface Leaf {
  readonly id: string;
  readonly parentId: string | undefined;
  readonly box?: DrawnBox;
  /** Graphviz cannot end an edge at a frame from the inside, so such an edge ends at this node. */
  readonly isBorder?: boolean;
}

/** An arrow with the leaves or frames at which it visibly ends. */
export interface Line {
  readonly arrow: DrawnArrow;
  readonly from: string;
  readonly to: string;
  /** For each end, itself and the frames that surround only that end, innermost first. */
  readonly paths: readonly [from: readonly string[], to: readonly string[]];
  /** It joins the disks of two replication partners, which are drawn side by side. */
  readonly isLevel: boolean;
}

/** A diagram as Graphviz needs it: only nodes have ranks and edges, so every frame holds a node. */
export interface Outline {
  /** In drawing order. */
  readonly leaves: readonly Leaf[];
  readonly frames: ReadonlyMap<string, DrawnGroup>;
  readonly lines: readonly Line[];
  /** The outermost frames and leaves that lines connect. */
  readonly parts: DisjointSets;
  /** A leaf or frame and the frames around it, innermost first. */
  pathOf(id: string): readonly string[];
  /** The leaves in a frame at any depth, or the leaf itself. */
  leavesOf(id: string): readonly Leaf[];
  /** The outermost server, array or filer around a leaf or frame. */
  machineOf(id: string): string | undefined;
}

const MACHINES: ReadonlySet<string | undefined> = new Set(['server', 'array', 'filer']);

export function outlineOf(diagram: Diagram, names: DotNames): Outline {
  const tree = diagramTree(patchDiagram(diagram, { boxes: withServicesInside(diagram) }));
  const bordered = new Set(diagram.arrows.flatMap((arrow) => enclosingEnd(arrow, tree) ?? []));
  const borderOf = (id: string): string => `${names.clusterOf(id)}~border`;
  const frames = new Map<string, DrawnGroup>();
  const visit = (parentId: string | undefined): Leaf[] => {
    const inner = tree.groupsIn(parentId).flatMap((group) => {
      frames.set(group.elementId, group);
      return visit(group.elementId);
    });
    const own = [...tree.boxesIn(parentId).map((box): Leaf => ({ id: box.elementId, parentId, box })), ...inner];
    if (parentId === undefined) return own;
    if (own.length === 0) own.push({ id: names.clusterOf(parentId), parentId });
    return bordered.has(parentId) ? [...own, { id: borderOf(parentId), parentId, isBorder: true }] : own;
  };
  const leaves = visit(undefined);
  const parents = new Map(leaves.map(({ id, parentId }) => [id, parentId]));
  const pathOf = (id: string): string[] => {
    const parentId = parents.get(id);
    return parentId === undefined ? tree.pathOf(id) : [id, ...tree.pathOf(parentId)];
  };
  const under = groupBy(
    leaves.flatMap((leaf) => pathOf(leaf.id).map((id) => ({ id, leaf }))),
    ({ id }) => id,
  );
  const leavesOf = (id: string): Leaf[] => (under.get(id) ?? []).map(({ leaf }) => leaf);
  const machineOf = (id: string): string | undefined =>
    pathOf(id).findLast((one) => MACHINES.has(frames.get(one)?.shape));
  const sets = createDisjointSets();
  for (const { from, to, sideBySide } of diagram.arrows) if (sideBySide === true) sets.join(from, to);
  // A client in the pool uses the whole volume too, so its line can end at the brick on its own server.
  const targetOf = ({ from, to, toBorderOf }: DrawnArrow): string => {
    if (toBorderOf === undefined || !pathOf(from).includes(toBorderOf)) return toBorderOf ?? to;
    return leavesOf(machineOf(from) ?? from).find(({ id }) => sets.find(id) === sets.find(to))?.id ?? to;
  };
  const lines = diagram.arrows.map((arrow): Line => {
    const enclosing = enclosingEnd(arrow, tree);
    const endAt = (id: string): string => (id === enclosing ? borderOf(id) : id);
    const [from, to] = [endAt(arrow.from), endAt(targetOf(arrow))];
    const own = (id: string, other: string): string[] => pathOf(id).filter((one) => !pathOf(other).includes(one));
    const isLevel =
      arrow.meaning === 'replication' && !frames.has(from) && !frames.has(to) && machineOf(from) !== machineOf(to);
    return { arrow, from, to, paths: [own(from, to), own(to, from)], isLevel };
  });
  const parts = createDisjointSets();
  for (const { from, to } of lines) parts.join(pathOf(from).at(-1) ?? from, pathOf(to).at(-1) ?? to);
  return { leaves, frames, lines, parts, pathOf, machineOf, leavesOf };
}

/** Moves a service into the cluster of its virtual IP address. Outside, the lines to it and from it would leave that frame and return. */
function withServicesInside({ boxes, arrows }: Diagram): DrawnBox[] {
  const homes = new Map(
    boxes.flatMap(({ elementId, shape, parentId }) => (shape === 'address' ? [[elementId, parentId]] : [])),
  );
  const incoming = groupBy(
    arrows.filter(({ from }) => homes.has(from)),
    ({ to }) => to,
  );
  return boxes.map((box) => {
    const parentId = box.parentId ?? homes.get(incoming.get(box.elementId)?.[0].from ?? '');
    return box.shape === 'service' && parentId !== undefined ? { ...box, parentId } : box;
  });
}
