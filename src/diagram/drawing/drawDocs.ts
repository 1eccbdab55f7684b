import type { ElementId } from '#core/model/element.ts';
import { hasCenteredTitles } from '../graphs/docsGraph.ts';
import type { Layout, Rect } from '../layout/layout.ts';
import type { Diagram, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { dottedArrowsOf } from '../model/findInterrupted.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import type { Palette } from '../model/theme.ts';
import { titleOf } from '../model/titleOf.ts';
import { describeFinding } from './drawBadge.ts';
import type { DrawingItem } from './drawing.ts';
import { drawPlainArrow, drawPlainBox, drawPlainGroup, type RenderContext } from './plain.ts';

/** The items of a diagram in the docs style, in painting order. */
export function drawDocs(layout: Layout, diagram: Diagram, palette: Palette): DrawingItem[] {
  const label = createLabeler(diagram);
  const look = (id: ElementId, title: string): RenderContext => ({
    palette,
    title,
    isOutlined: diagram.frames === 'outlined',
    isRounded: (diagram.lines ?? 'curved') === 'curved',
    status: diagram.status.get(id) ?? {},
  });
  const groupIds = new Set(diagram.groups.map((group) => group.elementId));
  const keyOf = (id: ElementId): string => `${groupIds.has(id) ? 'group' : 'box'} ${id}`;
  const placeOf = (part: DrawnGroup | DrawnBox, { x, y, width, height }: Rect): Omit<DrawingItem, 'shapes'> => ({
    key: keyOf(part.elementId),
    elementId: part.elementId,
    kind: part.part,
    label: label(part),
    frame: { x, y, width, height },
    ...(part.parentId !== undefined && { parentKey: keyOf(part.parentId) }),
  });
  const isCentered = hasCenteredTitles(diagram);
  const groups = diagram.groups.flatMap((group): DrawingItem[] => {
    const place = layout.rects.get(group.elementId);
    const context = look(group.elementId, titleOf(group, diagram));
    return place ? [{ ...placeOf(group, place), shapes: drawPlainGroup(group, place, context, isCentered) }] : [];
  });
  const arrows = dottedArrowsOf(diagram).flatMap((arrow): DrawingItem[] => {
    const place = layout.routes.get(arrow.id);
    if (!place) return [];
    const { elementId, from, to, toBorderOf, heads } = arrow;
    const { points } = place;
    const connector = { fromKey: keyOf(from), toKey: keyOf(toBorderOf ?? to), points, heads };
    const shapes = drawPlainArrow(arrow, place, look(elementId, arrow.label ?? ''));
    return [
      {
        key: `arrow ${arrow.id}`,
        elementId,
        alsoIds: arrow.alsoIds ?? [],
        kind: 'arrow',
        label: label(arrow),
        shapes,
        connector,
      },
    ];
  });
  const boxes = diagram.boxes.flatMap((box): DrawingItem[] => {
    const place = layout.rects.get(box.elementId);
    return place ? [{ ...placeOf(box, place), shapes: drawPlainBox(box, place, look(box.elementId, box.label)) }] : [];
  });
  return [...groups, ...arrows, ...boxes];
}

const VERBS: Partial<Record<DrawnArrow['meaning'], string>> = { dependency: 'depends on', member: 'includes' };

/** Creates the accessible label of a part: its name, state, location and findings. */
function createLabeler(diagram: Diagram): (part: DrawnGroup | DrawnBox | DrawnArrow) => string {
  const names = new Map([
    ...diagram.groups.map((group) => [group.elementId, titleOf(group, diagram)] as const),
    ...diagram.boxes.map((box) => [box.elementId, box.label] as const),
  ]);
  const inside = (id: ElementId | undefined): string => (id === undefined ? '' : `in ${names.get(id) ?? ''}`);
  return (part) => {
    const status = diagram.status.get(part.elementId) ?? {};
    if (part.part === 'arrow') {
      const ends = `${names.get(part.from) ?? ''} ${VERBS[part.meaning] ?? 'to'} ${names.get(part.to) ?? ''}`;
      const state = isSketchArrow(part) && part.isCut === true ? 'broken' : '';
      return phrase(part.label ?? '', ends, state, names.has(part.elementId) ? '' : describeFinding(status.worst));
    }
    if (part.part === 'group') {
      return phrase(titleOf(part, diagram), roleLabel(status), inside(part.parentId), describeFinding(status.worst));
    }
    return phrase(
      part.label,
      part.detail ?? '',
      accessLabel(part, status),
      inside(part.parentId),
      describeFinding(status.worst),
    );
  };
}

function phrase(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(', ');
}
