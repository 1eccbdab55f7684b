import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ScenarioEvent, SimulationState } from '../../src/core/model/simulationState.ts';
import { runRules } from '../../src/core/rules/runRules.ts';
import { createAnalyzer, type Analysis } from '../../src/engine/analysis.ts';
import { contextOf } from '../../src/engine/contextOf.ts';
import { offerGestures } from '../../src/engine/offerGestures.ts';
import { addRules, type CheckedAnalysis } from '../../src/engine/addRules.ts';
import { createEngine } from '../../src/engine/createEngine.ts';
import { describeStateChanges as describeChanges } from '../../src/engine/describeStateChanges.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeGroup } from '../../src/engine/groupAnalysis.ts';
import { withDistinctNames } from '../../src/engine/withDistinctNames.ts';
import { changedDesign } from '../arbitraries/nearDesign.ts';
import { designOf } from '../support/designOf.ts';
import { sampleRuns } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { smallerDesign } from '../support/smallerDesign.ts';
import { variants } from '../variants/index.ts';

const template = (id: string) => engine.fromTemplate(id)!;
const designs = variants.map(({ design }) => smallerDesign(design()));
const smallDesigns = designs.filter(({ elements }) => Object.keys(elements).length <= 28);
const combined = fc
  .tuple(fc.constantFrom(...designs), fc.constantFrom(...smallDesigns), fc.boolean())
  .map(([a, b, share]) => sideBySide([a, withOtherNames(b)], share));

function withOtherNames(design: Design): Design {
  return JSON.parse(JSON.stringify(design), (key, value) =>
    ['resourceName', 'volumeGroup'].includes(key) && value !== '' ? `${value}2` : value,
  );
}

interface Step {
  readonly design: Design;
  readonly events: readonly ScenarioEvent[];
}

function withEvent({ design, events }: Step): fc.Arbitrary<Step> {
  const ids = Object.values(design.elements).flatMap(({ id, type }) => (engine.catalog.get(type)!.canFail ? [id] : []));
  const failure = fc.constantFrom('unknown', ...ids).map((elementId) => ({ type: 'fail', elementId }) as const);
  const recoveries = events.map(({ elementId }) => fc.constant({ type: 'recover', elementId } as const));
  return fc.oneof(failure, failure, ...recoveries).map((event) => ({ design, events: [...events, event] }));
}

/** Edits, failures, recoveries and returns to an earlier step, as undo causes them. */
function sessionOf(length: number): fc.Arbitrary<readonly Step[]> {
  if (length === 0) return combined.map((design) => [{ design, events: [] }]);
  return sessionOf(length - 1).chain((steps) => {
    const last = steps.at(-1)!;
    const edit = changedDesign(last.design).map((design) => ({ ...last, design }));
    const undo = fc.constantFrom(...steps).map(({ design }) => ({ ...last, design: { ...design } }));
    return fc.oneof(edit, edit, withEvent(last), withEvent(last), undo).map((step) => [...steps, step]);
  });
}

const withoutFixes = (findings: CheckedAnalysis['findings']) =>
  findings.map(({ fix, alternatives, suggestions, ...rest }) => ({
    ...rest,
    fix: fix?.label,
    alternatives: alternatives?.map(({ label }) => label),
    suggestions: suggestions?.map(({ label }) => label),
  }));

function resultsOf(analysis: CheckedAnalysis) {
  return {
    order: analysis.index.elements,
    groups: analysis.groups.map(({ design }) => design),
    simulation: { ...analysis.simulation },
    findings: withoutFixes(analysis.findings),
    description: engine.describeState(analysis),
  };
}

test('after any sequence of edits and failures, the incremental results equal those computed from scratch', async () => {
  await fc.assert(
    fc.property(sessionOf(8), (steps) => {
      for (const { design, events } of steps) {
        const fresh = addRules(createEngine(engine.kinds, []), engine.rules).analyze(structuredClone(design), [
          ...events,
        ]);
        expect(resultsOf(engine.analyze(design, events))).toEqual(resultsOf(fresh));
      }
    }),
    { numRuns: sampleRuns(120, 3) },
  );
});

