import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { CardDiagram } from '../model/cardDiagram.ts';
import type { Diagram, DiagramStatus, DrawnBox } from '../model/diagram.ts';
import { diagramTree } from '../model/diagramTree.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import { textsOf, type PictureBox, type PictureFrame, type PictureLine } from '../picture/picture.ts';
import { pictureOf } from '../picture/pictureOf.ts';
import { describeFinding } from './drawBadge.ts';
import { VERBS, type BoxSubject, type LineSubject, type Subject, type Subjects } from './drawing.ts';

/** The keys and accessible labels of the Graphviz style: the texts, state, location and findings of each part. `findings` replace those of the diagram. */
export function docsSubjects(diagram: Diagram, findings?: CardDiagram['findings']): Subjects {
  const picture = pictureOf(diagram);
  const { groupOf, boxOf } = diagramTree(picture);
  const statusOf = (id: ElementId): DiagramStatus => diagram.status.get(id) ?? {};
  const findingOf = (id: ElementId): string => describeFinding(findings ? findings.get(id) : statusOf(id).worst);
  const groupIds = new Set(diagram.boxes.flatMap(({ elementId, isGroup }) => (isGroup ? elementId : [])));
  const keyOf = (id: ElementId): string => `${groupOf(id) || groupIds.has(id) ? 'group' : 'box'} ${id}`;
  const nameOf = (id: ElementId): string => groupOf(id)?.title ?? boxOf(id)?.label ?? '';
  const subjectOf = (
    part: PictureFrame | DrawnBox,
    texts: readonly string[],
    word: string,
    elementId = part.elementId,
  ): Subject => {
    const { parentId } = part;
    const isStandby = part.part === 'box' && part.isStandby === true;
    const finding = isStandby ? '' : findingOf(elementId);
    const place = parentId === undefined ? '' : `in ${nameOf(parentId)}`;
    // The drawn text comes first, for voice control.
    const label = phrase(
      ...texts,
      texts.includes(word) ? '' : word,
      part.part === 'box' ? (part.detail ?? '') : '',
      place,
      finding,
    );
    return { key: keyOf(part.elementId), elementId, kind: part.part, label, state: phrase(word, finding), isStandby };
  };
  const boxSubject = (box: PictureBox): BoxSubject => {
    const texts = textsOf(box);
    const linesOf = groupBy(texts, ({ part }) => part);
    const partSubject = (part: DrawnBox): Subject => {
      const word = box.word || accessLabel(part, statusOf(part.of ?? part.elementId));
      return subjectOf(part, linesOf.get(part)?.map(({ text }) => text) ?? [], word, part.of);
    };
    const members = new Map(box.members.map((part) => [part, partSubject(part)]));
    return { ...partSubject(box), texts: texts.map(({ part }) => members.get(part)) };
  };
  const lineSubject = (line: PictureLine): LineSubject => {
    const { id, elementId, alsoIds = [], mergedIds, from, to, heads, meaning, role } = line;
    const broken = isSketchArrow(line) && line.isCut === true ? 'broken' : '';
    const finding = boxOf(elementId) || groupOf(elementId) ? '' : findingOf(elementId);
    return {
      key: `arrow ${id}`,
      elementId,
      alsoIds,
      mergedIds,
      kind: 'arrow',
      label: phrase(line.label ?? '', `${nameOf(from)} ${VERBS[meaning] ?? 'to'} ${nameOf(to)}`, broken, finding),
      state: phrase(broken || (role === 'interrupted' ? role : ''), finding),
      verb: VERBS[meaning],
      ends: { fromKey: keyOf(from), toKey: keyOf(to), heads },
    };
  };
  return {
    frames: new Map(
      picture.groups.map((one) => [
        one.elementId,
        subjectOf(one, [one.title, ...one.remarks], roleLabel(statusOf(one.elementId))),
      ]),
    ),
    boxes: new Map(picture.boxes.map((box) => [box.elementId, boxSubject(box)])),
    lines: new Map(picture.lines.map((line) => [line.id, lineSubject(line)])),
  };
}

function phrase(...words: readonly string[]): string {
  return words.filter((word) => word !== '').join(', ');
}
