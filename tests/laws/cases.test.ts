import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';

function load(path: string): Design {
  const loaded = engine.load(readFileSync(sharedPath('cases', path), 'utf8'));
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
  return loaded.value;
}

const seriousIn = (design: Design): string[] =>
  engine
    .analyze(design)
    .findings.flatMap(({ severity, ruleId, message }) =>
      severity === 'info' ? [] : `${severity} ${ruleId}: ${message}`,
    );

const isolationLog = (design: Design): string[] =>
  engine.simulate(design, [{ type: 'isolate', elementId: 'server-alice' }]).simulation.steps.map(({ text }) => text);

describeShared('mistakes that were silent', ['cases/agreement', 'cases/invalid'], () => {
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
    const valid = seriousIn(load(`agreement/${name}.valid.quorate.json`));
    const added = seriousIn(load(`agreement/${name}.quorate.json`)).filter((one) => !valid.includes(one));
    expect(added).toContainEqual(expect.stringMatching(cause));
    const [rule = ''] = added.find((one) => cause.test(one))!.split(':');
    expect(valid.filter((one) => one.startsWith(rule) || one.startsWith('error'))).toEqual([]);
  });

  test.each(['agreement/one-pdu-two-feeds', 'invalid/one-bmc-two-nodes'])(
    'fencing works only in the neighbor of %s',
    (name) => {
      expect(isolationLog(load(`${name}.quorate.json`)).join()).not.toMatch(/ fences /);
      expect(isolationLog(load(`${name}.valid.quorate.json`)).join()).toMatch(/ fences /);
    },
  );

  test('both nodes of a pair with diskless SBD reset themselves, and no delay is advised', () => {
    const design = load('agreement/diskless-sbd-pair-simulated-as-safe/design.json');
    expect(isolationLog(design)).toEqual(expect.arrayContaining(['alice self-fences.', 'bob self-fences.']));
    expect(seriousIn(design).join()).not.toContain('fence-race');
  });

  test('mirrored arrays keep their names, and each LUN gets its own script', () => {
    const design = load('agreement/other-array-mirror.quorate.json');
    expect(seriousIn(design).filter((one) => /^error|duplicate/.test(one))).toEqual([]);
    const paths = generator.configs(engine.analyze(design)).map(({ path }) => path);
    expect(paths).toEqual(expect.arrayContaining(['san/prepare-mail.sh', 'san/prepare-mail_2.sh']));
  });
});
