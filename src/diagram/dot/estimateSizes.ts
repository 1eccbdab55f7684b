import { measureText } from '#formats/measureText.ts';
import { textsOf, type PictureBox, type PictureLine } from '../picture/picture.ts';
import type { DotLook } from './dotLook.ts';
import { textWidth, titleText, UNKNOWN_LETTER } from './labelText.ts';
import type { Outline, PlannedNode } from './outline.ts';

/** The sizes that the DOT states, in points. They are estimates of what Graphviz will measure. */
export interface Sizes {
  /** The width of the boxes of a server and of its peers. Undefined if each has its own. */
  columnOf(frameId: string): number | undefined;
  /** The width of a box with letters that Graphviz cannot measure, unless its column is wide enough. */
  roomOf(box: PictureBox): number | undefined;
  /** An invisible node is tiny. But it gives an empty frame room for a drop, and a row the height that it has on the peers. */
  helperSize(node: PlannedNode): readonly [width: number, height: number];
  /** The `minlen` of a level line that leaves room for its label between the frames of its ends. */
  lengthOf(line: PictureLine): number;
}

/** Graphviz's room inside a frame, its gap between the nodes of a rank, and its least width of a node. */
export const FRAME_MARGIN = 8;
const [NODE_GAP, LEAST_WIDTH] = [18, 54];
/** A longer title does not widen the boxes below it. */
const WIDEST_TITLE = 140;
/** An installed Graphviz sets text this much wider. */
const NATIVE_WIDTH = 1.12;
const TINY = 3.6;

/** How much wider and taller than its text Graphviz makes a shape. */
const STRETCH: Readonly<Record<string, readonly [number, number]>> = {
  ellipse: [1.45, 1.41],
  hexagon: [1.45, 1.41],
  octagon: [1.45, 1.41],
  cylinder: [1, 1.375],
};

export function inches(points: number | undefined): string | undefined {
  return points === undefined ? undefined : (points / 72).toFixed(2);
}

export function estimateSizes(outline: Outline, pen: DotLook): Sizes {
  const { peers, lines, boxOf, groupOf, pathOf, rowsOf } = outline;
  const { font, textSize, titleSize, isRefined } = pen.look;
  const linesOf = (box: PictureBox): string[] => textsOf(box).map(({ text }) => text);
  const stretchOf = (box: PictureBox): readonly [number, number] => STRETCH[String(pen.box(box)['shape'])] ?? [1, 1];
  const ownWidth = (box: PictureBox): number =>
    Math.max(LEAST_WIDTH, (textWidth(linesOf(box), textSize * font.stretch) + 16) * stretchOf(box)[0]);
  const ownHeight = (box: PictureBox): number => {
    const [, margin = 0.055] = String(pen.box(box)['margin']).split(',');
    return (linesOf(box).length * 1.15 * textSize + 2 * 72 * Number(margin)) * stretchOf(box)[1];
  };
  const titleWidth = (id: string): number => {
    const frame = groupOf(id);
    return frame ? measureText(titleText(frame), titleSize * font.stretch, 'bold') : 0;
  };
  const boxRows = (id: string): PictureBox[][] => rowsOf(id).map((row) => row.flatMap(({ box }) => box ?? []));

  const columns = new Map<string | undefined, number>();
  for (const own of isRefined ? new Set(peers.values()) : []) {
    const rows = own.flatMap(boxRows);
    if (groupOf(own[0])?.shape !== 'server' || rows.some(({ length }) => length > 1)) continue;
    const widths = [...rows.flat().map(ownWidth), ...own.map((id) => Math.min(WIDEST_TITLE, titleWidth(id)))];
    const width = widths.reduce((most, one) => Math.max(most, one), LEAST_WIDTH);
    for (const id of own) columns.set(id, width);
  }
  const widthOf = (box: PictureBox): number => columns.get(box.parentId) ?? ownWidth(box);
  const frames = new Map(
    [...peers.keys()].map((id = '') => {
      const rows = boxRows(id).map((row) => row.reduce((sum, box) => sum + widthOf(box) + NODE_GAP, -NODE_GAP));
      return [id, rows.reduce((most, one) => Math.max(most, one), titleWidth(id))];
    }),
  );
  // Graphviz doubles every length in a graph that has a label on an edge.
  const unit = NODE_GAP * (lines.some(({ label }) => label) ? 2 : 1);
  return {
    columnOf: (id) => columns.get(id),
    roomOf: (box) =>
      !columns.has(box.parentId) && UNKNOWN_LETTER.test(linesOf(box).join('')) ? ownWidth(box) : undefined,
    helperSize: ({ like, parentId, attributes, isBorder }) => {
      if (attributes || isBorder) return [TINY * (attributes?.['label']?.split('|').length ?? 1), TINY];
      const height = like ? ownHeight(like) : LEAST_WIDTH / 2;
      return [columns.get(parentId) ?? LEAST_WIDTH, height];
    },
    lengthOf: ({ from, to, label = '' }) => {
      const overhangs = [from, to].map((id, at) => {
        const [box, around] = [boxOf(id), pathOf(id).filter((one) => !pathOf(at === 0 ? to : from).includes(one))];
        const slack = box ? Math.max(0, (frames.get(box.parentId ?? '') ?? 0) - widthOf(box)) : 0;
        return (around.length - (box ? 1 : 0)) * FRAME_MARGIN + slack * (isRefined ? 1 : 0.5);
      });
      const text = textWidth(label.split('\n'), textSize * font.stretch) * NATIVE_WIDTH;
      return Math.ceil((text === 0 ? 2 * NODE_GAP : text + 2 * Math.max(...overhangs) + 2 * FRAME_MARGIN) / unit);
    },
  };
}
