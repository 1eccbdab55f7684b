import type { Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { memoize } from '#core/lazy.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Rule } from '#core/rules/rule.ts';
import type { Steps } from '#core/steps.ts';
import type { Analysis } from './analysis.ts';
import { contextOf } from './contextOf.ts';
import type { EditorEngine } from './createEngine.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

const invariantsOf = memoize((rules: readonly Rule[]) => rules.filter(({ isInvariant }) => isInvariant));

/** Tries an edit. Returns the message of an invariant that an element of the changed groups has kept so far, and would then break. */
export function* findBreach(
  engine: EditorEngine,
  rules: readonly Rule[],
  design: Design,
  edit: Edit,
): Steps<string | undefined> {
  const [before, after] = [engine.analyze(design), engine.analyze(edit(design, sequentialIds(design.elements)))];
  const changed = changedElements(design.elements, after.design.elements).added;
  yield;
  const affected = [...new Set(changed.map(({ id }) => after.groupOf(id)))].flatMap(({ index }) => index.elements);
  const contexts = memoize((analysis: Analysis | GroupAnalysis) => contextOf(analysis));
  const messageOf = (rule: Rule, analysis: Analysis, id: ElementId): string | undefined => {
    const element = analysis.index.get(id);
    return (
      element && rule.check(element, contexts(rule.scope === 'design' ? analysis : analysis.groupOf(id)))[0]?.message
    );
  };
  for (const rule of invariantsOf(rules)) {
    // What is unique in the whole design does not depend on the rest of the group.
    for (const { id, type } of rule.scope === 'design' ? changed : affected) {
      if (rule.appliesTo !== 'all' && rule.appliesTo.every((one) => one.type !== type)) continue;
      yield;
      const message = messageOf(rule, after, id);
      if (message !== undefined && messageOf(rule, before, id) === undefined) return message;
    }
  }
  return undefined;
}
