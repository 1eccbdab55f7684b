import { succeed, type Result } from '#core/result.ts';
import { arrangeCards } from '#diagram/cards/arrangeCards.ts';
import { holdDocsLayout, type LaidOutDiagram } from '#diagram/layout/hold/holdDocsLayout.ts';
import { holdScene } from '#diagram/layout/hold/holdScene.ts';
import type { Layout } from '#diagram/layout/layout.ts';
import { placeScene } from '#diagram/layout/placeScene.ts';
import type { Scene, SceneLayout } from '#diagram/layout/scene.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Figure } from './figure.ts';

/** Runs Graphviz, which the page does in a worker and the CLI in its own thread. */
export type LayOut = (diagram: Diagram, style: DrawingStyle) => Promise<Result<Layout, string>>;

export interface LaidOutFigure extends Figure {
  readonly layout: SceneLayout;
}

/** Lays out a figure. With a failure scenario, its boxes stay where they are without it. */
export async function layOutFigure(figure: Figure, layOut: LayOut): Promise<Result<LaidOutFigure, string>> {
  const own = await layOut(figure.diagram, figure.style);
  if (!own.ok) return own;
  const healthy = figure.healthy && (await layOut(figure.healthy, figure.style));
  return healthy?.ok === false ? healthy : succeed(withLayouts(figure, own.value, healthy?.value));
}

const NOT_HELD =
  'The failure changes what the boxes stand for or what they hold, so they are not where they are in the healthy figure.';

/** Completes a figure with the layouts of its diagram and of its healthy diagram. */
export function withLayouts(figure: Figure, layout: Layout, healthyLayout: Layout | undefined): LaidOutFigure {
  if (!figure.healthy || !healthyLayout) return { ...figure, layout };
  const own = { diagram: figure.diagram, layout };
  const hold = figure.style === 'docs' ? holdDocsLayout : holdWorkbenchLayout;
  const held = hold(own, { diagram: figure.healthy, layout: healthyLayout });
  return held ? { ...figure, ...held } : { ...figure, layout, warnings: [...figure.warnings, NOT_HELD] };
}

function holdWorkbenchLayout(own: LaidOutDiagram, healthy: LaidOutDiagram): Pick<LaidOutFigure, 'layout'> | undefined {
  const sceneOf = ({ diagram, layout }: LaidOutDiagram): Scene =>
    placeScene(arrangeCards(diagram.cards), layout, diagram.lines ?? 'curved');
  const scene = holdScene(sceneOf(own), sceneOf(healthy));
  return scene && { layout: { ...own.layout, scene } };
}
