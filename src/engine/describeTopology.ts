import { describeDefects } from '#core/model/defect.ts';
import { describeDiagram } from '#diagram/drawing/describeDiagram.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';
import { standbyStates } from './standbyStates.ts';

/** The sentences about one aspect of a topology. */
export interface DescriptionSection {
  readonly title: string;
  readonly sentences: readonly string[];
}

/** Describes a design and its simulated state, as a text alternative to the diagram. Empty sections are omitted. */
export function describeTopology(
  kinds: readonly Kind[],
  analysis: Analysis,
  diagram: Diagram,
): readonly DescriptionSection[] {
  const { view, simulation } = analysis;
  // Reversed, so that storage comes first, then quorum, then the servers and services that depend on both.
  const statuses = kinds.toReversed().flatMap((kind) => kind.describeState(view));
  return [
    { title: 'Findings', sentences: describeDefects(analysis.defects) },
    { title: 'Status', sentences: [...statuses, ...standbyStates(kinds, analysis).map(({ sentence }) => sentence)] },
    { title: 'Events', sentences: simulation.steps.map(sentenceOf) },
    { title: 'Topology', sentences: describeDiagram(diagram) },
  ].filter(({ sentences }) => sentences.length > 0);
}

/** An event with its reason. */
export function sentenceOf({ text, why }: { readonly text: string; readonly why: string }): string {
  return [text, why].filter(Boolean).join(' ');
}

/** The description as plain text, one sentence per line. */
export function printDescription(parts: readonly DescriptionSection[]): string {
  return parts.map(({ title, sentences }) => [title, ...sentences.map((one) => `- ${one}`), ''].join('\n')).join('\n');
}
