import { explainNotation, quoteValue, type FieldText } from './explainNotation.ts';
import type { Violation } from './rule.ts';

/** A value that a configuration format requires in a specific syntax. */
export interface ConfigText extends FieldText {
  /** The expected syntax: "letters, digits and inner hyphens". */
  readonly grammar: string;
}

/** Reports an empty or invalid value, with a fix if only its notation is wrong. */
export function reportMalformed(machineText: ConfigText): readonly Violation[] {
  const { owner, field, text, what, grammar, isGood } = machineText;
  if (isGood(text)) return [];
  if (text === '') return [{ message: `${owner.name} has no ${what}.`, field, isMissingValue: true }];
  const message = `The ${what} of ${owner.name} is ${quoteValue(text)}, which is invalid (expected ${grammar}).`;
  return [{ ...(explainNotation(machineText) ?? { message }), field }];
}
