import { describeDiagram } from '../diagram/drawing/describeDiagram.ts';
import type { Diagram } from '../diagram/model/diagram.ts';
import type { Kind } from '../kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';

/** Sentences about one side of a topology. */
export interface DescriptionSection {
  readonly title: string;
  readonly sentences: readonly string[];
}

/** A design in its world as sentences, for those who cannot see the figure: parts with nothing to tell are left out. */
export function describeTopology(
  kinds: readonly Kind[],
  { view, simulation }: Analysis,
  diagram: Diagram,
): readonly DescriptionSection[] {
  // Storage is told before who has quorum, and both before servers and services, which stand on them.
  const standings = kinds.toReversed().flatMap((kind) => kind.describeState(view));
  return [
    { title: 'Status', sentences: standings },
    { title: 'Events', sentences: simulation.steps.map(({ text, why }) => [text, why].filter(Boolean).join(' ')) },
    { title: 'Topology', sentences: describeDiagram(diagram) },
  ].filter(({ sentences }) => sentences.length > 0);
}

/** The same as plain text, a line for each sentence. */
export function printDescription(parts: readonly DescriptionSection[]): string {
  return parts.map(({ title, sentences }) => [title, ...sentences.map((one) => `- ${one}`), ''].join('\n')).join('\n');
}
