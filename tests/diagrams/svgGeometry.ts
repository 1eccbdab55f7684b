// Measures an exported SVG. It reads only the file, and takes text widths from the font itself, not from the layout code.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { loadResvg } from '../../src/api/loadResvg.ts';
import { memoize, memoizeText } from '../../src/core/lazy.ts';

type Point = readonly [number, number];
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A line, as a polyline close to its curve. Bus lines count as lines. */
interface Line {
  readonly id: string;
  readonly points: readonly Point[];
  readonly isBus: boolean;
}

export interface Picture {
  readonly view: Rect;
  /** The first rectangle of each frame, card and row, by SVG id. */
  readonly boxes: ReadonlyMap<string, Rect>;
  /** The ids of the boxes that have the round corners of a frame. */
  readonly frames: ReadonlySet<string>;
  readonly lines: readonly Line[];
  readonly texts: readonly { readonly id: string; readonly text: string; readonly rect: Rect }[];
}

const require = createRequire(import.meta.url);
const fontBuffers = [400, 700].map((weight) =>
  readFileSync(require.resolve(`@fontsource/arimo/files/arimo-latin-${weight}-normal.woff2`)),
);
const { Resvg } = await loadResvg();
const inks = new Map<string, Rect>();

/** The box around the glyphs of a text element that is placed at the origin. Arimo has the metrics of Helvetica. */
function inkOf(element: string): Rect {
  const text = element.replace(/ [xy]="[^"]*"| fill="[^"]*"/g, '');
  if (!inks.has(text)) {
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" font-family="Arimo">${text}</svg>`;
    const renderer = new Resvg(svg, { font: { fontBuffers, defaultFontFamily: 'Arimo' } });
    const { x = 0, y = 0, width = 0, height = 0 } = renderer.getBBox() ?? {};
    renderer.free();
    inks.set(text, { x, y, width, height });
  }
  return inks.get(text)!;
}

const attribute = (element: string, name: string) => Number(new RegExp(` ${name}="([^"]*)"`).exec(element)?.[1]);

const STEPS = [1, 2, 3, 4, 5, 6, 7, 8].map((step) => step / 8);

function flatten(path: string): Point[] {
  const numbers = path.match(/-?\d+(?:\.\d+)?/g)!.map(Number);
  const controls = numbers.flatMap((x, at): Point[] => (at % 2 === 0 ? [[x, numbers[at + 1]!]] : []));
  const points = [controls[0]!];
  for (let at = 0; at + 3 < controls.length; at += 3) {
    for (const t of STEPS) {
      const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t * t * (1 - t), t ** 3];
      const sum = (axis: 0 | 1) => weights.reduce((total, weight, n) => total + weight * controls[at + n]![axis], 0);
      points.push([sum(0), sum(1)]);
    }
  }
  return points;
}

export function readPicture(svg: string): Picture {
  const [x, y, width, height] = /viewBox="([^"]*)"/.exec(svg)![1]!.split(' ').map(Number) as [
    number,
    number,
    number,
    number,
  ];
  const picture = {
    view: { x, y, width, height },
    boxes: new Map<string, Rect>(),
    frames: new Set<string>(),
    lines: [] as Line[],
    texts: [] as Picture['texts'][number][],
  };
  for (const [, id = '', body = ''] of svg.matchAll(/<g id="([^"]*)">([\s\S]*?)<\/g>/g)) {
    // Icons are the paths with a transform.
    const path = [...body.matchAll(/<path d="([^"]*)"([^>]*)>/g)].find((match) => !match[2]!.includes('transform'));
    const rect = /<rect [^>]*>/.exec(body)?.[0];
    if (path) picture.lines.push({ id, points: flatten(path[1]!), isBus: !id.startsWith('arrow-') });
    if (rect && !id.startsWith('caption-')) {
      const [left, top, wide, high] = ['x', 'y', 'width', 'height'].map((name) => attribute(rect, name));
      picture.boxes.set(id, { x: left!, y: top!, width: wide!, height: high! });
      if (id.startsWith('group-') && attribute(rect, 'rx') === 10) picture.frames.add(id);
    }
    for (const [element, text = ''] of body.matchAll(/<text [^>]*>([^<]*)<\/text>/g)) {
      const ink = inkOf(element);
      picture.texts.push({
        id,
        text,
        rect: { ...ink, x: ink.x + attribute(element, 'x'), y: ink.y + attribute(element, 'y') },
      });
    }
  }
  return picture;
}

const segmentsOf = memoize(({ points }: Line) => points.slice(1).map((to, at) => [points[at]!, to] as const));
/** A rectangle around a line, with a margin. The exact tests are skipped for what lies outside. */
const boundsOf = memoize(({ points }: Line): Rect => {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return grow({ x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y }, 3);
});
const grow = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});
const holds = ({ x, y, width, height }: Rect, [px, py]: Point) =>
  px >= x && px <= x + width && py >= y && py <= y + height;
const contains = (outer: Rect, { x, y, width, height }: Rect) =>
  holds(outer, [x, y]) && holds(outer, [x + width, y + height]);
