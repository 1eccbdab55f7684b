import { memoize } from '../../core/lazy.ts';
import { drawDocs } from '../drawing/drawDocs.ts';
import type { Layout } from '../layout/layout.ts';
import { docsJob } from '../layout/layoutJobs.ts';
import { siblingKey } from '../model/nestParts.ts';
import { withWorst } from '../model/placeFindings.ts';
import type { DiagramSection } from '../model/sections.ts';
import { positionOf, splitDiagram } from '../model/splitDiagram.ts';
import { measureBoxes, type PlacedTile, type Tile } from './tile.ts';

/** The tiles of a section in the docs style. */
export function docsTiles(section: DiagramSection): Tile[] {
  return splitDiagram(section.diagram).flatMap((part): Tile[] => {
    const nested = [...part.groups, ...part.boxes];
    const [first] = nested;
    if (!first) return [];
    const place = (layout: Layout): PlacedTile => ({
      bounds: { x: 0, y: 0, width: layout.width, height: layout.height },
      boxes: measureBoxes(Object.values(layout.boxes)),
      draw: (palette, findings) => drawDocs(layout, { ...part, status: withWorst(part.status, findings) }, palette),
    });
    return [
      {
        section,
        // As in `splitDiagram`, the parts without a group come last.
        sortKey: { numbers: [first.part === 'group' ? 0 : 1, ...siblingKey(first).numbers], id: first.elementId },
        position: positionOf(part),
        job: docsJob(part),
        boxIds: nested.map(({ elementId }) => elementId),
        lineIds: part.arrows.map(({ elementId }) => elementId),
        place: memoize(place),
      },
    ];
  });
}
