import type { CutSet } from './cutSets.ts';
import type { ServiceResilience } from './report.ts';

/** The cut sets that the figures count. Without fencing, a dead server looks like one that still writes, so they assume the worse of the two. */
export function countedCutSets({
  scenarios,
  failures,
}: Pick<ServiceResilience, 'scenarios' | 'failures'>): readonly Pick<CutSet, 'elementIds' | 'status'>[] {
  const unfenced = failures.flatMap(({ elementId, isUnfenced }) => (isUnfenced ? elementId : []));
  return [
    ...unfenced.map((id) => ({ elementIds: [id], status: 'split-brain' }) as const),
    ...scenarios.filter(({ elementIds }) => !elementIds.some((id) => unfenced.includes(id))),
  ];
}

/** The single failures that the figures count as an outage. */
export function countedPoints(service: Pick<ServiceResilience, 'scenarios' | 'failures'>): readonly string[] {
  return countedCutSets(service).flatMap(({ elementIds }) => (elementIds.length === 1 ? elementIds : []));
}
