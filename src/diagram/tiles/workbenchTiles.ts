import { memoize } from '../../core/lazy.ts';
import type { ElementId } from '../../core/model/element.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import type { Arrangement } from '../cards/arrangement.ts';
import { drawScene } from '../drawing/drawScene.ts';
import type { Layout } from '../layout/layout.ts';
import { withBoxIds, workbenchJob } from '../layout/layoutJobs.ts';
import { placeScene } from '../layout/placeScene.ts';
import { boundsOf } from '../layout/scene.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
import type { DiagramSection } from '../model/sections.ts';
import { measureBoxes, type PlacedTile, type Tile } from './tile.ts';

/** The tiles of a section in the workbench style. */
export function workbenchTiles(section: DiagramSection): Tile[] {
  return arrangeCards(section.diagram.cards).map((part) => toTile(part, section));
}

function toTile(part: Arrangement, section: DiagramSection): Tile {
  const { blocks, edges } = part;
  const { lines = 'curved', frames } = section.diagram;
  const job = workbenchJob(part);
  const cards = blocks.flatMap((block) => [...block.cards, ...block.buses.map((bus) => bus.network)]);
  const rows = cards.flatMap((card) => card.rows.filter((row) => !row.isStandby));
  const links = blocks.flatMap((block) => [...block.links, ...block.buses.flatMap((bus) => bus.links)]);
  return {
    section,
    sortKey: cards[0]?.sortKey ?? { numbers: [], id: '' },
    position: job.position,
    job,
    boxIds: [
      ...blocks.flatMap((block) => block.spans.flatMap((span) => span.frame?.elementId ?? [])),
      ...[...cards, ...rows].flatMap(idsOf),
    ],
    lineIds: [...links, ...edges.map((edge) => edge.link)].flatMap(idsOf),
    place: memoize((layout: Layout): PlacedTile => {
      const scene = placeScene([part], withBoxIds(layout, job), lines);
      const boxes = scene.cards.flatMap((card) =>
        (card.rows.length === 0 ? [card] : card.rows).map(({ rect }) => rect),
      );
      const look = { isOutlined: frames === 'outlined', isRounded: lines === 'curved', hasBadges: false };
      return {
        bounds: boundsOf(scene),
        boxes: measureBoxes(boxes),
        draw: (palette, findings) => drawScene(scene, { ...look, palette, findings }),
      };
    }),
  };
}

function idsOf({ elementId, alsoIds }: Card | Row | Link): ElementId[] {
  return [elementId, ...alsoIds];
}
