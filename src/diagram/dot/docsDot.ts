import { groupBy } from '#core/model/groupBy.ts';
import type { DotAst, DotAttributes, DotStatement } from '#formats/dot/dotAst.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { textsOf, type NamedBox, type PictureBox, type PictureFrame, type PictureLine } from '../picture/picture.ts';
import { pictureOf } from '../picture/pictureOf.ts';
import { BUILT_IN, dotLook, NODE_GAP, type Attributes, type DotLook } from './dotLook.ts';
import { readableNames, type DotNames } from './dotNames.ts';
import { boxLabel, frameLabel, HTML, lineLabel, nodeWidth, textWidth, titleText } from './labelText.ts';
import { outlineOf, type Outline, type PlannedEdge, type PlannedNode } from './outline.ts';
import { planDot, type DotPlan } from './planDot.ts';

/** The values of Graphviz's `splines` attribute. `ortho` is not used, because it misplaces labels. */
const SPLINES = { curved: undefined, straight: 'line', angular: 'polyline' } as const;

/** The room inside a frame, and that for an arrow that starts or ends at its border, in points. */
const [FRAME_MARGIN, BORDER_ROOM] = [8, 26];

interface Writer {
  readonly pen: DotLook;
  readonly names: DotNames;
  readonly outline: Outline;
  readonly plan: DotPlan;
  readonly types: Diagram['types'];
  /** Where each line ends before boxes are merged. */
  readonly targets: ReadonlyMap<string, string>;
  readonly nodesIn: ReadonlyMap<string | undefined, readonly PlannedNode[]>;
}

/**
 * The Graphviz style in the DOT language: the look, the frames with their boxes, all that is invisible, and the lines. The edges are outside the
 * frames, which every Graphviz since 2.42 draws correctly.
 */
export function docsDot(diagram: Diagram, theme: DrawingTheme = 'light'): DotAst {
  const [picture, pen] = [pictureOf(diagram), dotLook(diagram, theme)];
  const names = readableNames(picture);
  const outline = outlineOf(picture, names);
  const plan = planDot(outline, diagram, names, createGapFinder(outline, pen));
  const nodes = [...plan.hubs.nodes, ...outline.nodes];
  const writer: Writer = {
    pen,
    names,
    outline,
    plan,
    types: diagram.types,
    targets: new Map(diagram.arrows.map(({ id, to }) => [id, to])),
    nodesIn: groupBy(nodes, ({ parentId }) => parentId),
  };
  const layout = {
    class: diagram.look,
    rankdir: plan.direction,
    // For the DOT import, which otherwise takes the direction from `rankdir`.
    direction: plan.direction === diagram.direction ? undefined : diagram.direction,
    // It also has to know whether a service has raw volumes, or mounts that are hidden.
    mounts:
      picture.boxes.some(({ shape }) => shape === 'service') && !Object.values(diagram.types).includes('mount')
        ? 'none'
        : undefined,
    splines: SPLINES[diagram.lines ?? 'curved'],
    // Lines can end at frames, ranks apply across frames, and no second pass undoes the order within a rank.
    ...(picture.groups.length > 0 && { compound: 'true', newrank: 'true', remincross: 'false' }),
  };
  const defaults = (['graph', 'node', 'edge'] as const).flatMap((of): DotStatement[] => {
    // The invisible nodes have an empty default label, which some readers would also apply to the earlier nodes.
    const label = of === 'node' && nodes.some(({ box }) => !box) ? '\\N' : undefined;
    const attributes = differing({ ...pen.defaults[of], label }, {});
    return attributes.length === 0 ? [] : [{ statement: 'defaults', of, attributes }];
  });
  return {
    name: diagram.name,
    statements: [
      ...defaults,
      { statement: 'defaults', of: 'graph', attributes: differing(layout, {}) },
      ...writeInside(undefined, pen.defaults.graph, writer),
      ...writeHelpers(writer),
      ...plan.lines.map((edge) => writeLine(edge, writer)),
    ],
  };
}

/** The attributes that have a value, and another one than they inherit. */
function differing(attributes: Attributes, inherited: Attributes): DotAttributes {
  return Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined || name === HTML || value === (inherited[name] ?? BUILT_IN[name])
      ? []
      : [[name, String(value)]],
  );
}

function htmlOf({ [HTML]: html }: Attributes): { readonly html?: string } {
  return html === undefined ? {} : { html: String(html) };
}

function linesOf(box: PictureBox): string[] {
  return textsOf(box).map(({ text }) => text);
}

