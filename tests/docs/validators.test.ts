// These tests need the bundles of all variants. They share a file, so that one worker generates them.
import { expect, test } from 'vitest';
import { offlineValidators } from '../integration/offline/index.ts';
import type { BundleFile, OfflineValidator } from '../integration/offline/offlineValidator.ts';
import { variants } from '../variants/index.ts';
import { variantBundle } from '../variants/variantBundle.ts';
import { expectGeneratedPart } from './manual.ts';

/** Files of a host that select no validator by themselves, and why. */
const WITHOUT_OWN_VALIDATOR: readonly (readonly [RegExp, string])[] = [
  [/^drbd\.d\//, 'included by drbd.conf, which drbdadm reads'],
  [/^iscsi\/iscsid\.conf$/, 'its settings are compared by the validator of iscsi-initiator.sh'],
  [/^sysctl\.d\//, 'a fixed text without values of the design, which sysctl loads in the lab'],
  [/\/zz-quorate\.cnf$/, 'a fixed text without values of the design, which MariaDB reads in the lab'],
];

const countVariants = (validator: OfflineValidator): number =>
  variants.filter((variant) => validator.appliesTo(variantBundle(variant))).length;

function hasValidator(own: string): boolean {
  const alone = (path: string): readonly BundleFile[] => [{ path, text: '', executable: false }];
  // The validators that apply to every file check only its form.
  const special = offlineValidators.filter((validator) => !validator.appliesTo(alone('hosts/host/etc/unknown')));
  return special.some((validator) => validator.appliesTo(alone(`hosts/host/etc/${own}`)));
}

test('every file below etc that a variant generates has an offline validator, or is listed with the reason', () => {
  const printed = new Set(
    variants.flatMap(variantBundle).flatMap(({ path }) => /^hosts\/[^/]+\/etc\/(.+)$/.exec(path)?.[1] ?? []),
  );
  const unread = [...printed].filter((own) => !hasValidator(own));
  expect(unread.filter((own) => !WITHOUT_OWN_VALIDATOR.some(([pattern]) => pattern.test(own)))).toEqual([]);
  const superfluous = WITHOUT_OWN_VALIDATOR.filter(([pattern]) => !unread.some((own) => pattern.test(own)));
  expect(superfluous.map(([pattern]) => String(pattern))).toEqual([]);
});

test('every validator has input in some variant', () => {
  expect(offlineValidators.filter((validator) => countVariants(validator) === 0).map(({ id }) => id)).toEqual([]);
});

test('the manual lists the validators; npm run docs updates it', async () => {
  const rows = offlineValidators.map(
    (validator) => `| ${validator.id} | ${validator.title} | ${countVariants(validator)} |`,
  );
  const head = [`| Validator | Checks | Variants, of ${variants.length} |`, '|---|---|--:|'];
  await expectGeneratedPart('reference/validation.md', [...head, ...rows].join('\n'));
});
