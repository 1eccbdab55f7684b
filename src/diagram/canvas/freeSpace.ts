import { CANVAS_SIZES } from './canvasSizes.ts';

/** A rectangle on the canvas, in its own pixels. */
export interface Rectangle {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export type Direction = 'down' | 'right' | 'left' | 'up';

const { gap } = CANVAS_SIZES;

/** The box itself if it is clear of the others; else the nearest place in one of the directions where it is. */
export function nearestFreePlace(
  box: Rectangle,
  others: readonly Rectangle[],
  directions: readonly Direction[],
): Rectangle {
  if (!others.some((other) => collide(box, other))) return box;
  const distance = ({ left, top }: Rectangle): number => Math.abs(left - box.left) + Math.abs(top - box.top);
  const places = directions.map((direction) => slide(box, others, direction));
  return places.toSorted((a, b) => distance(a) - distance(b))[0] ?? box;
}

/** Each step passes one obstacle for good, so the loop ends. */
function slide(box: Rectangle, others: readonly Rectangle[], direction: Direction): Rectangle {
  for (let place = box; ;) {
    const current = place;
    const obstacle = others.find((other) => collide(current, other));
    if (!obstacle) return place;
    place = { ...place, ...past(place, obstacle, direction) };
  }
}

function past(box: Rectangle, obstacle: Rectangle, direction: Direction): Partial<Rectangle> {
  return {
    down: { top: obstacle.top + obstacle.height + gap },
    right: { left: obstacle.left + obstacle.width + gap },
    left: { left: obstacle.left - box.width - gap },
    up: { top: obstacle.top - box.height - gap },
  }[direction];
}

/** Whether two boxes overlap or are closer than the smallest gap of the automatic layout. */
function collide(a: Rectangle, b: Rectangle): boolean {
  return (
    a.left < b.left + b.width + gap &&
    b.left < a.left + a.width + gap &&
    a.top < b.top + b.height + gap &&
    b.top < a.top + a.height + gap
  );
}
