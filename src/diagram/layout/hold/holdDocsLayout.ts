import type { Diagram, DrawnArrow } from '../../model/diagram.ts';
import { titleOf } from '../../model/titleOf.ts';
import type { Layout, LayoutArrow, LayoutBox, Point } from '../layout.ts';
import { wiringOf } from '../layoutJobs.ts';
import { untangle } from '../untangle/untangle.ts';
import { hasSamePlaces } from './hasSamePlaces.ts';

export interface LaidOutDiagram {
  readonly diagram: Diagram;
  readonly layout: Layout;
}

/**
 * Puts the frames and boxes of a docs diagram where they are in the healthy one, and routes the lines that have changed. A box that has failed over
 * stays too, and names its new server. Undefined if the two diagrams have different boxes.
 */
export function holdDocsLayout(own: LaidOutDiagram, healthy: LaidOutDiagram): LaidOutDiagram | undefined {
  const { diagram } = own;
  const parents = new Map(
    [...healthy.diagram.groups, ...healthy.diagram.boxes].map((one) => [one.elementId, one.parentId]),
  );
  const parts = [...diagram.groups, ...diagram.boxes];
  if (parts.length !== parents.size || parts.some(({ elementId }) => !parents.has(elementId))) return undefined;
  const moved = diagram.boxes.filter(({ elementId, parentId }) => parents.get(elementId) !== parentId);
  const movedIds = new Set(moved.map(({ elementId }) => elementId));
  const staying = ({ groups, boxes }: Layout): ReadonlyMap<string, LayoutBox> =>
    new Map(Object.entries({ ...groups, ...boxes }).filter(([id]) => !movedIds.has(id)));
  if (hasSamePlaces(staying(own.layout), staying(healthy.layout))) return own;

  const status = new Map(diagram.status);
  for (const { elementId, parentId } of moved) {
    const server = diagram.groups.find((group) => group.elementId === parentId);
    if (server) status.set(elementId, { ...status.get(elementId), movedTo: titleOf(server, diagram) });
  }
  const layout = { ...healthy.layout, arrows: arrowsBetween(own, healthy) };
  return { diagram: { ...diagram, status }, layout: untangle(layout, wiringOf(diagram)) };
}

/** Reuses the curves of unchanged arrows. Any other arrow runs through the centers of its ends, which makes `untangle` route it. */
function arrowsBetween(own: LaidOutDiagram, healthy: LaidOutDiagram): Layout['arrows'] {
  const linesOf = (diagram: Diagram): { arrow: DrawnArrow; key: string; ends: readonly string[] }[] =>
    wiringOf(diagram).lines.flatMap(({ ends, heads }, at) => {
      const arrow = diagram.arrows[at];
      return arrow
        ? [{ arrow, ends, key: JSON.stringify([ends, heads, arrow.label, arrow.meaning === 'plain' && arrow.id]) }]
        : [];
    });
  const unused = new Map(linesOf(healthy.diagram).map(({ arrow, key }) => [key, healthy.layout.arrows[arrow.id]]));
  const centerOf = (id: string): Point => {
    const { x = 0, y = 0, width = 0, height = 0 } = healthy.layout.boxes[id] ?? healthy.layout.groups[id] ?? {};
    return [x + width / 2, y + height / 2];
  };
  return Object.fromEntries(
    linesOf(own.diagram).map(({ arrow, key, ends }): [string, LayoutArrow] => {
      const known = unused.get(key);
      unused.delete(key);
      const curve = ends.map(centerOf).flatMap((point) => [point, point]);
      return [arrow.id, known ?? { curve, heads: [], lines: own.layout.arrows[arrow.id]?.lines ?? [] }];
    }),
  );
}
