import type { Design } from '#core/model/design.ts';
import { configurationMistakes, type FileMistake } from '#core/model/imported.ts';

/** A configuration mistake that occurs in only one of the two compared designs. */
export interface MistakeChange extends FileMistake {
  readonly change: 'added' | 'removed';
}

/**
 * Compares mistakes in imported files, such as a missing constraint. A design created in the editor has none. A mistake counts as corrected only if
 * the other side has the same file types.
 */
export function compareMistakes(first: Design, second: Design): readonly MistakeChange[] {
  const onlyIn = (design: Design, other: Design, change: MistakeChange['change']): readonly MistakeChange[] => {
    const theirs = mistakesOf(other);
    return [...mistakesOf(design)].flatMap(([key, mistake]) => (theirs.has(key) ? [] : [{ ...mistake, change }]));
  };
  const formatsOf = ({ imported }: Design): readonly string[] =>
    (imported?.sources ?? []).filter((source) => !source.includes('@'));
  const covers = !second.imported || formatsOf(first).every((format) => formatsOf(second).includes(format));
  return [...(covers ? onlyIn(first, second, 'removed') : []), ...onlyIn(second, first, 'added')];
}

/** The design's mistakes, keyed by rule and by message with its file locations removed. */
function mistakesOf({ elements }: Design): ReadonlyMap<string, FileMistake> {
  const mistakes = Object.values(elements).flatMap(({ imported }) => configurationMistakes(imported));
  return new Map(
    mistakes.map((mistake) => [`${mistake.ruleId} ${mistake.message.replace(/ (?:in|at|but) \S+:\d+/g, '')}`, mistake]),
  );
}