/** For the DOT import: the node that a box is a copy of, and the types of the elements in a group. */
function importHints(box: PictureBox, { names, outline, types }: Writer): Attributes {
  const isOriginal = ({ elementId }: NamedBox): boolean => elementId === box.of;
  const original =
    box.isStandby && !outline.boxOf(box.of)
      ? outline.nodes.find((one) => one.box?.members.some(isOriginal))?.box
      : outline.boxOf(box.of);
  const held = [box, ...box.members].map(({ elementId, of = elementId, shape }) =>
    types[of] === 'nfs-server' ? 'nfs-server' : shape,
  );
  const isPlain = box.shape === 'resource' || (held.length === 1 && held[0] === box.shape);
  return { of: original && names.nodeOf(original.elementId), holds: isPlain ? undefined : held.join(' ') };
}

/** For the DOT import: which members of a group a dependency means, counted from 1. */
function neededMembers({ id, mergedIds = [], to }: PictureLine, { outline, targets }: Writer): string | undefined {
  const box = outline.boxOf(to);
  if (!box || box.members.length === 0) return undefined;
  const needed = new Set([id, ...mergedIds].map((one) => targets.get(one)));
  return [box, ...box.members].flatMap(({ elementId }, at) => (needed.has(elementId) ? at + 1 : [])).join(' ');
}

function writeInside(parentId: string | undefined, inherited: Attributes, writer: Writer): DotStatement[] {
  const { pen, names, outline, plan } = writer;
  const writeNode = (node: PlannedNode): DotStatement[] => {
    if (!node.box) return [];
    const [name, look] = [names.nodeOf(node.id), pen.box(node.box)];
    const attributes = {
      ...boxLabel(linesOf(node.box), look['shape'], pen.look),
      ...look,
      group: plan.hubs.groupOf(node),
      ...importHints(node.box, writer),
    };
    return [
      {
        statement: 'node',
        name,
        attributes: differing(attributes, { ...pen.defaults.node, label: name }),
        partId: node.id,
      },
    ];
  };
  const writeFrame = (frame: PictureFrame): DotStatement => {
    const { elementId: id } = frame;
    const labelloc = plan.lowTitles.has(id) ? 'b' : 't';
    const own = { ...pen.frame(frame), labelloc, margin: outline.borderOf(id) ? BORDER_ROOM : FRAME_MARGIN };
    const label = frameLabel(frame, pen.look);
    const attributes = differing({ ...label, ...own }, { margin: FRAME_MARGIN, ...inherited, class: '' });
    return {
      statement: 'subgraph',
      name: names.clusterOf(id),
      partId: id,
      statements: [
        { statement: 'defaults', of: 'graph', attributes, ...htmlOf(label) },
        ...writeInside(id, own, writer),
      ],
    };
  };
  const nodes = writer.nodesIn.get(parentId) ?? [];
  const frames = outline.groupsIn(parentId).map(writeFrame);
  // Inside a frame, Graphviz stacks from the bottom up.
  if (parentId !== undefined && plan.direction === 'LR') frames.reverse();
  const isFirst = ({ box }: PlannedNode): boolean => parentId !== undefined || box?.beside?.side === 'left';
  return [
    ...nodes.filter(isFirst).flatMap(writeNode),
    ...frames,
    ...nodes.filter((node) => !isFirst(node)).flatMap(writeNode),
  ];
}

function writeLine(
  { tail, head, line, isTurned, isArc, attributes: hints }: PlannedEdge,
  writer: Writer,
): DotStatement {
  const { pen, names, outline } = writer;
  const ends = { statement: 'edge', tail: names.nodeOf(tail.id), head: names.nodeOf(head.id) } as const;
  if (!line) return { ...ends, attributes: hints };
  const [start, end] = isTurned ? [line.to, line.from] : [line.from, line.to];
  const border = (id: string, node: PlannedNode): string | undefined =>
    outline.groupOf(id) && !node.isBorder ? names.clusterOf(id) : undefined;
  const { label, ...texts } = lineLabel(line, pen.look);
  const { arrowhead, ...look } = pen.line(line);
  const attributes = {
    // Graphviz can lose an arc between frames if it has to make room for its label.
    [isArc ? 'xlabel' : 'label']: label,
    ...texts,
    ...look,
    [isTurned ? 'arrowtail' : 'arrowhead']: arrowhead,
    dir: line.heads === 'forward' ? (isTurned ? 'back' : undefined) : line.heads,
    ltail: border(start, tail),
    lhead: border(end, head),
    members: line.meaning === 'dependency' ? neededMembers(line, writer) : undefined,
  };
  return {
    ...ends,
    attributes: [...differing(attributes, pen.defaults.edge), ...hints],
    ...htmlOf(texts),
    partId: line.id,
  };
}

