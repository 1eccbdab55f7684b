import { join } from 'node:path';
import { expect, test } from 'vitest';
import { offlineValidators } from '../integration/offline/index.ts';
import { variants } from '../variants/index.ts';
import { variantBundle } from '../variants/variantBundle.ts';
import { printValidators } from './printValidators.ts';

test('docs/reference/validation.md says who judges what; npm run docs renews it', async () => {
  await expect(printValidators()).toMatchFileSnapshot(join(import.meta.dirname, '../../docs/reference/validation.md'));
});

test('every judge has something to judge in some variant', () => {
  const bundles = variants.map(variantBundle);
  const idle = offlineValidators.filter((judge) => !bundles.some((files) => judge.appliesTo(files)));
  expect(idle.map(({ id }) => id)).toEqual([]);
}, 180_000);
