import { distance } from '#diagram/layout/geometry.ts';
import { stopsOnLine } from '#diagram/layout/routes/placeLabel.ts';
import { measureText } from '#formats/measureText.ts';
import { appearanceVerdict, lineTarget } from '../../state/appearance.ts';
import { GRAPHVIZ_PLACES } from '../../state/diagramStyle.ts';
import { locateLine } from '../../state/selectedLine.ts';
import type { Gesture } from './gesture.ts';
import type { Pointer } from './placeArrivals.ts';
import { refusal, type GesturePlan } from './planGesture.ts';

/** In points: the size of the mark on the line, and the least room that a label needs to move in. */
const [MARK, LEEWAY] = [8, 40];

/** Plans to move the label of a line to the point of the line that is nearest to the pointer. */
export function planSlide({ drawing, point }: Pointer, { line, isLabel }: Gesture & { kind: 'slide' }): GesturePlan {
  if (!line) return refusal('Footnotes stay below the diagram. To place a note, select its element and add a callout.');
  const { tile, item } = locateLine(drawing, line) ?? {};
  const points = item?.connector?.points;
  if (!isLabel || !tile || !points)
    return refusal('Lines are routed automatically. Move the boxes at its ends instead.');
  if (!drawing.layout()) return refusal(GRAPHVIZ_PLACES);
  const [first = [0, 0], second = first] = points;
  const widths = item.shapes.map((shape) => (shape.tag === 'text' ? measureText(shape.text, shape.fontSize) : 0));
  const taken = first[1] === second[1] ? Math.max(...widths) : 0;
  const pointer = [point.x - tile.x, point.y - tile.y] as const;
  const [nearest] = stopsOnLine(points).sort((a, b) => distance(a.point, pointer) - distance(b.point, pointer));
  if (!nearest || (points.length === 2 && distance(first, second) < taken + LEEWAY))
    return refusal('The label fills its line, so it cannot move along it.');
  const { keys, name } = lineTarget(line);
  const [x, y] = nearest.point;
  return {
    targetId: undefined,
    verdict: appearanceVerdict(`Move the label along ${name}`, keys, { labelAt: nearest.share }),
    hint: 'Move the label along its line',
    landing: { x: tile.x + x - MARK / 2, y: tile.y + y - MARK / 2, width: MARK, height: MARK },
  };
}
