import { groupBy } from '#core/model/groupBy.ts';
import type { DotAst, DotAttributes, DotEdgeStatement, DotStatement } from '#formats/dot/dotAst.ts';
import type { Diagram, DrawnGroup } from '../model/diagram.ts';
import { readableNames, type DotNames } from './dotNames.ts';
import type { DotPlan, PlannedEdge, PlannedNode } from './dotPlan.ts';
import type { DotStyle } from './dotStyle.ts';
import { outlineOf, type Outline } from './outline.ts';
import { planDot } from './planDot.ts';
import { planKolabDot } from './planKolabDot.ts';

/** The values of Graphviz's `splines` attribute. `ortho` is not used, because it misplaces labels. */
export const SPLINES = { curved: undefined, straight: 'line', angular: 'polyline' } as const;

/** The room inside a frame for an arrow that starts or ends at its border, in points. */
const BORDER_ROOM = '26';
const BORDER = Object.entries({ shape: 'point', class: 'border' });
/** Ranks apply across frames, and no second pass undoes the order within a rank. */
const RANKED = Object.entries({ newrank: 'true', remincross: 'false' });
/** A subgraph inherits attributes from the one around it, so it restores these defaults. */
const FRAME_DEFAULTS = { margin: '8', labelloc: 't', labeljust: 'c' } as const;

interface Writer {
  readonly diagram: Diagram;
  readonly pen: DotStyle;
  readonly names: DotNames;
  readonly outline: Outline;
  readonly plan: DotPlan;
  readonly leavesIn: ReadonlyMap<string | undefined, readonly PlannedNode[]>;
  readonly groupsIn: ReadonlyMap<string | undefined, readonly DrawnGroup[]>;
}

/** Converts a diagram to DOT. */
export function writeDot(diagram: Diagram, pen: DotStyle): DotAst {
  const names = readableNames(diagram);
  const outline = outlineOf(diagram, names);
  const plan = planKolabDot(outline, diagram) ?? planDot(outline, diagram, names);
  const leavesIn = groupBy(plan.nodes, ({ parentId }) => parentId);
  const groupsIn = groupBy(diagram.groups, ({ parentId }) => parentId);
  const writer: Writer = { diagram, pen, names, outline, plan, leavesIn, groupsIn };
  const isCompound = outline.lines.some(({ from, to }) => outline.frames.has(from) || outline.frames.has(to));
  return {
    name: diagram.name,
    statements: [
      ...assignments([
        ...optional('compound', isCompound ? 'true' : undefined),
        ['rankdir', plan.direction],
        // For the DOT import, which otherwise takes the direction from `rankdir`.
        ...optional('direction', plan.direction === diagram.direction ? undefined : diagram.direction),
        ...optional('splines', SPLINES[diagram.lines ?? 'curved']),
        ...(plan.isRanked ? RANKED : []),
      ]),
      ...writeInside(undefined, [], writer),
      ...plan.edges.map((edge) => writeEdge(edge, writer)),
    ],
  };
}

function writeInside(parentId: string | undefined, inherited: DotAttributes, writer: Writer): DotStatement[] {
  const { diagram, pen, names, plan } = writer;
  const leaves = writer.leavesIn.get(parentId) ?? [];
  const common =
    parentId === undefined
      ? []
      : pen.boxesOf(
          leaves.flatMap(({ box }) => box ?? []),
          diagram,
        );
  const writeLeaf = ({ id, box, isBorder, attributes: hints = [] }: PlannedNode): DotStatement => {
    const name = names.nodeOf(id);
    if (box) {
      const look = pen.box(box, { status: diagram.status.get(id) ?? {}, name, common });
      return { statement: 'node', name, attributes: [...hints, ...look], partId: id };
    }
    const look = new Map([['label', ''], ...(isBorder ? BORDER : []), ...hints, ['style', 'invis']]);
    return { statement: 'node', name, attributes: [...look] };
  };
  const places = groupBy(leaves, ({ before }) => before);
  const nodes = (places.get(undefined) ?? []).flatMap((leaf) => [writeLeaf(leaf), ...writeRank(leaf)]);
  const groups = (writer.groupsIn.get(parentId) ?? []).flatMap((group) => [
    ...(places.get(group.elementId) ?? []).map(writeLeaf),
    writeGroup(group, inherited, writer),
  ]);
  if (parentId === undefined) return [...groups, ...nodes];
  // Inside a frame, Graphviz stacks from the bottom up.
  if (plan.direction === 'LR' && plan.isRanked) groups.reverse();
  const defaults: DotStatement[] =
    common.length === 0 ? [] : [{ statement: 'defaults', of: 'node', attributes: common }];
  return [...defaults, ...nodes, ...groups];
}

function writeRank({ id, beside }: PlannedNode): DotStatement[] {
  if (beside === undefined) return [];
  const nodes = [beside, id].map((name): DotStatement => ({ statement: 'node', name, attributes: [] }));
  return [{ statement: 'subgraph', statements: [...assignments([['rank', 'same']]), ...nodes] }];
}

function writeGroup(group: DrawnGroup, inherited: DotAttributes, writer: Writer): DotStatement {
  const { diagram, pen, names, plan, leavesIn } = writer;
  const id = group.elementId;
  const isBordered = leavesIn.get(id)?.some(({ isBorder }) => isBorder) === true;
  const own = [...(plan.titles?.get(id) ?? []), ...optional('margin', isBordered ? BORDER_ROOM : undefined)];
  const restored = Object.entries(FRAME_DEFAULTS).filter(([name]) => inherited.some(([other]) => other === name));
  return {
    statement: 'subgraph',
    name: names.clusterOf(id),
    partId: id,
    statements: [
      ...assignments([...pen.group(group, diagram), ...new Map([...restored, ...own])]),
      ...writeInside(id, own, writer),
    ],
  };
}

function writeEdge({ line, isTurned, isArc, ...edge }: PlannedEdge, { pen, names, outline }: Writer): DotEdgeStatement {
  const ends = { statement: 'edge', tail: names.nodeOf(edge.tail), head: names.nodeOf(edge.head) } as const;
  if (!line) return { ...ends, attributes: [['style', 'invis'], ...edge.attributes] };
  const { arrow, from, to } = line;
  const border = (id: string): string | undefined => (outline.frames.has(id) ? names.clusterOf(id) : undefined);
  const attributes: DotAttributes = [
    // Graphviz can lose an arc between frames if it has to make room for its label.
    ...pen.arrow(arrow).map(([name, value]) => [isArc && name === 'label' ? 'xlabel' : name, value] as const),
    ...optional('dir', arrow.heads === 'forward' ? (isTurned ? 'back' : undefined) : arrow.heads),
    ...optional('ltail', border(from)),
    ...optional('lhead', border(to)),
    // The DOT import finds the volume that a client mounts by one of its bricks.
    ...optional('brick', to === arrow.toBorderOf && edge.head !== arrow.to ? names.nodeOf(arrow.to) : undefined),
    ...edge.attributes,
  ];
  return { ...ends, attributes, partId: arrow.id };
}

function optional(name: string, value: string | undefined): DotAttributes {
  return value === undefined ? [] : [[name, value]];
}

function assignments(attributes: DotAttributes): DotStatement[] {
  return attributes.map(([name, value]) => ({ statement: 'assignment', name, value }));
}
