import type { ElementId } from '#core/model/element.ts';
import { hasCenteredTitles } from '../graphs/docsGraph.ts';
import type { Layout, Rect } from '../layout/layout.ts';
import type { Diagram, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { dottedArrowsOf, findInterrupted } from '../model/findInterrupted.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import type { Palette } from '../model/theme.ts';
import { titleOf } from '../model/titleOf.ts';
import { describeFinding } from './drawBadge.ts';
import { VERBS, type DrawingItem, type LineSubject, type Shape, type Subject, type Subjects } from './drawing.ts';
import { drawPlainArrow, drawPlainBox, drawPlainGroup, type RenderContext } from './plain.ts';

/** The items of a diagram in the docs style, in painting order. */
export function drawDocs(layout: Layout, diagram: Diagram, palette: Palette): DrawingItem[] {
  const { frames, boxes, lines } = docsSubjects(diagram);
  const look = (id: ElementId, title: string): RenderContext => ({
    palette,
    title,
    isOutlined: diagram.frames === 'outlined',
    isRounded: (diagram.lines ?? 'curved') === 'curved',
    status: diagram.status.get(id) ?? {},
  });
  const itemOf = (
    { part, elementId, parentId }: DrawnGroup | DrawnBox,
    draw: (place: Rect) => Shape[],
  ): DrawingItem[] => {
    const [subject, place] = [(part === 'group' ? frames : boxes).get(elementId), layout.rects.get(elementId)];
    if (!subject || !place) return [];
    const [{ x, y, width, height }, parent] = [place, frames.get(parentId ?? '')];
    return [
      { ...subject, frame: { x, y, width, height }, ...(parent && { parentKey: parent.key }), shapes: draw(place) },
    ];
  };
  const isCentered = hasCenteredTitles(diagram);
  return [
    ...diagram.groups.flatMap((group) =>
      itemOf(group, (place) =>
        drawPlainGroup(group, place, look(group.elementId, titleOf(group, diagram)), isCentered),
      ),
    ),
    ...dottedArrowsOf(diagram).flatMap((arrow): DrawingItem[] => {
      const [line, place] = [lines.get(arrow.id), layout.routes.get(arrow.id)];
      if (!line || !place) return [];
      const { ends, ...subject } = line;
      const shapes = drawPlainArrow(arrow, place, look(arrow.elementId, arrow.label ?? ''));
      return [{ ...subject, shapes, connector: { ...ends, points: place.points } }];
    }),
    ...diagram.boxes.flatMap((box) => itemOf(box, (place) => drawPlainBox(box, place, look(box.elementId, box.label)))),
  ];
}

/** The keys and accessible labels of the docs style. */
export function docsSubjects(diagram: Diagram): Subjects {
  const wordsOf = createLabeler(diagram);
  const groupIds = new Set(diagram.groups.map((group) => group.elementId));
  const keyOf = (id: ElementId): string => `${groupIds.has(id) ? 'group' : 'box'} ${id}`;
  const subjectOf = (part: DrawnGroup | DrawnBox): [ElementId, Subject] => {
    const { elementId } = part;
    return [elementId, { key: keyOf(elementId), elementId, kind: part.part, ...wordsOf(part) }];
  };
  const lineOf = (arrow: DrawnArrow): [string, LineSubject] => {
    const { id, elementId, alsoIds = [], mergedIds, from, to, toBorderOf, heads } = arrow;
    const ends = { fromKey: keyOf(from), toKey: keyOf(toBorderOf ?? to), heads };
    return [id, { key: `arrow ${id}`, elementId, alsoIds, mergedIds, kind: 'arrow', ...wordsOf(arrow), ends }];
  };
  return {
    frames: new Map(diagram.groups.map(subjectOf)),
    boxes: new Map(diagram.boxes.map(subjectOf)),
    rows: new Map(),
    lines: new Map(dottedArrowsOf(diagram).map(lineOf)),
  };
}

/** Creates the accessible label of a part: its name, state, location and findings. */
function createLabeler(
  diagram: Diagram,
): (part: DrawnGroup | DrawnBox | DrawnArrow) => Pick<Subject, 'label' | 'state' | 'verb'> {
  const names = new Map([
    ...diagram.groups.map((group) => [group.elementId, titleOf(group, diagram)] as const),
    ...diagram.boxes.map((box) => [box.elementId, box.label] as const),
  ]);
  const inside = (id: ElementId | undefined): string => (id === undefined ? '' : `in ${names.get(id) ?? ''}`);
  const interrupted = new Set([...findInterrupted(diagram)].map(({ id }) => id));
  return (part) => {
    const status = diagram.status.get(part.elementId) ?? {};
    if (part.part === 'arrow') {
      const ends = `${names.get(part.from) ?? ''} ${VERBS[part.meaning] ?? 'to'} ${names.get(part.to) ?? ''}`;
      const broken = isSketchArrow(part) && part.isCut === true ? 'broken' : '';
      const finding = names.has(part.elementId) ? '' : describeFinding(status.worst);
      const state = phrase(broken || (interrupted.has(part.id) ? 'interrupted' : ''), finding);
      return { label: phrase(part.label ?? '', ends, broken, finding), state, verb: VERBS[part.meaning] };
    }
    const [name, word] =
      part.part === 'group'
        ? [titleOf(part, diagram), roleLabel(status)]
        : [phrase(part.label, part.detail ?? ''), accessLabel(part, status)];
    const finding = describeFinding(status.worst);
    return { label: phrase(name, word, inside(part.parentId), finding), state: phrase(word, finding) };
  };
}

function phrase(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(', ');
}
