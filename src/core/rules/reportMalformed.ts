import { explainNotation, quoteValue, type FieldText } from './explainNotation.ts';
import type { Violation } from './rule.ts';

/** A text that a configuration language wants in a certain form. */
export interface ConfigText extends FieldText {
  /** Of what it consists: "letters, digits and inner hyphens". */
  readonly grammar: string;
}

/** A complaint if the text is empty or not of the form; with a fix if only its notation is wrong. */
export function reportMalformed(machineText: ConfigText): readonly Violation[] {
  const { owner, text, what, grammar, isGood } = machineText;
  if (isGood(text)) return [];
  if (text === '') return [{ message: `${owner.name} has no ${what}.` }];
  const message = `The ${what} of ${owner.name} is ${quoteValue(text)}; it may have ${grammar}.`;
  return [explainNotation(machineText) ?? { message }];
}
