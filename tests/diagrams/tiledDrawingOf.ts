import type { Design } from '../../src/core/model/design.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { dotsFor } from '../../src/diagram/drawing/parts.ts';
import type { SectionedDiagram } from '../../src/diagram/model/sections.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { drawTiles } from '../../src/diagram/tiles/drawTiles.ts';
import { graphvizTiles } from '../../src/diagram/tiles/graphvizTiles.ts';
import type { TiledDrawing } from '../../src/diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '../../src/diagram/tiles/tilesOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { rankGraph } from '../../src/platform/layout/graphviz.ts';
import { layoutOf } from './drawingOf.ts';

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

/** The drawing that the page shows in Workbench. */
export async function tiledDrawingOf(
  diagram: SectionedDiagram,
  findings: readonly Finding[] = [],
): Promise<TiledDrawing> {
  const tiles = tilesOf(diagram);
  return drawTiles({ diagram, tiles, rankings: await rankingsFor(tiles) }, findings, { theme: 'light' });
}

/** The drawing that the page shows in either style, without findings. */
export async function pageOf(design: Design, style: DrawingStyle = 'workbench'): Promise<TiledDrawing> {
  const analysis = engine.analyze(design);
  if (style === 'workbench') return tiledDrawingOf(engine.drawSections(analysis));
  const diagram = engine.draw(analysis, []);
  return graphvizTiles({ diagram, index: analysis.index, layout: await layoutOf(diagram, style) }, []);
}
