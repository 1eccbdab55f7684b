import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { nearDesign } from '../arbitraries/nearDesign.ts';
import { deepFreeze } from '../support/deepFreeze.ts';
import { isFull, sampleRuns } from '../support/full.ts';

const RUNS = { numRuns: sampleRuns(3_000, 30) };
const SLOW = isFull ? 1_800_000 : 60_000;

const errorsOf = (findings: readonly Finding[]): string[] =>
  findings.filter(({ severity }) => severity === 'error').map(({ ruleId, elementId }) => `${ruleId} ${elementId}`);

const keyOf = ({ ruleId, elementId, message }: Finding): string => `${ruleId} ${elementId} ${message}`;

function idsFor(design: Design): (type: string) => string {
  let count = Object.keys(design.elements).length;
  return (type) => `${type}-new-${(count += 1)}`;
}

test(
  'a design without errors has files, whatever was changed',
  async () => {
    let sound = 0;
    await fc.assert(
      fc.property(nearDesign, (design) => {
        const analysis = engine.analyze(design);
        if (analysis.findings.some(isBlocking)) return;
        sound += 1;
        expect(() => generator.configs(analysis)).not.toThrow();
      }),
      RUNS,
    );
    expect(sound).toBeGreaterThan(RUNS.numRuns / 5);
  },
  SLOW,
);

test(
  'every fix clears its finding, adds no error, and changes nothing when applied again',
  async () => {
    await fc.assert(
      fc.property(nearDesign, (design) => {
        const { findings } = engine.analyze(deepFreeze(design));
        for (const finding of findings) {
          if (!finding.fix) continue;
          const fixed = finding.fix.edit(design, idsFor(design));
          const after = engine.analyze(fixed).findings;
          expect(after.map(keyOf)).not.toContain(keyOf(finding));
          const known = new Set(errorsOf(findings));
          expect({ fix: finding.fix.label, errors: errorsOf(after).filter((error) => !known.has(error)) }).toEqual({
            fix: finding.fix.label,
            errors: [],
          });
          expect(finding.fix.edit(fixed, idsFor(fixed))).toEqual(fixed);
          expect(engine.load(printDesign(fixed))).toMatchObject({ ok: true });
        }
      }),
      RUNS,
    );
  },
  SLOW,
);

test('a cluster filesystem is not mounted on all servers while only the standby can write', () => {
  const example = engine.startFrom(productionExamples.find(({ id }) => id === 'drbd-recovery-site')!);
  const design = patchElement(engine.remove(example, ['drbd-pgdata-alice']), 'filesystem-drbd-pgdata-volume-0', {
    fsType: 'ocfs2',
  });
  const findings = engine.analyze(design).findings.filter(({ ruleId }) => ruleId === 'common/cluster-filesystem-moves');
  expect(findings.map(({ fix }) => fix)).toEqual([undefined]);
});

test('the fix for a service without a mount adds no standby that already runs a service of that role', () => {
  const haNfs = engine.startFrom(productionExamples.find(({ id }) => id === 'ha-nfs')!);
  const design = patchElement(haNfs, 'service-web', { dataPath: '/srv/elsewhere' });
  const fix = engine.analyze(design).findings.find((finding) => finding.fix?.label.startsWith('Store the data'))?.fix;
  expect(errorsOf(engine.analyze(fix!.edit(design, idsFor(design))).findings)).toEqual([]);
});

test(
  'no two rules give the same message for one element',
  async () => {
    await fc.assert(
      fc.property(nearDesign, (design) => {
        const said = new Map<string, string>();
        for (const { ruleId, elementId, message } of engine.analyze(design).findings) {
          const key = `${elementId} ${message}`;
          expect(said.get(key) ?? ruleId).toBe(ruleId);
          said.set(key, ruleId);
        }
      }),
      RUNS,
    );
  },
  SLOW,
);
