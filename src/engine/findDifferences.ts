import {
  compareDesigns,
  MISTAKE,
  type Ambiguity,
  type DesignComparison,
  type Difference,
} from '#compare/compareDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import type { ImportProblem } from '#import/draft.ts';
import { configImporters } from '#kinds/configImporters.ts';
import { IMPORT_PHASES } from '#kinds/contract/configImporter.ts';
import { secretsOfDesign, withoutSecrets } from '#secrets/designSecrets.ts';
import { engine } from './editorEngine.ts';

export type { Difference };

const COMPARISONS = IMPORT_PHASES.flatMap((phase) =>
  configImporters.flatMap(({ comparisons }) => comparisons[phase] ?? []),
);

/** A design, or the import of configuration files that were just read. */
export interface DiffInput {
  readonly design: Design;
  readonly isConfig: boolean;
  /** The statements of the files that the import left out or changed. */
  readonly losses?: readonly ImportProblem[];
}

/** Lists the differences between two inputs. If only one design was imported, it is compared as configuration files are. */
export function findDifferences(first: DiffInput, second: DiffInput): readonly Difference[] {
  return compareInputs(first, second).differences;
}

/** The differences together with the elements that they are about. */
export function compareInputs(first: DiffInput, second: DiffInput): DesignComparison {
  const side = (input: DiffInput, other: DiffInput): Parameters<typeof compareDesigns>[0] => ({
    analysis: engine.analyze(withoutSecrets(input.design, engine.catalog)),
    isConfig: isComparedAsConfig(input, other),
  });
  return compareDesigns(side(first, second), side(second, first), COMPARISONS);
}

/** Whether only the facts that an input's configuration files specify are compared with the other input. */
export function isComparedAsConfig({ design, isConfig }: DiffInput, other: DiffInput): boolean {
  return isConfig || (design.imported !== undefined && other.design.imported === undefined);
}

/** For two designs without a listed difference: a sentence if they differ in what is not compared. */
export function describeIgnored(first: DiffInput, second: DiffInput): readonly string[] {
  const isSame = first.isConfig || second.isConfig || printDesign(first.design) === printDesign(second.design);
  return isSame ? [] : ['Titles, notes, waivers and views are not compared.'];
}

/** The statements in which the inputs may differ although no difference is listed. */
export function findDiffCaveats(...inputs: readonly DiffInput[]): readonly ImportProblem[] {
  const places = inputs.flatMap(({ design }) => secretsOfDesign(design, engine.catalog).places);
  const hidden = new Set(places.flatMap(({ place, fate }) => (fate === 'removed' ? [] : place)));
  const message = 'It holds a secret, whose value is left out. Change that on the hosts.';
  return [...inputs.flatMap(({ losses = [] }) => losses), ...[...hidden].map((place) => ({ place, message }))];
}

/** The caveats of a comparison: those of its inputs, and the elements that could not be matched. */
export function findComparisonCaveats(first: DiffInput, second: DiffInput): readonly ImportProblem[] {
  const unmatched = compareInputs(first, second).ambiguities.map((ambiguity) => ({
    place: `${ambiguity.typeLabel} ${ambiguity.first[0]?.name ?? ''}`,
    message: describeAmbiguity(ambiguity, ['the first input', 'the second']),
  }));
  return [...findDiffCaveats(first, second), ...unmatched];
}

/** An ambiguous match and its remedy. `a` and `b` are the names of the two inputs. */
export function describeAmbiguity({ typeLabel, first, second }: Ambiguity, [a, b]: readonly [string, string]): string {
  const [ours, theirs] = [first, second].map((list) => list.map(({ name }) => `"${name}"`).join(', '));
  return `${typeLabel} ${ours} in ${a} cannot be matched unambiguously with ${theirs} in ${b}. Give each one a unique name, and use the same name in both.`;
}

/** A difference as a sentence. `a` and `b` are the names of the two inputs. */
export function describeDifference(difference: Difference, [a, b]: readonly [string, string]): string {
  const { change, typeLabel, name, fieldLabel, first, second } = difference;
  if (change === 'changed') return `${typeLabel} ${name}: ${fieldLabel} is "${first}" in ${a} and "${second}" in ${b}.`;
  const side = change === 'added' ? b : a;
  return difference.type === MISTAKE
    ? `Only in ${side}: ${name} (${typeLabel})`
    : `${typeLabel} ${name} is only in ${side}.`;
}