describe('the groups together behave as the design does when it is not split', () => {
  const { kinds, catalog, layers } = engine;
  const behaviors = kinds.flatMap(({ id, simulation }) => (simulation ? [{ kindId: id, simulation }] : []));
  // The order of steps in different groups has no meaning.
  const summary = ({ failed, fenced, steps, placements }: SimulationState) => ({
    failed,
    fenced,
    steps: steps.map(({ event, text }) => `${event} ${text}`).sort(),
    running: new Set([...placements].flatMap(([id, { startedOn }]) => startedOn.map((on) => `${id} ${on}`))),
    promoted: new Set([...placements].flatMap(([id, { promotedOn }]) => promotedOn.map((on) => `${id} ${on}`))),
  });
  function expectSameAsUnsplit({ design, events }: Step) {
    const analysis = engine.analyze(design, events);
    // Without the split, resources with the same id would be confused. A rule reports such names as errors.
    fc.pre(!analysis.findings.some(({ ruleId }) => /(resource-name|volume-group)-duplicate/.test(ruleId)));
    const whole = analyzeGroup({ kinds, catalog, layers, behaviors, describeChanges }, design);
    const named = analyzeGroup({ kinds, catalog, layers, behaviors, describeChanges }, withDistinctNames(whole.index));
    const after = events.reduce((state, event, at) => state.after(event, at), whole);
    expect(summary(analysis.simulation)).toEqual(summary(after.simulation));
    expect(withoutFixes(analysis.findings)).toEqual(
      withoutFixes(runRules(engine.rules, contextOf(named)).map((one) => offerGestures(engine, design, one))),
    );
  }

  test('after edits and failures', async () => {
    await fc.assert(
      fc.property(sessionOf(6), (steps) => expectSameAsUnsplit(steps.at(-1)!)),
      { numRuns: sampleRuns(400, 15) },
    );
  });

  test.each(['web-application', 'kolab-tiers'])('when dependencies join the clusters of %s', async (id) => {
    const edited = changedDesign(designOf(id)).map((design): Step => ({ design, events: [] }));
    await fc.assert(
      fc.property(fc.oneof(edited, edited.chain(withEvent)), (step) => expectSameAsUnsplit(step)),
      { numRuns: sampleRuns(40) },
    );
  });
});

test('an edit starts only its own cluster again, although dependencies join it to others', () => {
  const { kinds, catalog, layers } = engine;
  const simulated = new Set<string>();
  const react = (facts, { index }) => {
    for (const { id } of index.elements) simulated.add(id);
    return { facts, steps: [] };
  };
  const behaviors = kinds.flatMap(({ id, simulation }) => (simulation ? [{ kindId: id, simulation }] : []));
  const analyze = createAnalyzer({
    describeChanges,
    kinds,
    catalog,
    layers,
    behaviors: [...behaviors, { kindId: 'spy', simulation: { react } }],
  });
  const design = designOf('web-application');
  const { placements } = analyze(design).simulation;
  expect(analyze(design).groupOf('server-web2')).toBe(analyze(design).groupOf('server-db1'));
  simulated.clear();
  expect(analyze(patchElement(design, 'server-web2', { name: 'b' })).simulation.placements).toEqual(placements);
  expect([simulated.has('server-web2'), simulated.has('server-db1')]).toEqual([true, false]);
});

describe('two clusters in the same networks', () => {
  const fail = (elementId: string) => (design: Design) => engine.analyze(design, [{ type: 'fail', elementId }]);
  const groupsOf = (analysis: Analysis) => ['server-alice', 'server-alice-copy0'].map((id) => analysis.groupOf(id));
  const rename = (design: Design) => engine.analyze(patchElement(design, 'server-bob', { name: 'b' }));

  test.each<[string, (design: Design) => Analysis, readonly boolean[]]>([
    ['a rename', rename, [false, true]],
    [
      'a preview of another design',
      (design) => (engine.analyze(template('nas')).groups, rename(design)),
      [false, true],
    ],
    ['a new title', (design) => engine.analyze({ ...design, title: 'Other' }), [true, true]],
    ['another target OS', (design) => engine.analyze({ ...design, targetOs: 'el-9' }), [false, false]],
    ['a failed server', fail('server-bob-copy0'), [true, false]],
    ['a failed network', fail('network-client'), [false, false]],
  ])('after %s, only the affected groups are computed again', (_change, analyze, isReused) => {
    const design = sideBySide([template('drbd-single-primary'), template('drbd-single-primary')], true);
    const before = groupsOf(engine.analyze(design));
    expect(engine.analyze(design).groups).toHaveLength(3);
    expect(groupsOf(analyze(design)).map((group, at) => group === before[at])).toEqual(isReused);
  });
});
