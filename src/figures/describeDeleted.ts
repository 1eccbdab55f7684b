import { joinFirstNames } from '#core/rules/formatNames.ts';

/** Says that a view refers to deleted elements: "alice was deleted, so the scenario is incomplete." */
export function describeDeleted(names: readonly string[], part: 'scenario' | 'selection' | 'view'): string {
  return `${joinFirstNames(names)} ${names.length === 1 ? 'was' : 'were'} deleted, so the ${part} is incomplete.`;
}
