import type { DotAst, DotStatement } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { printDot } from '#formats/dot/printDot.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { cardsDot } from './cardsDot.ts';
import { docsDot } from './docsDot.ts';
import { withPublicNames } from './withPublicNames.ts';

/** The diagram as DOT text. */
export function printDiagramDot(diagram: Diagram, look: DiagramAppearance): string {
  return printDot(diagramDot(diagram, look));
}

/** The diagram as a DOT graph. The notes are its label. */
export function diagramDot(diagram: Diagram, { style, theme }: DiagramAppearance): DotAst {
  const graph = style === 'docs' ? docsDot(diagram) : withPublicNames(cardsDot(diagram, theme), diagram);
  const lines = notesOf(diagram, style).flatMap((note) => note.split('\n').flatMap(breakLine));
  // Set the graph label last, so that the Graphviz clusters (subgraphs) do not inherit it.
  // An empty line gets a blank, for the reason that `labelText` gives.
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
