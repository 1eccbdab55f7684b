import type { Point } from '../layout/layout.ts';
import { isJunction } from '../model/docsLook.ts';
import type { DiagramBox } from '../model/docsParts.ts';
import { measureText, wrapText } from '#formats/measureText.ts';

/** An author's box in the docs style. Positions are relative to its top left corner. */
export interface TypesetBox {
  readonly width: number;
  readonly height: number;
  /** The center of the icon, if there is one. */
  readonly icon: Point | undefined;
  /** Each line with the center of its baseline. */
  readonly lines: readonly { readonly text: string; readonly size: number; readonly at: Point }[];
}

export const DOCS_ICON_SIZE = 20;
const [NAME_SIZE, DESCRIPTION_SIZE, LEADING] = [14, 12, 1.2];
const [PADDING, MAX_TEXT_WIDTH, JUNCTION_SIZE] = [10, 280, 10];

/** Sizes a box for its icon and its wrapped text. Graphviz cannot do that, because it has no icons and does not wrap. */
export function typesetDocsBox(box: DiagramBox): TypesetBox {
  if (isJunction(box)) return { width: JUNCTION_SIZE, height: JUNCTION_SIZE, icon: undefined, lines: [] };
  const wrap = (text: string, size: number): { readonly text: string; readonly size: number }[] =>
    wrapText(text, MAX_TEXT_WIDTH, { size }, Infinity).map((line) => ({ text: line, size }));
  const texts = [
    ...wrap(box.label, NAME_SIZE),
    ...(box.description ?? []).flatMap((line) => wrap(line, DESCRIPTION_SIZE)),
  ];
  const indent = box.icon === 'none' ? 0 : DOCS_ICON_SIZE + 6;
  const textWidth = Math.max(0, ...texts.map(({ text, size }) => measureText(text, size)));
  const textHeight = texts.reduce((sum, { size }) => sum + size * LEADING, 0);
  const [width, height] = [
    Math.ceil(Math.max(54, indent + textWidth + 2 * PADDING)),
    Math.ceil(Math.max(36, textHeight + 14)),
  ];
  let top = (height - textHeight) / 2;
  const lines = texts.map(({ text, size }) => {
    top += size * LEADING;
    return { text, size, at: [(width + indent) / 2, top - size * 0.26] as const };
  });
  const icon = [(width - indent - textWidth + DOCS_ICON_SIZE) / 2, height / 2] as const;
  return { width, height, icon: indent === 0 ? undefined : icon, lines };
}
