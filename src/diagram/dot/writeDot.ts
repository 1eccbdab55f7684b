import type { ElementId } from '#core/model/element.ts';
import type { DotAst, DotAttributes, DotEdgeStatement, DotStatement } from '#formats/dot/dotAst.ts';
import type { Diagram, DrawnArrow, DrawnGroup } from '../model/diagram.ts';
import { diagramTree, enclosingEnd, type DiagramTree } from '../model/diagramTree.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { readableNames, type DotNames } from './dotNames.ts';
import type { DotStyle } from './dotStyle.ts';
import { planFlow, type Flow, type RankedPair } from './planFlow.ts';
import { writeColumns, writeFiller } from './writeColumns.ts';

/** The values of Graphviz's `splines` attribute. `ortho` is not used, because it misplaces labels. */
export const SPLINES = { curved: undefined, straight: 'line', angular: 'polyline' } as const;

/** Converts a diagram to DOT. */
export function writeDot(diagram: Diagram, pen: DotStyle): DotAst {
  const names = readableNames(diagram);
  const tree = diagramTree(diagram);
  const bordered = new Set(diagram.arrows.flatMap((arrow) => enclosingEnd(arrow, tree) ?? []));
  const flowOf = findFlows(diagram, tree);
  const writer: Writer = { diagram, pen, names, tree, bordered, flowOf };
  const edges = [...writeColumns(diagram, names), ...diagram.arrows.map((arrow) => writeArrow(arrow, writer))];
  const isCompound = diagram.arrows.some(
    ({ from, to, toBorderOf }) => toBorderOf !== undefined || tree.isGroup(from) || tree.isGroup(to),
  );
  const splines = SPLINES[diagram.lines ?? 'curved'];
  return {
    name: diagram.name,
    statements: [
      ...(isCompound ? [assignment('compound', 'true')] : []),
      assignment('rankdir', diagram.direction),
      ...(splines === undefined ? [] : [assignment('splines', splines)]),
      ...writeInside(undefined, writer),
      ...edges,
    ],
  };
}

interface Writer {
  readonly diagram: Diagram;
  readonly pen: DotStyle;
  readonly names: DotNames;
  readonly tree: DiagramTree;
  /** The groups that have an arrow to themselves or to their own content. */
  readonly bordered: ReadonlySet<ElementId>;
  flowOf(arrow: DrawnArrow): Flow | undefined;
}

/** The room inside a frame for an arrow that starts or ends at its border, in points. */
const BORDER_ROOM = '26';

/** In an overview, the arrows of the author and the arrows to remote storage lead from one whole machine to the next. */
function findFlows(diagram: Diagram, tree: DiagramTree): Writer['flowOf'] {
  const { arrows, boxes, direction } = diagram;
  const hasServicesInside = boxes.some(({ home, parentId }) => home !== undefined && home === parentId);
  if (!hasServicesInside && !arrows.some(isSketchArrow)) return () => undefined;
  const isRanked = (arrow: DrawnArrow): boolean => arrow.meaning !== 'replication' && arrow.sideBySide !== true;
  const stacks = direction === 'TB' ? diagram.stacks.map(({ elementIds }) => elementIds) : [];
  const flowOf = planFlow(diagram, tree, [
    ...stacks.map(([upper, lower]): RankedPair => [upper, lower, 1]),
    ...arrows.filter(isRanked).map((arrow): RankedPair => [arrow.from, arrow.to, 1]),
  ]);
  const isRemoteUse = (arrow: DrawnArrow): boolean =>
    hasServicesInside && direction === 'TB' && arrow.meaning === 'use' && arrow.toBorderOf === undefined;
  return (arrow) => (isSketchArrow(arrow) || isRemoteUse(arrow) ? flowOf(arrow) : undefined);
}

/** Graphviz cannot end an edge at a frame from the inside, so such an edge ends at an invisible node of this name. */
function borderNode(groupId: ElementId, names: DotNames): string {
  return `${names.clusterOf(groupId)}~border`;
}

function writeInside(parentId: ElementId | undefined, writer: Writer): DotStatement[] {
  const { diagram, pen, names, tree } = writer;
  const boxes = tree.boxesIn(parentId);
  const common = parentId === undefined ? [] : pen.boxesOf(boxes, diagram);
  const nodes = boxes.map((box): DotStatement => {
    const name = names.nodeOf(box.elementId);
    const status = diagram.status.get(box.elementId) ?? {};
    const attributes = pen.box(box, { status, name, common });
    return { statement: 'node', name, attributes, partId: box.elementId };
  });
  const groups = tree.groupsIn(parentId).map((group) => writeGroup(group, writer));
  if (parentId === undefined) return [...groups, ...nodes];
  return [...defaults('node', common), ...nodes, ...groups];
}

