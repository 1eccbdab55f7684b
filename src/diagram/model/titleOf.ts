import { wordIn } from '#core/model/look.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Diagram, DrawnGroup } from './diagram.ts';
import { lookOf } from './lookOf.ts';
import type { DrawingStyle } from './theme.ts';

/** The title of a group: its name. A brief look can title a server by its role alone, except in a scenario that concerns it. */
export function titleOf(
  group: DrawnGroup,
  { titles, status, look }: Pick<Diagram, 'titles' | 'status' | 'look'>,
): string {
  const { roleTitle, failed, cutOff } = status.get(group.elementId) ?? {};
  const isByRole = titles === 'roles' && lookOf(look).isBrief && failed !== true && cutOff === undefined;
  return isByRole && roleTitle !== undefined ? wordIn(look, roleTitle) : group.label;
}

/** The title with which a style draws an element. Undefined if it has no frame, box or row. */
export function drawnTitleOf(diagram: Diagram, style: DrawingStyle, id: ElementId): string | undefined {
  const isOwn = ({ elementId }: { readonly elementId: ElementId }): boolean => elementId === id;
  if (style === 'docs') {
    const group = diagram.groups.find(isOwn);
    return group ? titleOf(group, diagram) : diagram.boxes.find(isOwn)?.label;
  }
  const { frames, cards } = diagram.cards;
  return [...frames, ...cards].find(isOwn)?.title ?? cards.flatMap(({ rows }) => rows).find(isOwn)?.label;
}
