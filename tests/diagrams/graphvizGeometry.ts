import type { Design } from '../../src/core/model/design.ts';
import { pictureOf } from '../../src/diagram/picture/pictureOf.ts';
import { groupBy } from '../../src/core/model/groupBy.ts';
import { diagramDot } from '../../src/diagram/dot/diagramDot.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { diagramTree } from '../../src/diagram/model/diagramTree.ts';
import { engine } from '../../src/engine/engine.ts';
import type { DotStatement } from '../../src/formats/dot/dotAst.ts';
import { KOLAB_FIGURES } from '../support/kolabGraphs.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { ORDINARY } from './ordinaryDesigns.ts';
import { DRAWN } from './drawnDesigns.ts';

const drawn = (design: Design): Diagram => engine.draw(engine.analyze(design), []);

/** The line from its web tier to its directory has to go around the mail store. */
const EXEMPT = ['kolab-tiers'];

/** The diagrams whose picture has no defect at all. */
export const PICTURES: readonly (readonly [name: string, diagramOf: () => Diagram])[] = [
  ...[...TEMPLATES.filter(([id]) => !EXEMPT.includes(id)), ...Object.entries(DRAWN)].map(
    ([id, design]) => [id, () => drawn(design)] as const,
  ),
  ...Object.entries(ORDINARY).map(([id, designOf]) => [id, () => drawn(designOf())] as const),
  ...KOLAB_FIGURES.map(
    ({ template: id }) => [`${id} in the Kolab look`, () => drawn({ ...templateNamed(id), look: 'kolab' })] as const,
  ),
  ...['groupware', 'ha-nfs', 'drbd-two-sites'].map((id) => {
    const failure = [{ type: 'fail', elementId: 'server-alice' }] as const;
    return [`${id} without alice`, () => engine.draw(engine.analyze(templateNamed(id), failure), [])] as const;
  }),
];

export type Point = readonly [number, number];

export interface Operation {
  readonly op: string;
  readonly points?: readonly Point[];
  readonly rect?: readonly [x: number, y: number, halfWidth: number, halfHeight: number];
  readonly pt?: Point;
  readonly width?: number;
  readonly align?: string;
  readonly text?: string;
}

interface Drawn {
  readonly style?: string;
  readonly _draw_?: readonly Operation[];
  readonly _ldraw_?: readonly Operation[];
  readonly _tldraw_?: readonly Operation[];
}

/** What `dot -Tjson` prints. */
export interface Graph {
  readonly bb: string;
  readonly objects?: readonly (Drawn & { readonly name: string; readonly class?: string; readonly bb?: string })[];
  readonly edges?: readonly (Drawn & { readonly tail: number; readonly head: number; readonly tailport?: string })[];
}

/** Graphviz counts y upward. */
interface Area {
  readonly name: string;
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
  readonly top: number;
  readonly isRound?: boolean;
}

