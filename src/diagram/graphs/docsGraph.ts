import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MOST_SEPARATE_EDGES } from '../cards/arrangement.ts';
import { PAGE, type LayoutEdge, type LayoutGraph, type LayoutNode } from '../layout/layout.ts';
import type { Diagram, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { diagramTree, type DiagramTree } from '../model/diagramTree.ts';
import { titleOf } from '../model/titleOf.ts';
import { typesetDocsBox } from '../typeset/typesetDocsBox.ts';
import { ellipseAround, typesetDocsText } from '../typeset/typesetDocsText.ts';
import { arrangeServers } from './arrangeServers.ts';

/** Graphviz's margin inside a frame. */
const PADDING = 8;
const MACHINES: ReadonlySet<string> = new Set(['server', 'array', 'filer']);

/** The graph of a connected component in the docs style. */
export function docsGraph(diagram: Diagram, stackedIds: ReadonlySet<string>): Pick<LayoutGraph, 'nodes' | 'edges'> {
  const { groups, boxes, arrows } = diagram;
  const tree = diagramTree(diagram);
  const peers = findPeers(diagram, tree);
  const { contents, spacers } = arrangeServers(diagram, tree);
  const common = ({
    elementId: id,
    parentId = PAGE,
    position,
  }: DrawnGroup | DrawnBox): Omit<LayoutNode, 'width' | 'height'> => ({
    id,
    parentId,
    peers: peers.get(id),
    isStacked: stackedIds.has(id),
    keepsOrder: position !== undefined,
  });
  const isTitleCentered = hasCenteredTitles(diagram);
  const frames = groups.map((group): LayoutNode => {
    const { width, height } = typesetDocsText(titleOf(group, diagram));
    const isMachine = MACHINES.has(group.shape);
    const padding = paddingOf(group);
    return {
      ...common(group),
      width: Math.max(110, width + 2 * padding),
      height: 0,
      like: isMachine ? group.shape : 'frame',
      ...(group.shape !== 'frame' && { keepsOrder: true }),
      frame: {
        padding,
        top: height + 2 * PADDING,
        title: { width, height: Math.max(0, height - 2) },
        isTitleCentered,
        role: isMachine ? 'machine' : undefined,
        content: contents.get(group.elementId),
      },
    };
  });
  const leaves = boxes.map((box): LayoutNode => {
    if (box.shape !== 'box') return { ...common(box), ...ellipseAround(typesetDocsText(box.label)), isRound: true };
    const { width, height } = typesetDocsBox(box);
    return { ...common(box), width, height, like: 'box' };
  });
  return {
    nodes: [...frames, ...leaves, ...spacers],
    edges: arrows.map((arrow) => toEdge(arrow, tree, arrows.length > MOST_SEPARATE_EDGES)),
  };
}

export function paddingOf({ shape }: DrawnGroup): number {
  return MACHINES.has(shape) ? PADDING : PADDING + 2;
}

/** Titles are centered, as Graphviz draws them, unless arrows come down into frames. Then they make way to the left. */
export function hasCenteredTitles({ direction, groups, boxes, arrows }: Diagram): boolean {
  const parents = new Map([...groups, ...boxes].map(({ elementId, parentId }) => [elementId, parentId]));
  const enters = ({ from, to, toBorderOf = to, meaning }: DrawnArrow): boolean =>
    meaning !== 'replication' && ![undefined, parents.get(from)].includes(parents.get(toBorderOf));
  return direction === 'LR' || !arrows.some(enters);
}

function toEdge(arrow: DrawnArrow, tree: DiagramTree, isDense: boolean): LayoutEdge {
  const { id, from, to, toBorderOf, label = '', meaning, turned, heads, line = 'solid', tint, isCut } = arrow;
  const target = toBorderOf === undefined || tree.pathOf(from).includes(toBorderOf) ? to : toBorderOf;
  const merges = (isDense || meaning === 'use') && heads === 'forward' && line === 'solid' && label === '' && !isCut;
  const { width, height } = typesetDocsText(label);
  return {
    id,
    ends: [from, target],
    bundle: merges ? [target, meaning, tint].join() : undefined,
    label: height === 0 ? undefined : { width, height },
    labelAt: arrow.labelAt,
    isReversed: turned === true,
    isReplication: meaning === 'replication',
  };
}

/** Names the peers of each server that has any: the members of its cluster, pool or tier, and its replication partners. */
function findPeers({ groups, boxes, arrows }: Diagram, tree: DiagramTree): ReadonlyMap<string, string> {
  const shapes = new Map(groups.map(({ elementId, shape }) => [elementId, shape]));
  const around = (id: string, ...wanted: readonly (string | undefined)[]): string =>
    tree.pathOf(id).find((one) => wanted.includes(shapes.get(one))) ?? id;
  const { join, find } = createDisjointSets();
  const ids = [...groups, ...boxes].flatMap(({ elementId, shape }) =>
    shape === 'server' || shape === 'box' ? [elementId] : [],
  );
  for (const id of ids) join(around(id, 'cluster', 'pool', 'tier'), id);
  for (const { meaning, from, to } of arrows)
    if (meaning === 'replication') join(around(from, 'server'), around(to, 'server'));
  return new Map(
    [...groupBy(ids, find).values()].flatMap((own) => (own.length > 1 ? own.map((id) => [id, own[0]] as const) : [])),
  );
}
