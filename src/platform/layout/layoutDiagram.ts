import { succeed, type Result } from '#core/result.ts';
import { dotsFor, layOutParts, partsOf, type DiagramLayout } from '#diagram/drawing/parts.ts';
import type { Ranking } from '#diagram/layout/layout.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { rankGraph } from './graphviz.ts';

/** Lays out a Workbench diagram in this thread, without a time limit, for the CLI and tests. On failure, returns a message. */
export async function layoutDiagram(
  diagram: Diagram,
  onProgress?: (done: number) => void,
): Promise<Result<DiagramLayout, string>> {
  const parts = partsOf(diagram);
  const [dots, rankings] = [dotsFor(parts), new Map<string, Ranking>()];
  onProgress?.(0);
  for (const dot of dots) {
    const ranking = await rankGraph(dot);
    if (!ranking.ok) return ranking;
    rankings.set(dot, ranking.value);
    onProgress?.(rankings.size / (dots.length + 1));
  }
  return succeed(layOutParts(parts, rankings));
}