/** The ranks, and the invisible nodes and edges. A frame is opened again for those in it. */
function writeHelpers(writer: Writer): DotStatement[] {
  const { pen, names, outline, plan, nodesIn } = writer;
  const named = ({ id }: PlannedNode, attributes: DotAttributes = []): DotStatement => ({
    statement: 'node',
    name: names.nodeOf(id),
    attributes,
  });
  const hidden = { style: 'invis', label: '', fixedsize: 'true', width: 0.05, height: 0.05 };
  const helpersIn = (parentId: string | undefined): DotStatement[] => [
    ...(nodesIn.get(parentId) ?? []).flatMap((node) => {
      // A filler is as tall as what the peers have in its row, so that their frames are equal.
      const height =
        node.like &&
        ((linesOf(node.like).length * 1.15 * pen.look.textSize + 8) * (node.like.shape === 'disk' ? 1.375 : 1)) / 72;
      const own = {
        ...(node.isBorder && { class: 'border' }),
        height: height?.toFixed(2),
        group: plan.hubs.groupOf(node),
      };
      return node.box ? [] : named(node, [...(node.attributes ?? []), ...differing(own, {})]);
    }),
    ...outline.groupsIn(parentId).flatMap(({ elementId }): DotStatement[] => {
      const statements = helpersIn(elementId);
      return statements.length === 0 ? [] : [{ statement: 'subgraph', name: names.clusterOf(elementId), statements }];
    }),
  ];
  const [nodes, edges] = [helpersIn(undefined), plan.helpers.map((edge) => writeLine(edge, writer))];
  const ranks = plan.ranks.map((own): DotStatement => ({
    statement: 'subgraph',
    statements: [{ statement: 'assignment', name: 'rank', value: 'same' }, ...own.map((node) => named(node))],
  }));
  if (nodes.length + edges.length + ranks.length === 0) return [];
  const edgeDefaults: DotStatement = { statement: 'defaults', of: 'edge', attributes: [['style', 'invis']] };
  return [
    {
      statement: 'comment',
      text: 'What follows is invisible up to the end of the subgraph layout. It keeps the rows and the order.',
    },
    ...(nodes.length > 0
      ? [{ statement: 'defaults', of: 'node', attributes: differing(hidden, {}) } as const, ...nodes]
      : []),
    {
      statement: 'subgraph',
      name: 'layout',
      statements: [...ranks, ...(edges.length > 0 ? [edgeDefaults] : []), ...edges],
    },
  ];
}

/** Returns the `minlen` of a level line that leaves room for its label between the frames of its ends. */
function createGapFinder(outline: Outline, pen: DotLook): (line: PictureLine) => number {
  const { boxOf, pathOf, rowsOf } = outline;
  const widthOf = (box: PictureBox | undefined): number =>
    box ? nodeWidth(linesOf(box), pen.box(box)['shape'], pen.look) : 0;
  const widths = new Map(
    outline.groups.flatMap((frame) => {
      if (!outline.peers.has(frame.elementId)) return [];
      const rows = rowsOf(frame.elementId).map((row) => row.reduce((sum, { box }) => sum + widthOf(box) + 18, -18));
      return [[frame.elementId, Math.max(textWidth([titleText(frame)], pen.look.titleSize), ...rows)] as const];
    }),
  );
  // Graphviz doubles every length in a graph that has a label on an edge.
  const unit = 72 * NODE_GAP * (outline.lines.some(({ label }) => label) ? 2 : 1);
  return ({ from, to, label }) => {
    const overhangs = [from, to].map((id, at) => {
      const frames = pathOf(id).filter((one) => !pathOf(at === 0 ? to : from).includes(one)).length - 1;
      return frames * FRAME_MARGIN + Math.max(0, (widths.get(boxOf(id)?.parentId ?? '') ?? 0) - widthOf(boxOf(id))) / 2;
    });
    const text = textWidth((label ?? '').split('\n'), pen.look.textSize);
    return text === 0 ? Math.ceil(36 / unit) : Math.ceil((text + 2 * Math.max(...overhangs) + FRAME_MARGIN) / unit);
  };
}
