import type { ElementId } from '#core/model/element.ts';
import { docsSubjects } from '../drawing/docsSubjects.ts';
import type { Subject } from '../drawing/drawing.ts';
import type { DrawnDot } from './graphvizTiles.ts';
import { shownAs } from './itemsById.ts';

/** The ids of the parts that pass a test, or that show some elements or stand in for them. */
export function findParts(
  { diagram, index }: Omit<DrawnDot, 'layout'>,
  wanted: readonly ElementId[] | ((subject: Subject) => boolean),
): ReadonlySet<string> {
  const { frames, boxes, lines } = docsSubjects(diagram);
  const members = [...boxes].flatMap(([id, { texts }]) => texts.flatMap((one) => (one ? [[id, one] as const] : [])));
  const all = [...frames, ...boxes, ...members, ...lines];
  if (typeof wanted === 'function') return new Set(all.flatMap(([id, subject]) => (wanted(subject) ? id : [])));
  const idsOf = ({ elementId, alsoIds = [] }: Subject): ElementId[] => [elementId, ...alsoIds];
  const [drawn, asLines] = [all, [...lines]].map((some) => new Set(some.flatMap(([, subject]) => idsOf(subject))));
  const isLine = (id: ElementId): boolean => asLines?.has(id) === true;
  const shown = new Set(wanted.map((id) => shownAs(index, id, (one) => drawn?.has(one) === true, isLine)));
  return new Set(all.flatMap(([id, subject]) => (idsOf(subject).some((one) => shown.has(one)) ? id : [])));
}
