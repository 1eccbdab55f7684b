import type { Diagram } from '../../model/diagram.ts';
import { titleOf } from '../../model/titleOf.ts';
import { distance } from '../geometry.ts';
import type { Layout, LayoutArrow, LayoutBox, Point } from '../layout.ts';
import { wiringOf } from '../layoutJobs.ts';
import { shapeRoute } from '../untangle/shapeRoute.ts';
import { pathOf, untangle, type LineEnds } from '../untangle/untangle.ts';
import { hasSamePlaces } from './hasSamePlaces.ts';

export interface LaidOutDiagram {
  readonly diagram: Diagram;
  readonly layout: Layout;
}

/**
 * Puts the frames and boxes of a docs diagram where they are in the healthy one, and routes the lines that have changed. A box or frame that has failed over
 * stays too, and names its new server. Undefined if the two diagrams have different boxes.
 */
export function holdDocsLayout(own: LaidOutDiagram, healthy: LaidOutDiagram): LaidOutDiagram | undefined {
  const { diagram } = own;
  const parents = new Map(
    [...healthy.diagram.groups, ...healthy.diagram.boxes].map((one) => [one.elementId, one.parentId]),
  );
  const parts = [...diagram.groups, ...diagram.boxes];
  if (parts.length !== parents.size || parts.some(({ elementId }) => !parents.has(elementId))) return undefined;
  const moved = parts.filter(({ elementId, parentId }) => parents.get(elementId) !== parentId);
  const movedIds = new Set(moved.map(({ elementId }) => elementId));
  // Each part comes after the frame around it.
  for (const { elementId, parentId = '' } of parts) if (movedIds.has(parentId)) movedIds.add(elementId);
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

/** Reuses the curves of arrows with the same ends. Any other arrow runs through the centers of its ends, which makes `untangle` route it. */
function arrowsBetween(own: LaidOutDiagram, healthy: LaidOutDiagram): Layout['arrows'] {
  const linesOf = (diagram: Diagram): (LineEnds & { readonly key: string })[] =>
    wiringOf(diagram).lines.map((line, at) => {
      const { label, meaning } = diagram.arrows[at] ?? {};
      return { ...line, key: JSON.stringify([line.ends, label, meaning === 'plain' && line.id]) };
    });
  const unused = new Map(linesOf(healthy.diagram).map((line) => [line.key, line]));
  const centerOf = (id: string): Point => {
    const { x = 0, y = 0, width = 0, height = 0 } = healthy.layout.boxes[id] ?? healthy.layout.groups[id] ?? {};
    return [x + width / 2, y + height / 2];
  };
  return Object.fromEntries(
    linesOf(own.diagram).map(({ id, key, ends, heads }): [string, LayoutArrow] => {
      const before = unused.get(key);
      const known = before && healthy.layout.arrows[before.id];
      unused.delete(key);
      if (known) return [id, before.heads.join() === heads.join() ? known : withHeads(known, heads)];
      const curve = ends.map(centerOf).flatMap((point) => [point, point]);
      return [id, { curve, heads: [], lines: own.layout.arrows[id]?.lines ?? [] }];
    }),
  );
}

/** The same line with other arrowheads, as when replication changes its direction. */
function withHeads(arrow: LayoutArrow, heads: LineEnds['heads']): LayoutArrow {
  const path = pathOf(arrow);
  const tips = [...path.slice(0, 1), ...path.slice(-1)];
  // An arrowhead needs a straight stretch.
  const inner = path.filter((point) => tips.every((tip) => distance(tip, point) > 14));
  return { ...arrow, ...shapeRoute(tips.toSpliced(1, 0, ...inner), { heads, obstacles: [] }, true) };
}
