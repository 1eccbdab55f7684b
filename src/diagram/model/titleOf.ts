import type { ElementId } from '#core/model/element.ts';
import type { Diagram, DrawnGroup } from './diagram.ts';
import type { DrawingStyle } from './theme.ts';

/** The title of a group: its name, or the server's role if the diagram titles servers by role. */
export function titleOf(group: DrawnGroup, { titles, status }: Pick<Diagram, 'titles' | 'status'>): string {
  const role = status.get(group.elementId)?.roleTitle;
  return titles === 'roles' && role !== undefined ? role : group.label;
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