const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const elementIdOf = memoizeText((svgId: string) => svgId.replace(/^\w+-/, ''));
const gap = (a: Point, b: Point) => Math.hypot(a[0] - b[0], a[1] - b[1]);
const endsOf = ({ points }: Line) => [points[0]!, points.at(-1)!] as const;

function intersection([a, b]: readonly [Point, Point], [c, d]: readonly [Point, Point]): Point | undefined {
  const [r, s] = [[b[0] - a[0], b[1] - a[1]] as const, [d[0] - c[0], d[1] - c[1]] as const];
  const cross = r[0] * s[1] - r[1] * s[0];
  if (Math.abs(cross) < 1e-9) return undefined;
  const t = ((c[0] - a[0]) * s[1] - (c[1] - a[1]) * s[0]) / cross;
  const u = ((c[0] - a[0]) * r[1] - (c[1] - a[1]) * r[0]) / cross;
  return t >= -1e-6 && t <= 1 + 1e-6 && u >= -1e-6 && u <= 1 + 1e-6 ? [a[0] + t * r[0], a[1] + t * r[1]] : undefined;
}

function passes(line: Line, rect: Rect): boolean {
  if (!overlap(boundsOf(line), rect)) return false;
  const { x, y, width, height } = rect;
  const corners: Point[] = [
    [x, y],
    [x + width, y],
    [x + width, y + height],
    [x, y + height],
  ];
  const sides = corners.map((corner, at) => [corner, corners[(at + 1) % 4]!] as const);
  return segmentsOf(line).some(
    (segment) => holds(rect, segment[0]) || sides.some((side) => intersection(segment, side)),
  );
}

/** The pairs of lines that cross. A line that ends on a bus joins it. */
export function crossings({ lines }: Picture): string[] {
  return lines.flatMap((one, at) =>
    lines.slice(at + 1).flatMap((other) => {
      const junctions = one.isBus ? endsOf(other) : other.isBus ? endsOf(one) : [];
      const isCrossing = (point: Point | undefined) => point && junctions.every((end) => gap(end, point) > 1);
      const crosses = segmentsOf(one).some((a) => segmentsOf(other).some((b) => isCrossing(intersection(a, b))));
      return crosses ? [`${one.id} crosses ${other.id}`] : [];
    }),
  );
}

/** A line may be half as long again as the right-angled path between its ends, plus 40 points. */
const DETOUR = { factor: 1.5, slack: 40 };
/** A line stops this far from its box where it has an arrowhead. */
const ARROWHEAD = 8;

/** Everything that makes a diagram unfit for a document, other than crossings. */
export function defects({ view, boxes, frames, lines, texts }: Picture): string[] {
  const found: string[] = [];
  const all = [...boxes];
  const isFrame = (id: string, rect: Rect) =>
    all.some(
      ([other, inner]) =>
        other !== id &&
        (other.startsWith('group-') || frames.has(id)) &&
        inner.width < rect.width &&
        contains(rect, inner),
    );
  for (const line of lines) {
    const [start, end] = endsOf(line);
    for (const [id, rect] of boxes) {
      if (id === line.id || !passes(line, grow(rect, -1))) continue;
      // A line is related to the frames around its ends, but must stay out of every card and row.
      const isRelated = isFrame(id, rect) && [start, end].some((point) => holds(grow(rect, ARROWHEAD), point));
      if (!isRelated) found.push(`${line.id} passes through ${id}`);
    }
    for (const { id, text, rect } of texts) {
      const isOwnBadge = id === line.id && /^[i!]$/.test(text);
      if (!isOwnBadge && passes(line, grow(rect, 1))) found.push(`${line.id} passes through "${text}"`);
    }
    const length = segmentsOf(line).reduce((sum, [from, to]) => sum + gap(from, to), 0);
    const direct = Math.abs(start[0] - end[0]) + Math.abs(start[1] - end[1]);
    if (length > DETOUR.factor * direct + DETOUR.slack)
      found.push(`${line.id} is ${Math.round(length)} long, not ${Math.round(direct)}`);
  }
  texts.forEach(({ id, text, rect }, at) => {
    if (!contains(view, rect)) found.push(`"${text}" is outside the image`);
    if (/\S…$/.test(text)) found.push(`"${text}" is cut`);
    for (const other of texts.slice(at + 1))
      if (overlap(rect, other.rect)) found.push(`"${text}" overlaps "${other.text}"`);
    // A badge sits on a corner.
    if (/^[i!]$/.test(text)) return;
    const ownerId = id.startsWith('arrow-') ? undefined : elementIdOf(id);
    for (const [boxId, box] of boxes) {
      const isOwn = elementIdOf(boxId) === ownerId;
      if ((isOwn || overlap(box, rect)) && !contains(box, rect)) found.push(`"${text}" crosses the border of ${boxId}`);
    }
  });
  all.forEach(([id, rect], at) => {
    for (const [otherId, other] of all.slice(at + 1)) {
      const isNested = contains(grow(rect, 0.1), other) || contains(grow(other, 0.1), rect);
      if (!isNested && overlap(grow(rect, -0.1), other)) found.push(`${id} overlaps ${otherId}`);
    }
  });
  return found;
}
