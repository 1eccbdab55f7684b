import type { Finding } from '../../src/core/rules/rule.ts';
import type { Layout } from '../../src/diagram/layout/layout.ts';
import type { SectionedDiagram } from '../../src/diagram/model/sections.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { drawTiles } from '../../src/diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '../../src/diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '../../src/diagram/tiles/tilesOf.ts';
import { layoutJob } from '../../src/platform/layout/graphviz.ts';

const byText = new Map<string, Layout>();

/** The drawing that the page shows. */
export async function tiledDrawingOf(
  diagram: SectionedDiagram,
  findings: readonly Finding[] = [],
  style: DrawingStyle = 'workbench',
): Promise<TiledDrawing> {
  const tiles = tilesOf(diagram, style);
  for (const { job } of tiles) {
    if (job.solution || byText.has(job.dot)) continue;
    const layout = await layoutJob(job);
    if (!layout.ok) throw new Error(layout.error);
    byText.set(job.dot, layout.value);
  }
  const layouts = tiles.map(({ job }) => job.solution ?? byText.get(job.dot)!);
  return drawTiles({ diagram, tiles, layouts }, findings, { style, theme: 'light' });
}
