import type { DotAst, DotStatement } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { printDot } from '#formats/dot/printDot.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import type { DrawingTheme } from '../model/theme.ts';
import { docsDot } from './docsDot.ts';

/** The DOT text of the Graphviz style. */
export function printDiagramDot(diagram: Diagram, theme?: DrawingTheme): string {
  return printDot(diagramDot(diagram, theme));
}

/** The diagram as a DOT graph. The notes are its label. */
export function diagramDot(diagram: Diagram, theme?: DrawingTheme): DotAst {
  const graph = docsDot(diagram, theme);
  const lines = notesOf(diagram, 'docs').flatMap((note) => note.split('\n').flatMap(breakLine));
  // Set the graph label last, so that the Graphviz clusters (subgraphs) do not inherit it.
  // An empty line gets a blank, for the reason that `lineLabel` gives.
  const label: DotStatement = {
    statement: 'assignment',
    name: 'label',
    value: lines.map((line) => `${dotText(line) || ' '}\\l`).join(''),
  };
  return lines.length === 0 ? graph : { ...graph, statements: [...graph.statements, label] };
}

/** Wraps a line at 80 characters, because Graphviz does not wrap text. */
function breakLine(line: string): string[] {
  return line.match(/\S.{0,79}(?=\s|$)|\S{1,80}/gu) ?? [''];
}
