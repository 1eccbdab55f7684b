import { describe, expect, test, vi } from 'vitest';
import { designOfGlusterPool, designOfPairs } from '../../bench/designs.ts';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { completeFix, fixDesign, isFixable } from '../../src/core/rules/fixDesign.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { engine } from '../../src/engine/engine.ts';
import { searchGroup } from '../../src/engine/resilience/searchGroup.ts';
import { isSimulatedAlike } from '../../src/engine/resilience/volumes.ts';
import { runSteps } from '../../src/core/steps.ts';
import { Mount } from '../../src/kinds/common/index.ts';

vi.mock('../../src/engine/resilience/searchGroup.ts', { spy: true });

const runChecks = (design: Design): readonly Finding[] => engine.analyze(design).findings;
const mountsOf = (design: Design): readonly Mount[] => engine.analyze(design).index.all(Mount);
const withSlashes = (design: Design, mounts = mountsOf(design)): Design =>
  putElements(
    design,
    mounts.map((mount) => ({ ...mount, path: `${mount.path}/` })),
  );
const wants = ({ severity }: Finding): boolean => severity === 'error';

describe('many fixes', () => {
  test.each([4, 40])('of %i servers need two checks, and give what they give one by one', (servers) => {
    const start = withSlashes(designOfPairs(servers));
    const checked = new Set<Design>();
    const fixer = { newId: sequentialIds(start.elements), wants, runChecks };
    const { design, done } = fixDesign(start, { ...fixer, runChecks: (one) => (checked.add(one), runChecks(one)) });
    expect(checked.size).toBe(2);
    expect(done).toEqual(runChecks(start).filter(wants));
    expect(design).toEqual(done.reduce((current, one) => completeFix(current, one, fixer).design, start));
  });

  test('leave out only the one that does harm', () => {
    const start = withSlashes(designOfPairs(16));
    const findings = runChecks(start).filter(isFixable).filter(wants);
    const { elementId } = findings[5];
    const { done, withheld } = fixDesign(start, {
      newId: sequentialIds(start.elements),
      wants,
      runChecks,
      harmOf: (before, after) => (before.elements[elementId] === after.elements[elementId] ? [] : ['Harm.']),
    });
    const idsOf = (some: readonly Finding[]): string[] => some.map((one) => one.elementId);
    expect(idsOf(done)).toEqual(idsOf(findings.toSpliced(5, 1)));
    expect(withheld).toMatchObject([{ finding: { elementId }, harm: ['Harm.'] }]);
  });

  test('are applied if only each one alone would do harm', () => {
    const design = engine.fromTemplate('drbd-dual-primary');
    const fixed = engine.applySafeFixes(withSlashes(design), { newId: () => '', wants });
    expect(fixed.design.elements).toEqual(design.elements);
  });

  test('of a conflict stop when it is resolved', () => {
    const start = designOfPairs(2);
    const ids = ['alice0', 'bob0'].map((name) => Object.values(start.elements).find((one) => one.name === name).id);
    const [model] = runChecks(withSlashes(start)).filter(wants);
    const conflict = ids.map((elementId): Finding => ({
      ...model,
      elementId,
      related: ids.filter((id) => id !== elementId),
      fix: { label: 'Rename', edit: (design) => patchElement(design, elementId, { name: `new ${elementId}` }) },
    }));
    const { done } = fixDesign(start, { newId: () => '', runChecks: (one) => (one === start ? conflict : []) });
    expect(done).toEqual([conflict[0]]);
  });
});

describe('a slash after a mount point', () => {
  test('is removed without a search for single points of failure', () => {
    const design = withSlashes(designOfGlusterPool(6, 4));
    vi.mocked(searchGroup).mockClear();
    expect(engine.applySafeFixes(design, { newId: () => '', wants }).done).toHaveLength(4);
    expect(searchGroup).not.toHaveBeenCalled();
  });

  const groupOf = (design: Design) => engine.analyze(design).groupOf(mountsOf(design)[0].id);

  test.each(engine.templates.map(({ id }) => id))('changes no cut set of %s where that is not searched', (id) => {
    const design = engine.fromTemplate(id);
    const cutSetsOf = (one: Design): unknown =>
      engine.analyze(one).groups.map((group) => runSteps(searchGroup(group, 1)).cutSets);
    for (const other of [withSlashes(design), withSlashes(design, mountsOf(design).slice(-1))]) {
      const { groups } = engine.analyze(design);
      const isSame = engine.analyze(other).groups.every((group, at) => isSimulatedAlike(group, groups[at]));
      expect(cutSetsOf(isSame ? other : design)).toEqual(cutSetsOf(design));
    }
  });

  test('is searched if it separates the mounts of a clone', () => {
    const design = engine.fromTemplate('drbd-dual-primary');
    expect(isSimulatedAlike(groupOf(design), groupOf(withSlashes(design, mountsOf(design).slice(0, 1))))).toBe(false);
  });

  test('is searched if it comes with another change', () => {
    const design = designOfGlusterPool(6, 4);
    const others = [
      withSlashes(design),
      patchElement(withSlashes(design), mountsOf(design)[0].id, { options: ['ro'] }),
      { ...withSlashes(design), profile: 'lab' as const },
    ];
    expect(others.map((other) => isSimulatedAlike(groupOf(design), groupOf(other)))).toEqual([true, false, false]);
  });
});
