import type { ElementBase } from '#core/model/element.ts';
import type { Caveat } from '#core/simulation/caveat.ts';
import { kinds } from '#kinds/index.ts';
import type { Analysis } from './analysis.ts';

const NOT_SIMULATED = new Set(kinds.flatMap(({ unsimulatedMistakes = [] }) => unsimulatedMistakes));

/** The imported statements that affect the simulation results but are not simulated. */
export function findCaveats({ design, groups, index, defects }: Analysis): readonly Caveat[] {
  if (!design.imported) return [];
  return [
    ...groups.flatMap((group) => kinds.flatMap((kind) => kind.caveats?.(group) ?? [])),
    ...index.elements
      .flatMap((element) => mistakesOf(element, Boolean(design.imported?.keepsStatements)))
      .filter((caveat) => !defects.some(({ effect, message }) => effect && caveat.message.endsWith(message))),
  ];
}

/** A design from Quorate 0.2.0 has no imported statements, so none of its mistakes are simulated. */
function mistakesOf({ id, imported }: ElementBase, keepsStatements: boolean): readonly Caveat[] {
  return (imported?.mistakes ?? []).flatMap(({ ruleId, message, file, line, isStatus }) => {
    if (isStatus || (keepsStatements && !NOT_SIMULATED.has(ruleId))) return [];
    return { message: `This mistake is simulated as corrected: ${message}`, elementIds: [id], origin: { file, line } };
  });
}
