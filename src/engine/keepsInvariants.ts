import type { Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { memoize } from '#core/lazy.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Rule } from '#core/rules/rule.ts';
import type { Analysis } from './analysis.ts';
import { contextOf } from './contextOf.ts';
import type { EditorEngine } from './createEngine.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

const invariantsOf = memoize((rules: readonly Rule[]) => rules.filter(({ isInvariant }) => isInvariant));

/** Tries an edit. False if an element of the groups that it changes then breaks an invariant that it has kept so far. */
export function keepsInvariants(engine: EditorEngine, rules: readonly Rule[], design: Design, edit: Edit): boolean {
  const [before, after] = [engine.analyze(design), engine.analyze(edit(design, sequentialIds(design.elements)))];
  const changed = changedElements(design.elements, after.design.elements).added;
  const groups = [...new Set(changed.map(({ id }) => after.groupOf(id)))];
  const contexts = memoize((analysis: Analysis | GroupAnalysis) => contextOf(analysis));
  const breaks = (rule: Rule, analysis: Analysis, id: ElementId): boolean => {
    const element = analysis.index.get(id);
    const scope = rule.scope === 'design' ? analysis : analysis.groupOf(id);
    return element !== undefined && rule.check(element, contexts(scope)).length > 0;
  };
  return invariantsOf(rules).every((rule) =>
    // What is unique in the whole design does not depend on the rest of the group.
    (rule.scope === 'design' ? changed : groups.flatMap(({ index }) => index.elements))
      .filter((element) => rule.appliesTo === 'all' || rule.appliesTo.some(({ type }) => type === element.type))
      .every(({ id }) => !breaks(rule, after, id) || breaks(rule, before, id)),
  );
}