/** Points along a Bézier curve. */
export function pointsOf(curve: readonly Point[], steps: number): Point[] {
  const points = curve.slice(0, 1);
  for (let at = 0; at + 3 < curve.length; at += 3) {
    for (let step = 1; step <= steps; step += 1) {
      const t = step / steps;
      const weights = [(1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t * t * (1 - t), t ** 3];
      const along = (axis: 0 | 1): number => weights.reduce((sum, weight, n) => sum + weight * curve[at + n]![axis], 0);
      points.push([along(0), along(1)]);
    }
  }
  return points;
}

function areaAround(name: string, points: readonly Point[]): Area {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  return { name, left: Math.min(...xs), right: Math.max(...xs), bottom: Math.min(...ys), top: Math.max(...ys) };
}

function shapeOf(name: string, { _draw_: operations = [] }: Drawn): Area {
  const [x, y, width, height] = operations.find(({ rect }) => rect)?.rect ?? [];
  if (x === undefined)
    return areaAround(
      name,
      operations.flatMap(({ points }) => points ?? []),
    );
  return { name, left: x - width!, right: x + width!, bottom: y! - height!, top: y! + height!, isRound: true };
}

/** The texts without the blanks around them. */
function textsOf({ _ldraw_: label = [], _tldraw_: tailLabel = [] }: Drawn): Area[] {
  return [...label, ...tailLabel].flatMap(({ text, pt: [x, y] = [0, 0], width = 0, align }) => {
    if (text === undefined) return [];
    const left = x - (align === 'l' ? 0 : align === 'r' ? width : width / 2);
    const [before, after] = [text.trimStart(), text.trimEnd()].map(({ length }) => 3.5 * (text.length - length));
    return { name: `"${text.trim()}"`, left: left + before!, right: left + width - after!, bottom: y - 1, top: y + 9 };
  });
}

function holds({ left, right, bottom, top, isRound }: Area, [x, y]: Point): boolean {
  const dx = (2 * x - left - right) / (right - left - 2);
  const dy = (2 * y - bottom - top) / (top - bottom - 2);
  return (isRound ? Math.hypot(dx, dy) : Math.max(Math.abs(dx), Math.abs(dy))) < 1;
}

const overlap = (a: Area, b: Area): boolean =>
  a.left < b.right && b.left < a.right && a.bottom < b.top && b.bottom < a.top;
const surrounds = (a: Area, b: Area): boolean =>
  a.left <= b.left && b.right <= a.right && a.bottom <= b.bottom && b.top <= a.top;
const distance = (a: Point, b: Point): number => Math.hypot(a[0] - b[0], a[1] - b[1]);

function namesOf(statements: readonly DotStatement[]): [partId: string, name: string][] {
  return statements.flatMap((one): [string, string][] => {
    if (one.statement !== 'node' && one.statement !== 'subgraph') return [];
    const inner = one.statement === 'subgraph' ? namesOf(one.statements) : [];
    return one.partId === undefined ? inner : [[one.partId, one.name!], ...inner];
  });
}

export function aspectOf({ bb }: Graph): number {
  const [, , width, height] = bb.split(',').map(Number);
  return width! / height!;
}

/** How many lines Graphviz has drawn. */
export function countLines({ edges = [] }: Graph): number {
  return edges.filter(({ _draw_ }) => _draw_?.some(({ op }) => op === 'b')).length;
}

/** What is in the way of a label or a line. */
export function collisionsOf({ objects = [], edges = [] }: Graph): string[] {
  const drawn = objects.filter(({ _draw_, style }) => _draw_ && style !== 'invis');
  const [frames, nodes] = [drawn.filter(({ bb }) => bb), drawn.filter(({ bb }) => !bb)];
  const [borders, boxes] = [frames, nodes].map((some) => some.map((one) => shapeOf(one.name, one))) as [Area[], Area[]];
  const titles = frames.flatMap(textsOf);
  const labels = edges.flatMap(textsOf);
  const lines = edges.flatMap(({ tail, head, _draw_ }) => {
    const points = pointsOf(_draw_?.find(({ op }) => op === 'b')?.points ?? [], 48);
    const ends = [objects[tail]!.name, objects[head]!.name];
    const name = ends.join(' -> ');
    if (points.length === 0 || tail === head) return [];
    const length = points.slice(1).reduce((sum, point, at) => sum + distance(point, points[at]!), 0);
    return [
      ...[...boxes, ...titles]
        .filter((area) => !ends.includes(area.name) && points.some((point) => holds(area, point)))
        .map((area) => `${name} runs through ${area.name}`),
      ...(length > 1.5 * distance(points[0]!, points.at(-1)!) + 20 ? [`${name} makes a detour`] : []),
    ];
  });
  return [
    ...labels.flatMap((label) =>
      [...boxes, ...titles, ...borders.filter((border) => !surrounds(border, label))]
        .filter((area) => overlap(area, label))
        .map(({ name }) => `${label.name} lies on ${name}`),
    ),
    ...lines,
  ];
}

/** The servers that are out of order, and the clients that are not before their storage, in Graphviz's picture of the docs style. */
export function disorderOf(diagram: Diagram, { objects = [] }: Graph): string[] {
  const { statements } = diagramDot(diagram);
  const isVertical = statements.some(
    (one) => one.statement === 'defaults' && new Map(one.attributes).get('rankdir') === 'TB',
  );
  const names = new Map(namesOf(statements));
  const areaOf = (id: string): Area =>
    shapeOf(
      names.get(id)!,
      objects.find(({ name }) => name === names.get(id))!,
    );
  const isAbove = (a: Area, b: Area): boolean => a.bottom >= b.top;
  const isLeft = (a: Area, b: Area): boolean => a.right <= b.left;
  const servers = diagram.groups.filter(({ shape, parentId }) => shape === 'server' && parentId !== undefined);
  const loose = diagram.groups.filter(({ shape, parentId }) => shape === 'server' && parentId === undefined);
  const peers = [
    ...groupBy(servers, ({ parentId }) => parentId).values(),
    ...groupBy(loose, ({ label }) => label.replace(/\d+$/, '')).values(),
  ].flatMap((own) => own.slice(1).map((next, at) => [areaOf(own[at]!.elementId), areaOf(next.elementId)] as const));
  // The servers of a pool are below the volume that they mount.
  const picture = pictureOf(diagram);
  const { pathOf, boxOf } = diagramTree(picture);
  const uses = picture.lines.filter(
    ({ meaning, isLevel, from, to }) =>
      meaning === 'use' && !isLevel && !(boxOf(to)?.shape === 'volume' && pathOf(from).includes(boxOf(to).parentId)),
  );
  return [
    ...peers
      .filter(([a, b]) =>
        isVertical ? isLeft(b, a) && !isAbove(a, b) && !isAbove(b, a) : !isLeft(a, b) && isAbove(b, a),
      )
      .map(([a, b]) => `${b.name} is before ${a.name}`),
    ...uses
      .map(({ from, to }) => [areaOf(from), areaOf(to)] as const)
      .filter(([a, b]) => isVertical && !isAbove(a, b))
      .map(([a, b]) => `${a.name} is not above ${b.name}`),
  ];
}
