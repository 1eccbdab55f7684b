import type { ElementBase } from '../model/element.ts';
import type { Violation } from './rule.ts';

/** Reports each problem of a list of options, with the label of its field. */
export function reportOptions(owner: ElementBase, label: string, problems: readonly string[]): readonly Violation[] {
  return problems.map((problem) => ({ message: `“${label}” of ${owner.name}: ${problem}` }));
}
