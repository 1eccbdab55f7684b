import { patchElement } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Action, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { displayName } from '#core/rules/formatNames.ts';
import { Arrow } from '../model/elements/index.ts';

export function addArrow(builder: EditBuilder, fromId: ElementId, toId: ElementId, label = ''): void {
  builder.add(Arrow, label, { fromId, toId, direction: 'forward', line: 'solid' });
}

/** Draws a plain arrow between any two elements. */
export function drawArrow(from: ElementBase, to: ElementBase, index: DesignIndex): Verdict {
  if (isA(Arrow, from) || isA(Arrow, to)) return refuse('An arrow cannot start or end at another arrow.');
  if (from === to) return refuse('An element cannot be linked to itself.');
  const ends = `from ${displayName(from, index)} to ${displayName(to, index)}`;
  if (index.by(Arrow, 'fromId', from.id).some(({ toId, name }) => toId === to.id && name === ''))
    return refuse(`There is already an arrow ${ends}. Give it a label before you add another.`);
  const edit = buildEdit(index.catalog, (builder) => addArrow(builder, from.id, to.id));
  return { ...allow(`Add an arrow ${ends}`, edit), isLine: true };
}

export function reverseArrow(arrow: Arrow, index: DesignIndex): Action {
  const edit = buildEdit(index.catalog, (builder) => builder.patch(arrow, { fromId: arrow.toId, toId: arrow.fromId }));
  return { id: 'reverse', label: 'Reverse the arrow', edit };
}

/** Attaches the arrows at one element to another. */
export function moveArrowEnds(builder: EditBuilder, oldId: ElementId, newId: ElementId): void {
  for (const arrow of builder.index.by(Arrow, 'fromId', oldId)) builder.patch(arrow, { fromId: newId });
  for (const arrow of builder.index.by(Arrow, 'toId', oldId)) builder.patch(arrow, { toId: newId });
}

export function moveArrowEnd(arrow: Arrow, end: 0 | 1, target: ElementBase, index: DesignIndex): Verdict {
  if (isA(Arrow, target)) return refuse('An arrow cannot start or end at another arrow.');
  if ([arrow.fromId, arrow.toId].includes(target.id)) return refuse(`The arrow is already attached to ${target.name}.`);
  return allow(`Attach the arrow to ${displayName(target, index)}`, (design) =>
    patchElement(design, arrow.id, { [end === 0 ? 'fromId' : 'toId']: target.id }),
  );
}
