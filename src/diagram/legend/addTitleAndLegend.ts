import { cleanText } from '#formats/dot/dotText.ts';
import type { Drawing, Shape } from '../drawing/drawing.ts';
import { fitShapes } from '../drawing/fitFont.ts';
import { roundCoordinate } from '../layout/geometry.ts';
import { fitText, measureText } from '#formats/measureText.ts';
import type { DrawingTheme, Palette } from '../model/theme.ts';
import { drawSample, SAMPLE } from './drawSample.ts';
import type { LegendEntry } from './legendOf.ts';

/** The title and legend to add to a diagram. */
export interface TitleAndLegend {
  /** The title, shown above the diagram unless it is empty. */
  readonly title: string;
  /** Shown centered below the diagram, in rows no wider than the diagram. */
  readonly legend: readonly LegendEntry[];
}

/** The font sizes and spacing of the title and the legend rows, in points. */
const TITLE = { size: 16, room: 30 } as const;
const ROW = { size: 11, height: 20, gap: 18, beforeWords: 6, above: 10 } as const;
const SIDE = 8;
/** The minimum width, so that a title and one legend entry fit even with a single small box. */
const NARROWEST = 220;

/** Adds a title above the drawing and a legend below. The drawing is widened only if it is too narrow for a title. */
export function addTitleAndLegend(
  drawing: Drawing,
  { title, legend }: TitleAndLegend,
  theme: DrawingTheme,
  palette: Palette,
): Drawing {
  const shown = cleanText(title).replace(/\s+/g, ' ').trim();
  if (shown === '' && legend.length === 0) return drawing;
  const width = Math.max(drawing.view.width, NARROWEST);
  const { view } = drawing;
  const x = view.x - (width - view.width) / 2;
  const above = shown === '' ? 0 : TITLE.room;
  const rows = intoRows(legend, width - 2 * SIDE);
  const below = rows.length === 0 ? 0 : ROW.above + rows.length * ROW.height;
  const bottom = view.y + view.height;
  const left = x + (width - Math.max(0, ...rows.map(widthOf))) / 2;
  return {
    ...drawing,
    view: { x, y: view.y - above, width, height: view.height + above + below },
    around: fitShapes(
      [
        ...(shown === '' ? [] : [titleText(shown, { x: x + width / 2, y: view.y - 9, width }, palette.ink)]),
        ...rows.flatMap((row, at) => {
          const y = bottom + ROW.above + (at + 0.5) * ROW.height - 4;
          return row.flatMap(({ entry, offset }): Shape[] => [
            ...drawSample(entry, { x: roundCoordinate(left + offset), y: roundCoordinate(y) }, { theme, palette }),
            {
              tag: 'text',
              x: roundCoordinate(left + offset + SAMPLE.width + ROW.beforeWords),
              y: roundCoordinate(y + 4),
              text: entry.words,
              fontSize: ROW.size,
              fill: palette.ink,
            },
          ]);
        }),
      ],
      palette.font,
    ),
  };
}

function titleText(text: string, { x, y, width }: { x: number; y: number; width: number }, fill: string): Shape {
  return {
    tag: 'text',
    x: roundCoordinate(x),
    y: roundCoordinate(y),
    text: fitText(text, width - 2 * SIDE, TITLE.size, 'bold'),
    fontSize: TITLE.size,
    fontWeight: 'bold',
    textAnchor: 'middle',
    fill,
  };
}

interface PlacedEntry {
  readonly entry: LegendEntry;
  readonly offset: number;
}

function widthOf(row: readonly PlacedEntry[]): number {
  const last = row.at(-1);
  return last ? last.offset + entryWidth(last.entry) : 0;
}

function entryWidth({ words }: LegendEntry): number {
  return SAMPLE.width + ROW.beforeWords + measureText(words, ROW.size);
}

/** Entries from left to right, as many in a row as there is room for. */
function intoRows(legend: readonly LegendEntry[], room: number): readonly (readonly PlacedEntry[])[] {
  const rows: PlacedEntry[][] = [];
  let used = Infinity;
  for (const entry of legend) {
    const width = entryWidth(entry);
    if (used + width > room) {
      rows.push([]);
      used = 0;
    }
    rows.at(-1)?.push({ entry, offset: used });
    used += width + ROW.gap;
  }
  return rows;
}
