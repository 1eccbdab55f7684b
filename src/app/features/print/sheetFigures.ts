import { viewsOf } from '#core/model/views.ts';
import { succeed, type Result } from '#core/result.ts';
import { diagramDot } from '#diagram/dot/printDiagramDot.ts';
import { dotsFor, layOutParts, partsOf, type DiagramLayout } from '#diagram/drawing/parts.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureIn, figureOf, type Figure, type FigureChoice } from '#figures/figure.ts';
import { withLayouts, type LaidOutFigure } from '#figures/layOutFigure.ts';
import { printDot } from '#formats/dot/printDot.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { shownView } from '../../state/shownView.ts';
import { useEditor } from '../../state/store.ts';
import { layOut } from '../diagram/svgOf.ts';

/** The figures of a review: the chosen one, and then the other views as they are saved. A review of selected elements has only the first. */
export function sheetFigures(analysis: Analysis, choice: FigureChoice): Figure[] {
  const { design } = analysis;
  const others = choice.only ? [] : viewsOf(design).filter((view) => view !== choice.view);
  return [
    figureIn(engine, analysis, choice),
    ...others.map((view) => figureOf(engine, design, view, { hasBadges: choice.hasBadges })),
  ];
}

export async function layOutAll(figures: readonly Figure[]): Promise<Result<LaidOutFigure[], string>> {
  const all: LaidOutFigure[] = [];
  for (const figure of figures) {
    const laidOut = await layOut(figure);
    if (!laidOut.ok) return laidOut;
    all.push(laidOut.value);
  }
  return succeed(all);
}

/** The figures to print, which start with the one on the screen. A figure has a layout if the page has computed it before. */
export function figuresToPrint(): (Figure | LaidOutFigure)[] {
  const { history, events } = useEditor.getState();
  const { style, graphviz } = useDiagramStyle.getState();
  return sheetFigures(engine.analyze(history.present, events), {
    view: shownView(history.present),
    style,
    graphviz,
  }).map((figure) => {
    if (figure.graphviz) {
      const graph = diagramDot(figure.diagram, { style: figure.style, theme: 'light' });
      const picture = layoutService.drawn(printDot(graph));
      return picture ? { ...figure, layout: { graph, picture } } : figure;
    }
    const known = (diagram: Diagram): DiagramLayout | undefined => {
      const parts = partsOf(diagram, figure.style);
      const rankings = layoutService.known(dotsFor(parts));
      return rankings && layOutParts(parts, rankings);
    };
    const layout = known(figure.diagram);
    return layout ? withLayouts(figure, layout, figure.healthy && known(figure.healthy)) : figure;
  });
}
