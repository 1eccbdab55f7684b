import { joinNames } from '#core/rules/formatNames.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Diagram, DrawnArrow } from '../model/diagram.ts';
import { findInterrupted } from '../model/findInterrupted.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { accessLabel, roleLabel } from '../model/statusLabels.ts';
import { titleOf } from '../model/titleOf.ts';

/** The text alternative of a diagram in the docs style: groups with their contents, ungrouped boxes, replication, and then dependencies and arrows. */
export function describeDiagram(diagram: Diagram): readonly string[] {
  const { groups, boxes, arrows, status } = diagram;
  const names = new Map([...groups, ...boxes].map((part) => [part.elementId, part.label]));
  const { boxesIn, groupsIn } = diagramTree(diagram);
  const sentences = groups.map((group) => {
    const held = boxesIn(group.elementId)
      .filter(({ isStandby }) => !isStandby)
      .map((box) => withWord(box.name ?? box.label, accessLabel(box, status.get(box.elementId) ?? {})));
    const inner = groupsIn(group.elementId).map((other) => titleOf(other, diagram));
    const title = titleOf(group, diagram);
    // Replication is described with server names, even if the diagram titles servers by role.
    const name = title === group.label ? '' : group.label;
    const who = withWord(title, [name, roleLabel(status.get(group.elementId) ?? {})].filter(Boolean).join(', '));
    const content = [...inner, ...held];
    return content.length === 0 ? `${who} is empty.` : `${who} contains ${content.join(', ')}.`;
  });
  const apart = boxes
    .filter((box) => box.parentId === undefined)
    .map((box) => withWord(box.name ?? box.label, accessLabel(box, status.get(box.elementId) ?? {})));
  if (apart.length > 0) sentences.push(`${joinNames(apart)} ${apart.length === 1 ? 'is' : 'are'} not in any group.`);
  const homes = new Map(boxes.map((box) => [box.elementId, names.get(box.parentId ?? '')]));
  const disks = new Set(boxes.filter(({ shape }) => shape === 'disk').map(({ elementId }) => elementId));
  // The subject of a line tells the disks of a server apart better than their names do.
  const place = (id: string): string =>
    [disks.has(id) ? '' : names.get(id), homes.get(id)].filter(Boolean).join(' on ');
  const interrupted = findInterrupted(diagram);
  const lines = arrows
    .filter((arrow) => arrow.meaning === 'replication')
    .map((arrow) => {
      const { label = 'Replication', subject, heads, from, to } = arrow;
      const [start, end] = [place(from), place(to)];
      const ways = heads === 'both' ? `between ${start} and ${end}` : `from ${start} to ${end}`;
      return `${label}${subject === undefined ? '' : ` of ${subject}`} ${ways}${interrupted.has(arrow) ? ' is interrupted' : ''}.`;
    });
  const sketched = arrows.filter(isSketchArrow).map((arrow) => describeSketchArrow(arrow, names));
  return [...sentences, ...lines, ...sketched];
}

function describeSketchArrow(arrow: DrawnArrow, names: ReadonlyMap<string, string>): string {
  const { meaning, label = '', heads, isCut } = arrow;
  const [from, to] = [names.get(arrow.from) ?? '', names.get(arrow.to) ?? ''];
  if (meaning !== 'plain') {
    return `${from} ${meaning === 'member' ? 'includes' : 'depends on'} ${withWord(to, isCut === true ? 'unavailable' : '')}.`;
  }
  return `${withWord(heads === 'forward' ? `Arrow from ${from} to ${to}` : `Line between ${from} and ${to}`, label)}.`;
}

function withWord(text: string, word: string): string {
  return word === '' ? text : `${text} (${word})`;
}
