import { joinNames } from '#core/rules/formatNames.ts';

const MAX_NAMES = 6;

/** Says that a view refers to deleted elements: "alice was deleted, so the scenario is incomplete." */
export function describeDeleted(names: readonly string[], part: 'scenario' | 'selection' | 'view'): string {
  const listed =
    names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), `${names.length - MAX_NAMES + 1} more`] : names;
  return `${joinNames(listed)} ${names.length === 1 ? 'was' : 'were'} deleted, so the ${part} is incomplete.`;
}