function writeGroup(group: DrawnGroup, writer: Writer): DotStatement {
  const { diagram, pen, names, tree, bordered } = writer;
  const isEmpty = tree.anchorOf(group.elementId, 'first') === group.elementId;
  const point = (name: string, ...more: DotAttributes): DotStatement => ({
    statement: 'node',
    name,
    attributes: [['label', ''], ['style', 'invis'], ['shape', 'point'], ...more],
  });
  const isBordered = bordered.has(group.elementId);
  // A subgraph inherits the margin of the one around it.
  const margin = isBordered ? BORDER_ROOM : bordered.has(group.parentId ?? '') ? '8' : undefined;
  return {
    statement: 'subgraph',
    name: names.clusterOf(group.elementId),
    partId: group.elementId,
    statements: [
      ...assignments([...pen.group(group, diagram), ...optional('margin', margin)]),
      ...(isEmpty ? [point(names.nodeOf(group.elementId))] : writeInside(group.elementId, writer)),
      ...(isBordered ? [point(borderNode(group.elementId, names), ['class', 'border'])] : []),
      ...writeFiller(group.elementId, diagram),
    ],
  };
}

function writeArrow(arrow: DrawnArrow, { diagram, pen, names, tree, flowOf }: Writer): DotEdgeStatement {
  const [enclosing, flow] = [enclosingEnd(arrow, tree), flowOf(arrow)];
  const turned = arrow.turned === true && diagram.direction === 'LR';
  const [tail, head] = turned ? [arrow.to, arrow.from] : [arrow.from, arrow.to];
  const border = (end: ElementId): ElementId | undefined => {
    if (tree.isGroup(end)) return end === enclosing ? undefined : end;
    return end === arrow.to ? arrow.toBorderOf : undefined;
  };
  const heads = { forward: turned ? 'back' : 'forward', both: 'both', none: 'none' }[arrow.heads];
  const attributes: DotAttributes = [
    ...pen.arrow(arrow),
    ...optional('dir', heads === 'forward' ? undefined : heads),
    ...optional('ltail', cluster(border(tail), names)),
    ...optional('lhead', cluster(border(head), names)),
    ...pull(arrow, diagram),
    ...optional('minlen', flow && flow.ranks > 1 && !enclosing && !turned ? String(flow.ranks) : undefined),
  ];
  const nodeAt = (end: ElementId, side: 'first' | 'last'): string => {
    if (end === enclosing) return borderNode(end, names);
    return names.nodeOf(flow?.[end === arrow.from ? 'from' : 'to'] ?? tree.anchorOf(end, side));
  };
  return { statement: 'edge', tail: nodeAt(tail, 'last'), head: nodeAt(head, 'first'), attributes, partId: arrow.id };
}

/**
 * How an arrow constrains the ranks of its ends. Peers share a rank. In a top-to-bottom diagram, so does a group that uses another as a whole, as
 * in the Kolab documentation. A `use` arrow whose path is drawn adds no constraint.
 */
function pull(arrow: DrawnArrow, { direction, arrows }: Diagram): DotAttributes {
  const isLevel = arrow.toBorderOf !== undefined && direction === 'TB';
  if (arrow.sideBySide || isLevel) return [['constraint', 'false']];
  const hasWay = arrow.meaning === 'use' && arrows.some((other) => other.meaning === 'path' && other.to === arrow.to);
  return hasWay ? [['weight', '0']] : [];
}

function cluster(id: ElementId | undefined, names: DotNames): string | undefined {
  return id === undefined ? undefined : names.clusterOf(id);
}

function optional(name: string, value: string | undefined): DotAttributes {
  return value === undefined ? [] : [[name, value]];
}

function assignment(name: string, value: string): DotStatement {
  return { statement: 'assignment', name, value };
}

function assignments(attributes: DotAttributes): DotStatement[] {
  return attributes.map(([name, value]) => assignment(name, value));
}

function defaults(of: 'node' | 'edge', attributes: DotAttributes): DotStatement[] {
  return attributes.length === 0 ? [] : [{ statement: 'defaults', of, attributes }];
}
