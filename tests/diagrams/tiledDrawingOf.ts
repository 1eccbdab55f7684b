import type { Finding } from '../../src/core/rules/rule.ts';
import { dotsFor } from '../../src/diagram/drawing/parts.ts';
import type { SectionedDiagram } from '../../src/diagram/model/sections.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { drawTiles } from '../../src/diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '../../src/diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '../../src/diagram/tiles/tilesOf.ts';
import { rankGraph } from '../../src/platform/layout/graphviz.ts';

const byText = new Map();

export async function rankingsFor(parts) {
  const dots = dotsFor(parts);
  for (const dot of dots.filter((one) => !byText.has(one))) {
    const ranking = await rankGraph(dot);
    if (!ranking.ok) throw new Error(ranking.error);
    byText.set(dot, ranking.value);
  }
  return new Map(dots.map((dot) => [dot, byText.get(dot)]));
}

/** The drawing that the page shows. */
export async function tiledDrawingOf(
  diagram: SectionedDiagram,
  findings: readonly Finding[] = [],
  style: DrawingStyle = 'workbench',
): Promise<TiledDrawing> {
  const tiles = tilesOf(diagram, style);
  return drawTiles({ diagram, tiles, rankings: await rankingsFor(tiles) }, findings, { style, theme: 'light' });
}
