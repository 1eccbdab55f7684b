import type { DotAst, DotAttributes } from '#formats/dot/dotAst.ts';
import type { Diagram, DiagramStatus, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { docsTint, FAILURE_TONE, showsFailure } from '../model/docsLook.ts';
import { dottedArrowsOf } from '../model/findInterrupted.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { patchDiagram } from '../model/patchDiagram.ts';
import { paletteOf } from '../model/theme.ts';
import { positionOf, splitDiagram } from '../model/splitDiagram.ts';
import { titleOf } from '../model/titleOf.ts';
import { sketchArrowDot, sketchBoxDot, sketchFrameDot, specified } from './docsSketchDot.ts';
import type { DotStyle } from './dotStyle.ts';
import { labelText, originalLabelOf } from './labelText.ts';
import { writeDot } from './writeDot.ts';

/** The color names of the Kolab diagrams: green can be read and written, red cannot be reached. */
const ACCESS_COLORS = { 'read-write': 'green', 'read-only': 'gold', none: 'red' } as const;

/** The plain style of the Kolab diagrams: gray boxes around active servers, green and red disks where DRBD has roles. */
const docsDotStyle: DotStyle = {
  group: (group, diagram) => [
    ['class', group.shape],
    ...new Map([
      ...(hasSketchFrames(diagram) ? sketchFrameDot(group) : []),
      ...(isInMarkedFrame(group, diagram) ? [...sketchFrameDot(group), ['penwidth', '1'] as const] : []),
      ...docsFrame(group, diagram),
      ...troubledFrame(diagram.status.get(group.elementId)),
    ]),
    // A scenario names its servers, and one that has failed is no longer a Master or Slave.
    ['label', labelText(isTroubled(diagram.status.get(group.elementId)) ? group.label : titleOf(group, diagram))],
  ],
  boxesOf: (boxes, { status }) =>
    boxes.length > 0 && boxes.every((box) => status.get(box.elementId)?.fillInDocs) ? [['style', 'filled']] : [],
  box: (box, { status, name, common }) =>
    box.shape === 'box'
      ? sketchBoxDot(box, status)
      : [
          ...(labelOf(box) === name ? [] : ([['label', labelText(labelOf(box))]] as const)),
          ...(showsFailure(status)
            ? failedBox(status)
            : new Map([...docsFill(box, status, common.length > 0), ...troubledBox(box, status)])),
          ['class', classOf(box)],
        ],
  arrow: (arrow) => [
    ...(arrow.label === undefined ? [] : [['label', labelText(arrow.label)] as const]),
    ...originalLabelOf(arrow),
    ...(isSketchArrow(arrow) ? sketchArrowDot(arrow) : specified({ style: arrow.line, color: arrow.tint })),
  ],
};

/** Subgraphs inherit attributes, so every group in such a diagram specifies its look. */
function hasSketchFrames({ groups }: Diagram): boolean {
  return groups.some(({ shape, tint }) => shape === 'frame' || shape === 'tier' || tint !== undefined);
}

/** The same applies in a frame whose look shows a state. */
function isInMarkedFrame({ parentId = '' }: DrawnGroup, { status }: Diagram): boolean {
  return status.get(parentId)?.role === 'active' || isTroubled(status.get(parentId));
}

/** The ports of an array are side by side, so their names wrap. */
function labelOf({ shape, label }: DrawnBox): string {
  return shape === 'controller' ? label.replace(', ', ',\n') : label;
}

/** The DOT import reads a node's type from its class. A failure domain is drawn with the shape of another type. */
function classOf({ shape, layer }: DrawnBox): string {
  return layer === 'failure-domains' ? 'failure-domain' : shape;
}

function docsFrame(group: DrawnGroup, { direction, status, groups, frames }: Diagram): DotAttributes {
  const holdsGroups = groups.some((inner) => inner.parentId === group.elementId);
  const rankdir: DotAttributes = [['rankdir', holdsGroups && direction === 'TB' ? 'LR' : 'TB']];
  if (status.get(group.elementId)?.role !== 'active') return rankdir;
  return frames === 'outlined'
    ? [...rankdir, ['penwidth', '2']]
    : [...rankdir, ['style', 'filled'], ...stateFill('lightgrey', group.tint)];
}

/** A frame that has failed is red and dotted, and one that is cut off or unavailable is red and dashed. */
function troubledFrame(status: DiagramStatus = {}): DotAttributes {
  if (!isTroubled(status)) return [];
  return Object.entries({ style: status.failed === true ? 'dotted' : 'dashed', color: 'red', penwidth: '2' });
}

function isTroubled({ failed, cutOff, isUnavailable }: DiagramStatus = {}): boolean {
  return failed === true || cutOff !== undefined || isUnavailable === true;
}

/** A box that has failed or is unavailable is also dark, because a healthy secondary is red too. */
function failedBox({ failed }: DiagramStatus): DotAttributes {
  const style = `filled,${failed === true ? 'dotted' : 'dashed'}`;
  const { fill: fillcolor, ink: fontcolor } = FAILURE_TONE;
  return Object.entries({ style, color: 'red', penwidth: '2', fillcolor, fontcolor });
}

/** Any other box has the outline of a frame, unless its fill shows the state. A stopped service counts as unavailable. */
function troubledBox({ shape }: DrawnBox, status: DiagramStatus): DotAttributes {
  const isStopped = shape === 'service' && status.access === 'none';
  if (status.fillInDocs === true && status.access !== undefined) return [];
  return troubledFrame(isStopped ? { ...status, isUnavailable: true } : status);
}

function docsFill({ tint }: DrawnBox, { fillInDocs, access }: DiagramStatus, isFilled: boolean): DotAttributes {
  const own = tint && docsTint(tint, paletteOf('docs', 'light'), 'frame').fill;
  const fill = fillInDocs && access !== undefined ? ACCESS_COLORS[access] : own;
  return fill === undefined ? [] : [...(isFilled ? [] : [['style', 'filled'] as const]), ...stateFill(fill, tint)];
}

/** Where the fill shows a state, the author's color is only the outline. */
function stateFill(fill: string, tint: string | undefined): DotAttributes {
  return Object.entries(tint === undefined ? { color: fill } : { color: tint, fillcolor: fill, penwidth: '2' });
}

/** The docs style in the DOT language. All edges are at the top level, which every Graphviz since 2.42 draws correctly. */
export function docsDot(diagram: Diagram): DotAst {
  const parts = positionOf(diagram) ? splitDiagram(diagram) : [diagram];
  const [groups, boxes] = [parts.flatMap((part) => part.groups), parts.flatMap((part) => part.boxes)];
  return writeDot(patchDiagram(diagram, { arrows: dottedArrowsOf(diagram), groups, boxes }), docsDotStyle);
}
