import type { ElementId } from '#core/model/element.ts';
import type { Diagram, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { dottedArrowsOf, findInterrupted } from '../model/findInterrupted.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import { titleOf } from '../model/titleOf.ts';
import { describeFinding } from './drawBadge.ts';
import { VERBS, type LineSubject, type Subject, type Subjects } from './drawing.ts';

/** The keys and accessible labels of the Graphviz style. */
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
