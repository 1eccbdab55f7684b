import { printDot } from '../../formats/dot/printDot.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { toDotAst } from './toDotAst.ts';

/** The figure as DOT text for readers: named as a person would name things. */
export function printDiagramDot(diagram: Diagram, { style, theme }: DiagramAppearance): string {
  return printDot(toDotAst(diagram, { style, theme, ids: false }));
}
