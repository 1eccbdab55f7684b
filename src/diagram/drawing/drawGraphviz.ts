import { groupBy } from '#core/model/groupBy.ts';
import type { DotAst, DotStatement } from '#formats/dot/dotAst.ts';
import { distance, pointOnCurve } from '../layout/geometry.ts';
import type { Point, Rect } from '../layout/layout.ts';
import { centerOf } from '../layout/rects.ts';
import type { BoxSubject, Drawing, DrawingItem, Subjects } from './drawing.ts';
import { pointsOf } from './pointsOf.ts';
import type { GraphvizObject, GraphvizPicture } from './readGraphviz.ts';

/** The DOT of a diagram, and what Graphviz made of it. */
export interface GraphvizLayout {
  readonly graph: DotAst;
  readonly picture: GraphvizPicture;
}

/** The number of straight pieces that stand for one piece of a curve in hit tests. */
const STEPS = 4;

/** The distance of a member from the sides of its group's box. */
const INSET = 4;

export function viewOfPicture({ width, height }: GraphvizPicture): Drawing['view'] {
  return { x: 0, y: 0, width, height };
}

/** Gives Graphviz's shapes to the elements that they stand for. It adds, moves and changes none. */
export function drawGraphviz({ graph, picture }: GraphvizLayout, subjects: Subjects): DrawingItem[] {
  const [frames, boxes]: [DrawingItem[], DrawingItem[]] = [[], []];
  const edgeIds: (string | undefined)[] = [];
  const visit = (statement: DotStatement, parent: Pick<DrawingItem, 'parentKey'>): void => {
    if (statement.statement === 'edge') {
      edgeIds.push(statement.partId);
    } else if (statement.statement === 'node') {
      const [subject, drawn] = [subjects.boxes.get(statement.partId ?? ''), picture.nodes.get(statement.name)];
      if (subject && drawn) boxes.push(...withMembers(subject, { ...drawn, ...parent }));
    } else if (statement.statement === 'subgraph') {
      const [subject, drawn] = [
        subjects.frames.get(statement.partId ?? ''),
        picture.clusters.get(statement.name ?? ''),
      ];
      if (subject && drawn) frames.push({ ...subject, ...drawn, ...parent });
      for (const inner of statement.statements) visit(inner, subject ? { parentKey: subject.key } : parent);
    }
  };
  for (const statement of graph.statements) visit(statement, {});
  const places = new Map([...frames, ...boxes].map(({ key, frame }) => [key, frame]));
  const arrows = edgeIds.flatMap((id = '', at): DrawingItem[] => {
    const [line, shapes = []] = [subjects.lines.get(id), picture.edges.get(at + 1)];
    if (!line || shapes[0]?.tag !== 'path') return [];
    const { ends, ...subject } = line;
    const points = leadingFrom(places.get(ends.fromKey), places.get(ends.toKey), flatten(pointsOf(shapes[0])));
    return [{ ...subject, shapes, connector: { ...ends, points } }];
  });
  const notes = {
    key: 'notes',
    elementId: '',
    kind: 'box',
    label: '',
    shapes: picture.label,
    isCaption: true,
  } as const;
  return [...frames, ...boxes, ...arrows, ...(picture.label.length > 0 ? [notes] : [])];
}

/** The lines of a group's members are items of their own, so that each can be selected. */
function withMembers(
  { texts, ...subject }: BoxSubject,
  drawn: GraphvizObject & Pick<DrawingItem, 'parentKey'>,
): DrawingItem[] {
  const lines = drawn.shapes.filter((shape) => shape.tag === 'text');
  const owners = groupBy(drawn.shapes, (shape) => (shape.tag === 'text' ? texts[lines.indexOf(shape)] : undefined));
  return [...owners].map(([member, shapes]) => {
    if (!member) return { ...subject, ...drawn, shapes, isUnwrapped: true };
    const own = shapes.filter((shape) => shape.tag === 'text');
    const [top, bottom] = [Math.min(...own.map(({ y, fontSize }) => y - fontSize)), Math.max(...own.map(({ y }) => y))];
    const frame = {
      x: drawn.frame.x + INSET,
      y: top + 1,
      width: drawn.frame.width - 2 * INSET,
      height: bottom - top + 2,
    };
    return { ...member, ...drawn, shapes, frame, isUnwrapped: true };
  });
}

function flatten(curve: readonly Point[]): Point[] {
  const count = STEPS * Math.floor(curve.length / 3);
  return Array.from({ length: count + 1 }, (_, at) => pointOnCurve(curve, at / count) ?? [0, 0]);
}

/** A statement can name the ends of a line in either order, to rank them. */
function leadingFrom(from: Rect | undefined, to: Rect | undefined, points: readonly Point[]): readonly Point[] {
  const [first, last] = [points[0], points.at(-1)];
  if (!from || !to || !first || !last) return points;
  const detour = (start: Point, end: Point): number => distance(centerOf(from), start) + distance(centerOf(to), end);
  return detour(first, last) <= detour(last, first) ? points : points.toReversed();
}
