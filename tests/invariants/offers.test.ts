import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findNextSteps } from '#app/features/inspector/findNextSteps.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { applyFix, fixesOf } from '#core/rules/fixDesign.ts';
import type { Fix } from '#core/rules/rule.ts';
import { runSteps } from '#core/steps.ts';
import { createChecker } from '#engine/checkDesign.ts';
import { engine } from '#engine/engine.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, sample } from '../support/full.ts';
import { sharedPath } from '../support/shared.ts';
import { variants } from '../variants/index.ts';
import { allTemplates, templatePairs } from './templatePairs.ts';

const check = createChecker(engine.rules.filter(({ isInvariant, id }) => isInvariant || id.includes('site-loss')));

/** A menu also has commands such as “Move to North”, which may well give a finding. None of them may give these. */
const NEVER = /two-cluster-managers|bmc-used-twice|sbd-disk|quorum-device-on-member|-duplicate$|-taken$/;

/** The next steps, fixes and menu actions that break an invariant which held before. */
function unsafeOffers(design: Design): string[] {
  const breaches = (one: Design) =>
    runSteps(check(engine.analyze(one))).filter(({ ruleId }) => ruleId !== 'common/waiver-unused');
  const known = new Set(breaches(design).map(({ ruleId }) => ruleId));
  const unsafe = (offers: readonly Fix[], forbidden: RegExp) =>
    offers.flatMap((offer) => {
      const after = applyFix(design, offer, {
        runChecks: (one) => engine.analyze(one).findings,
        newId: sequentialIds(design.elements),
      });
      return breaches(after).flatMap(({ ruleId }) =>
        known.has(ruleId) || !forbidden.test(ruleId) ? [] : `${ruleId}: ${offer.label}`,
      );
    });
  const ids = Object.keys(design.elements);
  const steps = ids.flatMap((id) => findNextSteps(design, id).steps);
  expect(steps.length).toBeGreaterThan(0);
  return [
    ...unsafe([...steps, ...engine.analyze(design).findings.flatMap(fixesOf)], /./),
    ...unsafe(
      ids.flatMap((id) => engine.actions(design, id)),
      NEVER,
    ),
  ];
}

test.each(sample(allTemplates, ({ id }) => id === 'drbd-two-sites'))(
  'the offers in $id keep the invariants',
  (template) => {
    expect(unsafeOffers(engine.startFrom(template))).toEqual([]);
  },
);

test.each(sample(templatePairs.filter(everyNth(12, 3)), (_, at) => at === 0))(
  'the offers in $title keep the invariants',
  ({ join }) => {
    expect(unsafeOffers(join().design)).toEqual([]);
  },
);

test.each(sample(variants, ({ id }) => /^gallery-(?:san-guests|drbd-iscsi)$|^fence-scsi$/.test(id)))(
  'a copy of a cluster in $id keeps the invariants',
  (variant) => {
    const design = variant.design();
    const clusters = Object.values(design.elements).filter(({ type }) => type === 'cluster');
    const errors = clusters.flatMap(({ id }) => {
      const verdict = engine.duplicateVerdict(design, [id], 'beside');
      if (!verdict.ok) return verdict.why;
      return runSteps(check(engine.analyze(verdict.edit(design, sequentialIds(design.elements)))))
        .filter(({ severity }) => severity === 'error')
        .map(({ message }) => message);
    });
    expect(errors).toEqual([]);
  },
);

describeShared('the cases', ['cases/invalid', 'cases/drawing'], () => {
  test('have no offer that breaks an invariant', () => {
    const names = readdirSync(sharedPath('cases'), { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.quorate.json'),
    );
    const unsafe = sample(names, (name) => name === 'drawing/two-sites.quorate.json').flatMap((name) => {
      const loaded = engine.load(readFileSync(sharedPath('cases', name), 'utf8'));
      return loaded.ok ? unsafeOffers(loaded.value).map((offer) => `${offer} in ${name}`) : [];
    });
    expect(unsafe).toEqual([]);
  });
});
