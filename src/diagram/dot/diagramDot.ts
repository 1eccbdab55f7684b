import { baseOf } from '#core/model/look.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { readInSteps, runSteps, type Steps } from '#core/steps.ts';
import type { DotAst, DotAttributes, DotDefaults, DotStatement } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { textsOf, type PictureFrame } from '../picture/picture.ts';
import { pictureOf } from '../picture/pictureOf.ts';
import { BUILT_IN, dotLook, type Attributes, type DotLook } from './dotLook.ts';
import { readableNames, type DotNames } from './dotNames.ts';
import { estimateSizes, FRAME_MARGIN, inches, type Sizes } from './estimateSizes.ts';
import { importHints, type ImportHints } from './importHints.ts';
import { frameLabel, HTML, lineLabel, notesLabel } from './labelText.ts';
import { outlineOf, type Outline, type PlannedEdge, type PlannedNode } from './outline.ts';
import { planDot, type DotPlan } from './planDot.ts';

/** The values of Graphviz's `splines` attribute. `ortho` is not used, because it misplaces labels. */
const SPLINES = { curved: undefined, straight: 'line', angular: 'polyline' } as const;

/** The room inside a frame for an arrow that starts or ends at its border, in points. */
const BORDER_ROOM = 26;

interface Writer {
  readonly pen: DotLook;
  readonly names: DotNames;
  readonly outline: Outline;
  readonly plan: DotPlan;
  readonly sizes: Sizes;
  readonly hints: ImportHints;
  readonly nodesIn: ReadonlyMap<string | undefined, readonly PlannedNode[]>;
}

/**
 * The Graphviz style in the DOT language: the look, the frames with their boxes, all that is invisible, and the lines. The edges are outside the
 * frames, which every Graphviz since 2.42 draws correctly.
 */
export function diagramDot(diagram: Diagram, theme: DrawingTheme = 'light'): DotAst {
  return runSteps(diagramDotInSteps(diagram, theme));
}

export function* diagramDotInSteps(diagram: Diagram, theme: DrawingTheme): Steps<DotAst> {
  yield* readInSteps(diagram, 'name', 'status', 'boxes');
  const [picture, pen] = [pictureOf(diagram), dotLook(diagram, theme)];
  yield;
  const names = readableNames(picture);
  const outline = outlineOf(picture, names);
  yield;
  const sizes = estimateSizes(outline, pen);
  const plan = planDot(outline, diagram, names, sizes.lengthOf);
  yield;
  const nodes = [...plan.hubs.nodes, ...outline.nodes];
  const writer: Writer = {
    pen,
    names,
    outline,
    plan,
    sizes,
    hints: importHints(diagram, picture, names),
    nodesIn: groupBy(nodes, ({ parentId }) => parentId),
  };
  const layout = {
    class: baseOf(diagram.look),
    rankdir: plan.direction,
    // For the DOT import, which otherwise takes the direction from `rankdir`.
    direction: plan.direction === diagram.direction ? undefined : diagram.direction,
    ...writer.hints.graph,
    splines: SPLINES[diagram.lines ?? 'curved'],
    // Lines can end at frames, ranks apply across frames, and no second pass undoes the order within a rank.
    ...(picture.groups.length > 0 && { compound: 'true', newrank: 'true', remincross: 'false' }),
  };
  return {
    name: diagram.name,
    statements: [
      ...(['graph', 'node', 'edge'] as const).flatMap((of) => writeDefaults(of, pen.defaults[of])),
      ...writeDefaults('graph', layout),
      ...writeInside(undefined, pen.defaults.graph, writer),
      ...writeHelpers(writer),
      ...plan.lines.map((edge) => writeLine(edge, writer)),
      // The notes and the background come last, so that the frames do not inherit them.
      ...writeDefaults('graph', { ...notesLabel(notesOf(diagram, 'docs'), pen.look), bgcolor: pen.look[theme].paper }),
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

function writeDefaults(of: DotDefaults['of'], all: Attributes, inherited: Attributes = {}): DotStatement[] {
  const attributes = differing(all, inherited);
  return attributes.length === 0 && !all[HTML] ? [] : [{ statement: 'defaults', of, attributes, ...htmlOf(all) }];
}

function htmlOf({ [HTML]: html }: Attributes): { readonly html?: string } {
  return html === undefined ? {} : { html: String(html) };
}

function writeInside(parentId: string | undefined, inherited: Attributes, writer: Writer): DotStatement[] {
  const { pen, names, outline, plan, sizes } = writer;
  const writeNode = (node: PlannedNode): DotStatement[] => {
    if (!node.box) return [];
    const [name, look] = [names.nodeOf(node.id), pen.box(node.box)];
    const attributes = {
      label: dotText(
        textsOf(node.box)
          .map(({ text }) => text)
          .join('\n'),
      ),
      width: inches(sizes.roomOf(node.box)),
      ...look,
      group: plan.hubs.groupOf(node),
      ...writer.hints.box(node.box),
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
    return {
      statement: 'subgraph',
      name: names.clusterOf(id),
      partId: id,
      statements: [
        ...writeDefaults(
          'graph',
          { ...frameLabel(frame, pen.look), ...own },
          { margin: FRAME_MARGIN, ...inherited, class: '' },
        ),
        ...writeDefaults('node', { width: inches(sizes.columnOf(id)) }),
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
    ...writer.hints.line(line),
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
  const { names, outline, plan, sizes, nodesIn } = writer;
  const named = ({ id }: PlannedNode, attributes: DotAttributes = []): DotStatement => ({
    statement: 'node',
    name: names.nodeOf(id),
    attributes,
  });
  const helpersIn = (parentId: string | undefined): DotStatement[] => [
    ...(nodesIn.get(parentId) ?? []).flatMap((node) => {
      if (node.box) return [];
      const [width, height] = sizes.helperSize(node).map(inches);
      const own = { label: '', ...node.attributes, style: 'invis', fixedsize: 'true', width, height };
      return named(node, differing({ ...own, class: node.isBorder && 'border', group: plan.hubs.groupOf(node) }, {}));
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
  return [
    {
      statement: 'comment',
      text: 'What follows is invisible up to the end of the subgraph layout. It keeps the rows and the order.',
    },
    ...nodes,
    {
      statement: 'subgraph',
      name: 'layout',
      statements: [...ranks, ...writeDefaults('edge', edges.length > 0 ? { style: 'invis' } : {}), ...edges],
    },
  ];
}
