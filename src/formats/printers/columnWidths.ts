import { textAreaOf, USUAL_PAGE_LOOK, type Page } from '../document.ts';
import { measureText } from '../measureText.ts';
import { linesOf } from '../plainText.ts';
import { CELL_PADDING, POINTS_PER_MM, TEXT_STYLES } from './pageStyle.ts';

/** The padding and the borders of a cell, with a reserve for rounding. */
const FRAME = 2 * CELL_PADDING.x + 2;
/** A column whose cells are all narrower than this, in points, does not wrap while there is room. */
const SHORT = 100;

/**
 * The widths in points of the columns of a table that fills the text area. Room goes first to whole words such as addresses, then to
 * short cells, and then to running text.
 */
export function columnWidths(rows: readonly (readonly string[])[], { paper, look = USUAL_PAGE_LOOK }: Page): number[] {
  const available = textAreaOf(paper).width * POINTS_PER_MM;
  const steps = (rows[0] ?? []).map((_, at) =>
    growthOf(
      rows.map((row) => row[at] ?? ''),
      TEXT_STYLES.cell.size * look.font.stretch,
    ),
  );
  const totals = (steps[0] ?? []).map((_, step) => sum(steps.map((widths) => widths[step] ?? 0)));
  const step = totals.findIndex((total) => total >= available);
  const [below = 0, above = 0] = totals.slice(step - 1);
  return steps.map((widths) => {
    const [from = 0, to = 0] = widths.slice(step - 1);
    return from + ((to - from) * (available - below)) / (above - below);
  });
}

/** The widths that a column takes as more and more room is available, from none to more than a page. */
function growthOf(cells: readonly string[], size: number): number[] {
  const widest = (split: (cell: string) => string[]): number[] =>
    cells.map((cell, at) => {
      const widths = split(cell).map((text) => measureText(text, size, at === 0 ? 'bold' : 'normal'));
      // Bold letters are measured by their average, which a short word can exceed.
      return FRAME + max(widths) * (at === 0 ? 1.06 : 1);
    });
  const word = max(widest((cell) => linesOf(cell).flatMap((line) => line.split(' '))));
  const lines = widest(linesOf);
  const body = Math.max(word, max(lines.slice(1)));
  const short = body <= SHORT ? body : word;
  // A table is lowest when the widths of its columns follow the square roots of their amounts of text.
  const share = Math.sqrt(sum(lines) / lines.length);
  const running = [4, 6, 8, 11, 15, 20, 30].map((factor) => Math.min(body, Math.max(short, factor * share)));
  const capped = [30, 60, SHORT].map((limit) => Math.min(word, limit));
  return [0, ...capped, word, short, ...running, body, max(lines), 100 * max(lines)];
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function max(values: readonly number[]): number {
  return values.reduce((most, value) => Math.max(most, value), 0);
}
