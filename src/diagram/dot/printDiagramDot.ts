import { printDot } from '#formats/dot/printDot.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { diagramDot } from './diagramDot.ts';

/** The DOT text of the Graphviz style. */
export function printDiagramDot(diagram: Diagram, theme?: DrawingTheme): string {
  return printDot(diagramDot(diagram, theme));
}
