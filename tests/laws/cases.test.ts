import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { caseDesign } from '../support/caseDesigns.ts';

const seriousIn = (design: Design): string[] =>
  engine
    .analyze(design)
    .findings.flatMap(({ severity, ruleId, message }) =>
      severity === 'info' ? [] : `${severity} ${ruleId}: ${message}`,
    );

const isolationLog = (design: Design): string[] =>
  engine.simulate(design, [{ type: 'isolate', elementId: 'server-alice' }]).simulation.steps.map(({ text }) => text);

describe('mistakes that were silent', () => {
  test.each([
    ['one-pdu-two-feeds', /^error cluster\/fencing-leaves-power-on: .* powered by/],
    ['rings-on-one-port', /^warning cluster\/rings-share-fate: .* one port/],
    ['unmanaged-mount', /^warning cluster\/resource-not-managed: .* is-managed=false/],
    ['database-on-read-only-mount', /^error common\/service-on-read-only-mount: .*\(ro\)/],
    ['xfs-nobarrier', /^warning common\/unsafe-mount-option: .* nobarrier/],
    ['copy-on-production-hypervisor', /^warning drbd\/remote-copy-partial: .* host3/],
    ['export-to-everyone', /^warning nas\/export-open-to-all: .* 0\.0\.0\.0\/0/],
    ['mount-hides-bricks', /^error gluster\/brick-mount-taken: .* \/data hides/],
  ])('%s has a finding that names its cause, and its neighbor none', (name, cause) => {
    const valid = seriousIn(caseDesign(`agreement/${name}.valid`));
    const added = seriousIn(caseDesign(`agreement/${name}`)).filter((one) => !valid.includes(one));
    expect(added).toContainEqual(expect.stringMatching(cause));
    const [rule = ''] = added.find((one) => cause.test(one))!.split(':');
    expect(valid.filter((one) => one.startsWith(rule) || one.startsWith('error'))).toEqual([]);
  });

  test.each(['agreement/one-pdu-two-feeds', 'invalid/one-bmc-two-nodes'])(
    'fencing works only in the neighbor of %s',
    (name) => {
      expect(isolationLog(caseDesign(`${name}`)).join()).not.toMatch(/ fences /);
      expect(isolationLog(caseDesign(`${name}.valid`)).join()).toMatch(/ fences /);
    },
  );

  test('both nodes of a pair with diskless SBD reset themselves, and no delay is advised', () => {
    const design = caseDesign('agreement/diskless-sbd-pair-simulated-as-safe');
    expect(isolationLog(design)).toEqual(expect.arrayContaining(['alice self-fences.', 'bob self-fences.']));
    expect(seriousIn(design).join()).not.toContain('fence-race');
  });

  test('mirrored arrays keep their names, and each LUN gets its own script', () => {
    const design = caseDesign('agreement/other-array-mirror');
    expect(seriousIn(design).filter((one) => /^error|duplicate/.test(one))).toEqual([]);
    const paths = generator.configs(engine.analyze(design)).map(({ path }) => path);
    expect(paths).toEqual(expect.arrayContaining(['san/prepare-mail.sh', 'san/prepare-mail_2.sh']));
  });
});
