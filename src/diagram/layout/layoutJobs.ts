import type { DotAttributes } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { printDot } from '#formats/dot/printDot.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import type { Arrangement } from '../cards/arrangement.ts';
import type { DotStyle } from '../dot/dotStyle.ts';
import { writeDot } from '../dot/writeDot.ts';
import type { Diagram, DrawnArrow } from '../model/diagram.ts';
import { isReversedInLayout } from '../model/isReversedInLayout.ts';
import type { Positioned } from '../model/readingOrder.ts';
import { positionOf, splitDiagram } from '../model/splitDiagram.ts';
import type { DrawingStyle } from '../model/theme.ts';
import { titleOf } from '../model/titleOf.ts';
import type { Layout, LayoutNeeds } from './layout.ts';
import { moveLayout, packLayouts } from './packLayouts.ts';
import { placeScene } from './placeScene.ts';
import { boundsOf } from './scene.ts';
import { sketchDot } from './sketch/sketchDot.ts';
import { sketchGraph } from './sketch/sketchGraph.ts';
import { nodeName, tierDot, tierGraph } from './tierGraph.ts';
import { typesetDocsBox, type TypesetBox } from './typesetDocsBox.ts';
import type { LineEnds, Wiring } from './untangle/untangle.ts';

const FONT = ['fontname', 'Helvetica'] as const;

/** A DOT style with only the attributes that affect the docs layout, so that the DOT text can serve as a layout cache key. */
const layoutDotStyle: DotStyle = {
  graph: () => [FONT],
  nodes: [FONT],
  edges: [FONT],
  // Graphviz can omit the place of a title that has a backslash. A slash is as wide.
  group: (group, diagram) => [['label', dotText(titleOf(group, diagram).replaceAll('\\', '/'))]],
  boxesOf: () => [],
  box: (box) => (box.shape === 'box' ? fixedSize(typesetDocsBox(box)) : [['label', dotText(box.label)]]),
  arrow: (arrow) => (arrow.label === undefined ? [] : [['label', dotText(arrow.label)]]),
  steady: true,
  columns: true,
};

function fixedSize({ width, height }: TypesetBox): DotAttributes {
  const inches = (points: number): string => (points / 72).toFixed(3);
  return Object.entries({ shape: 'box', label: '', fixedsize: 'true', width: inches(width), height: inches(height) });
}

/** One layout task for Graphviz. Its DOT text is also the cache key of the layout. */
export interface LayoutJob extends Positioned {
  readonly dot: string;
  readonly needs: LayoutNeeds;
  /** The ids of `needs.boxes`, if the DOT text uses other names for the boxes. */
  readonly boxIds?: readonly string[];
  /** For the docs style: what `untangle` needs to correct Graphviz's lines. */
  readonly wiring?: Wiring;
  /** The result, if it is known without Graphviz. */
  readonly solution?: Layout;
}

/** One layout job for each connected component of a diagram, because layout time grows faster than linearly. */
export function layoutJobs(diagram: Diagram, style: DrawingStyle): LayoutJob[] {
  return style === 'workbench' ? arrangeCards(diagram.cards).map(workbenchJob) : splitDiagram(diagram).map(docsJob);
}

/** The sketch that a job lays out. It is not a field of the job, which is sent to a worker. */
const sketches = new WeakMap<LayoutJob, Arrangement>();

export function workbenchJob(part: Arrangement): LayoutJob {
  const { nodes } = (part.isSketch ? sketchGraph : tierGraph)(part);
  const job = {
    dot: printDot(part.isSketch ? sketchDot(sketchGraph(part)) : tierDot(tierGraph(part))),
    needs: { boxes: nodes.map((_node, at) => nodeName(at)), groups: [], arrows: [] },
    boxIds: nodes.map((node) => node.id),
    position: part.position,
  };
  const [only] = nodes;
  if (part.isSketch) sketches.set(job, part);
  if (!only || nodes.length > 1) return job;
  const size = { width: Math.ceil(only.width), height: only.height };
  const boxes = { [nodeName(0)]: { x: 0, y: 0, ...size, lines: [] } };
  return { ...job, solution: { ...size, boxes, groups: {}, arrows: {} } };
}

export function docsJob(part: Diagram): LayoutJob {
  return {
    dot: printDot({ ...writeDot(part, layoutDotStyle, true), name: 'part' }),
    needs: {
      boxes: part.boxes.map((box) => box.elementId),
      groups: part.groups.map((group) => group.elementId),
      arrows: part.arrows.map((arrow) => arrow.id),
    },
    wiring: wiringOf(part),
    position: positionOf(part),
  };
}

export function wiringOf({ arrows, groups, boxes, lines = 'curved' }: Diagram): Wiring {
  const parents = new Map([...groups, ...boxes].map((part) => [part.elementId, part.parentId]));
  const isInside = (id: string | undefined, groupId: string): boolean =>
    id !== undefined && (id === groupId || isInside(parents.get(id), groupId));
  const endsOf = (arrow: DrawnArrow): LineEnds => {
    const { id, from, toBorderOf } = arrow;
    const to = toBorderOf === undefined || isInside(from, toBorderOf) ? arrow.to : toBorderOf;
    const [atFrom, atTo] = [arrow.heads === 'both', arrow.heads !== 'none'];
    return isReversedInLayout(arrow)
      ? { id, ends: [to, from], heads: [atTo, atFrom] }
      : { id, ends: [from, to], heads: [atFrom, atTo], ...(arrow.meaning === 'dependency' && { isDirect: true }) };
  };
  const rectangles = boxes.flatMap(({ shape, elementId }) => (shape === 'box' ? elementId : []));
  return { lines: arrows.map(endsOf), isRounded: lines === 'curved', ...(rectangles.length > 0 && { rectangles }) };
}

/** Renames the boxes in a job's layout from their DOT names to their ids. */
export function withBoxIds(layout: Layout, job: LayoutJob | undefined): Layout {
  if (!job?.boxIds) return layout;
  const { needs, boxIds } = job;
  const boxes = boxIds.flatMap((id, at) => {
    const box = layout.boxes[needs.boxes[at] ?? ''];
    return box ? [[id, box] as const] : [];
  });
  return { ...layout, boxes: Object.fromEntries(boxes) };
}

/** Joins the layouts of a diagram's jobs into one layout. */
export function joinLayouts(jobs: readonly LayoutJob[], layouts: readonly Layout[]): Layout {
  return packLayouts(
    layouts.map((layout, at) => withRealSize(withBoxIds(layout, jobs[at]), jobs[at])),
    jobs,
  );
}

/** Graphviz does not know the size of a sketch, so its scene is measured. */
function withRealSize(layout: Layout, job: LayoutJob | undefined): Layout {
  const part = job && sketches.get(job);
  if (!part) return layout;
  const { x, y, width, height } = boundsOf(placeScene([part], layout, undefined));
  return { ...moveLayout(layout, -x, -y), width, height };
}
