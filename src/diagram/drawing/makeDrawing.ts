import type { ElementId } from '../../core/model/element.ts';
import type { Layout, LayoutBox } from '../layout/layout.ts';
import { arrangeDiagram } from '../model/arrangeDiagram.ts';
import type { Diagram, DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { findInterrupted } from '../model/findInterrupted.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import { paletteOf, type DiagramAppearance, type DrawingStyle } from '../model/theme.ts';
import { titleOf } from '../model/titleOf.ts';
import { describeDiagram } from './describeDiagram.ts';
import { drawCard } from './drawCard.ts';
import { drawCaption, drawFrame } from './drawFrame.ts';
import type { Drawing, DrawingItem } from './drawing.ts';
import { drawLink } from './drawLink.ts';
import { drawPlainArrow, drawPlainBox, drawPlainGroup } from './plain.ts';
import type { RenderContext, Renderer } from './renderer.ts';

/** Space around the picture in points; 4 is what Graphviz leaves. */
const MARGIN: Readonly<Record<DrawingStyle, number>> = { docs: 4, workbench: 16 };

const BRUSHES: Readonly<Record<DrawingStyle, Renderer>> = {
  docs: { group: drawPlainGroup, box: drawPlainBox, arrow: drawPlainArrow },
  workbench: { group: drawFrame, caption: drawCaption, box: drawCard, arrow: drawLink },
};

/** Turns places into shapes. Parts that the layout does not know (a stale layout) are left out. */
export function makeDrawing(
  layout: Layout,
  whole: Diagram,
  { style, theme, contrast, findings }: DiagramAppearance,
): Drawing {
  const diagram = arrangeDiagram(whole, style);
  const palette = paletteOf(style, theme, contrast);
  const margin = MARGIN[style];
  const statusOf = (id: ElementId): RenderContext['status'] => {
    const { worst, ...rest } = diagram.status.get(id) ?? {};
    return worst === undefined || findings === 'apart' ? rest : { ...rest, worst };
  };
  const look = (id: ElementId, title: string): RenderContext => ({
    palette,
    title,
    isOutlined: diagram.frames === 'outlined',
    status: statusOf(id),
  });
  const items = drawItems({ layout, diagram, brush: BRUSHES[style], look });
  return {
    view: { x: -margin, y: -margin, width: layout.width + 2 * margin, height: layout.height + 2 * margin },
    title: diagram.title,
    description: describeDiagram(diagram).join(' '),
    paper: palette.paper,
    ink: palette.ink,
    items,
  };
}

interface Canvas {
  readonly layout: Layout;
  readonly diagram: Diagram;
  readonly brush: Renderer;
  look(id: ElementId, title: string): RenderContext;
}

function drawItems({ layout, diagram, brush, look }: Canvas): DrawingItem[] {
  const label = createLabeler(diagram);
  const groups = diagram.groups.flatMap((group): DrawingItem[] => {
    const place = placeIn(layout.groups, group.elementId);
    if (!place) return [];
    const { elementId } = group;
    const shapes = brush.group(group, place, look(elementId, titleOf(group, diagram)));
    return [
      { key: `group ${elementId}`, elementId, kind: 'group', label: label(group), shapes, frame: frameOf(place) },
    ];
  });
  const interrupted = findInterrupted(diagram);
  // Findings have their sign at the box of an element, or else at its first line.
  const signed = new Set([...diagram.groups, ...diagram.boxes].map(({ elementId }) => elementId));
  const arrows = diagram.arrows.flatMap((arrow): DrawingItem[] => {
    const place = placeIn(layout.arrows, arrow.id);
    if (!place) return [];
    const { elementId } = arrow;
    const { status, ...seen } = look(elementId, arrow.label ?? '');
    // One of several elements that the line stands for may fail, and the line still leads somewhere.
    const { worst, failed: _own, ...state } = status;
    const sign = worst === undefined || signed.has(elementId) ? {} : { worst };
    signed.add(elementId);
    const failed = interrupted.has(arrow) ? { failed: true } : {};
    const shapes = brush.arrow(arrow, place, { ...seen, status: { ...state, ...sign, ...failed } });
    return [{ key: `arrow ${arrow.id}`, elementId, kind: 'arrow', label: label(arrow), shapes }];
  });
  const boxes = diagram.boxes.flatMap((box): DrawingItem[] => {
    const place = placeIn(layout.boxes, box.elementId);
    if (!place) return [];
    const { elementId } = box;
    const shapes = brush.box(box, place, look(elementId, box.label));
    return [{ key: `box ${elementId}`, elementId, kind: 'box', label: label(box), shapes, frame: frameOf(place) }];
  });
  return [...groups, ...arrows, ...drawCaptions({ layout, diagram, brush, look }), ...boxes];
}

function drawCaptions({ layout, diagram, brush, look }: Canvas): DrawingItem[] {
  return diagram.groups.flatMap((group): DrawingItem[] => {
    const place = placeIn(layout.groups, group.elementId);
    if (!place || !brush.caption) return [];
    const { elementId } = group;
    const title = titleOf(group, diagram);
    const shapes = brush.caption(group, place, look(elementId, title));
    return [{ key: `caption ${elementId}`, elementId, kind: 'group', label: title, shapes, isCaption: true }];
  });
}

function frameOf({ x, y, width, height }: LayoutBox): NonNullable<DrawingItem['frame']> {
  return { x, y, width, height };
}

function placeIn<T>(record: Readonly<Record<string, T>>, id: string): T | undefined {
  return Object.hasOwn(record, id) ? record[id] : undefined;
}

/** What a screen reader says of a part: name, state, place, and whether something is wrong with it. */
function createLabeler(diagram: Diagram): (part: DrawnGroup | DrawnBox | DrawnArrow) => string {
  const names = new Map([
    ...diagram.groups.map((group) => [group.elementId, titleOf(group, diagram)] as const),
    ...diagram.boxes.map((box) => [box.elementId, box.label] as const),
  ]);
  const inside = (id: ElementId | undefined): string => (id === undefined ? '' : `in ${names.get(id) ?? ''}`);
  return (part) => {
    const status = diagram.status.get(part.elementId) ?? {};
    if (part.part === 'arrow') {
      const ends = `${names.get(part.from) ?? ''} to ${names.get(part.to) ?? ''}`;
      return phrase(part.label ?? '', ends, names.has(part.elementId) ? '' : worry(status));
    }
    if (part.part === 'group') {
      return phrase(titleOf(part, diagram), roleLabel(status), inside(part.parentId), worry(status));
    }
    return phrase(part.label, part.detail ?? '', accessLabel(part, status), inside(part.parentId), worry(status));
  };
}

function phrase(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(', ');
}

function worry({ worst }: DiagramStatus): string {
  return worst === undefined
    ? ''
    : `has ${{ error: 'an error', warning: 'a warning', info: 'an info finding' }[worst]}`;
}
