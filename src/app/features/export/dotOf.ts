import { printDiagramDot } from '#diagram/dot/printDiagramDot.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureIn, type FigureChoice } from '#figures/figure.ts';

/** The diagram as readable DOT text. Empty if none of the selected elements is drawn. */
export function dotOf(analysis: Analysis, choice: DiagramAppearance & FigureChoice): string {
  const { diagram, scope } = figureIn(engine, analysis, choice);
  return scope === 'nothing' ? '' : printDiagramDot(diagram, choice);
}
