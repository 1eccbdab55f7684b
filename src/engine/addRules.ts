import type { Edit } from '#core/edits/edit.ts';
import { memoize } from '#core/lazy.ts';
import type { Defect } from '#core/model/defect.ts';
import type { Design, View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { defectsIn } from '#core/rules/defectsIn.ts';
import type { Fixer, FixResult } from '#core/rules/fixDesign.ts';
import type { Finding, Rule } from '#core/rules/rule.ts';
import { memoizeSteps, runSteps, type Steps } from '#core/steps.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import type { Analysis } from './analysis.ts';
import { createChecker, type FurtherCheck } from './checkDesign.ts';
import type { EditorEngine } from './createEngine.ts';
import { drawPart } from './drawPart.ts';
import { findBreach } from './findBreach.ts';
import { offerGestures } from './offerGestures.ts';
import { addedOutages, applySafeFixes, harmOf } from './safeFixes.ts';
import { withDistinctNames } from './withDistinctNames.ts';

export interface CheckedAnalysis extends Analysis {
  /** The findings of the design without events, computed on first use. They do not depend on the scenario. */
  readonly findings: readonly Finding[];
}

/** The engine with rules. It shares its caches with the editor engine that it extends. */
export interface Engine extends EditorEngine {
  readonly rules: readonly Rule[];
  analyze(design: Design, events?: readonly ScenarioEvent[], defects?: readonly Defect[]): CheckedAnalysis;
  /** Like `analyze`, with the effects of the design's defects. Everything that reports a state or a figure starts here. */
  simulate(design: Design, events?: readonly ScenarioEvent[]): CheckedAnalysis;
  /** Computes the defects in small steps. */
  findDefects(design: Design): Steps<readonly Defect[]>;
  /** Computes the `findings` of the design's analysis in small steps, so that a caller can handle input in between. */
  checkInSteps(design: Design): Steps<readonly Finding[]>;
  /** The message of a rule with `isInvariant` that the edit would break, if there is one. */
  findBreach(design: Design, edit: Edit): Steps<string | undefined>;
  /** The errors, warnings, single points of failure and outages that a change adds. Nothing with any of them is applied unasked. */
  harmOf(before: Design, after: Design): readonly string[];
  /** Applies the fixes that do no harm. */
  applySafeFixes(design: Design, options: Pick<Fixer, 'newId' | 'wants'>): FixResult;
  /** The single points of failure and the outages that an edit adds, as sentences. It simulates every failure in the changed groups. */
  addedOutages(before: Design, after: Design): readonly string[];
  /** Without `findings`, the rules run and the diagram shows their findings. */
  draw(analysis: Analysis, findings?: readonly Finding[], view?: View): Diagram;
  /** The part of a view's diagram that shows the given elements. Undefined if none of them is drawn. */
  drawPart(analysis: Analysis, ids: readonly ElementId[], view?: View): Diagram | undefined;
}

/** Extends an editor engine with findings. `analyses` add those that no rule can compute. */
export function addRules(editor: EditorEngine, rules: readonly Rule[], analyses: readonly FurtherCheck[] = []): Engine {
  const asRulesSee = ({ design }: Analysis): Analysis =>
    editor.analyze(withDistinctNames(editor.analyze(withoutSecrets(design, editor.catalog)).index));
  const checker = createChecker(rules, analyses, asRulesSee);
  const checkInSteps = memoizeSteps(function* (design: Design): Steps<readonly Finding[]> {
    const findings = yield* checker(editor.analyze(design));
    return findings.map((finding) => offerGestures(editor, design, finding));
  });
  const findingsOf = memoize((design: Design) => runSteps(checkInSteps(design)));
  // The other rules cannot find a defect, and some of them simulate every failure.
  const checkDefects = createChecker(
    rules.filter(({ severity, effect }) => severity === 'error' || effect),
    [],
    asRulesSee,
  );
  const findDefects = memoizeSteps(function* (design: Design): Steps<readonly Defect[]> {
    return defectsIn(yield* checkDefects(editor.analyze(design)));
  });
  // Inherited rather than copied, because copying would compute every lazy property.
  const withFindings = memoize(
    (analysis: Analysis) =>
      Object.create(analysis, { findings: { get: () => findingsOf(analysis.design) } }) as CheckedAnalysis,
  );
  const draw: Engine['draw'] = (analysis, findings = findingsOf(analysis.design), view) =>
    editor.draw(analysis, findings, view);
  return {
    ...editor,
    rules,
    analyze: (design, events, defects) => withFindings(editor.analyze(design, events, defects)),
    simulate: (design, events) => withFindings(editor.analyze(design, events, runSteps(findDefects(design)))),
    findDefects,
    checkInSteps,
    findBreach: (design, edit) => findBreach(editor, rules, design, edit),
    harmOf: (before, after) => harmOf(before, after, findingsOf, editor.analyze),
    applySafeFixes: (design, options) => applySafeFixes(design, { ...options, runChecks: findingsOf }, editor.analyze),
    addedOutages: (before, after) => addedOutages(editor.analyze(before), editor.analyze(after)),
    draw,
    drawPart: (analysis, ids, view) => drawPart(draw(analysis, undefined, view), analysis.index, ids),
  };
}
