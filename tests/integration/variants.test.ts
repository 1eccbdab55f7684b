import { describe, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { converted, CONVERSIONS } from '../support/converted.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';
import { isFull, everyNth, sample } from '../support/full.ts';
import { variants } from '../variants/index.ts';
import { variantBundle } from '../variants/variantBundle.ts';
import { hasTools } from './hasTools.ts';
import { fastValidators, offlineValidators } from './offline/index.ts';
import { validateFiles, bundleFiles } from './offline/validateBundle.ts';

const tools = [...new Set(offlineValidators.flatMap((judge) => judge.tools))];

const templates = new Set(engine.templates.map(({ id }) => id));

/** For each tool, the first variant that has files for it. */
const firstVariants = new Map(
  offlineValidators.map((judge) => [judge, variants.find((variant) => judge.appliesTo(variantBundle(variant)))]),
);

/** Further variants that a tool reads by default, because it checks something that only they have. */
const SPECIAL_CASES = { shellcheck: 'drbd-o2cb', pcs: 'fence-sbd-watchdog' };

/** By default the fast tools read the bundle of every template, and every tool reads at least one bundle. */
const cases = variants
  .map((variant) => ({
    ...variant,
    judges: offlineValidators.filter(
      (judge) =>
        isFull ||
        firstVariants.get(judge) === variant ||
        SPECIAL_CASES[judge.id] === variant.id ||
        (templates.has(variant.id) && fastValidators.includes(judge)),
    ),
  }))
  .filter(({ judges }) => judges.length > 0);

describe.skipIf(!hasTools(...tools))('every applicable validator accepts', () => {
  test.concurrent.for(cases)('$title', async (variant, { expect }) => {
    expect(await validateFiles(variantBundle(variant), variant.judges)).toEqual([]);
  });

  const withDrbd = ['drbd-single-primary', 'drbd-recovery-site', 'drbd-dual-primary', 'drbd-tie-breaker', 'drbd-iscsi'];

  test.concurrent.for(sample(withDrbd, everyNth(5)))(
    '%s with a further volume, and its copy',
    async (id, { expect }) => {
      const editor = startEditor(designOf(id));
      editor.drop('disk-data', editor.all('drbd-resource')[0].id);
      editor.duplicate(editor.all('cluster')[0].id);
      expect(editor.all('drbd-volume').filter(({ name }) => name.endsWith('/1'))).toHaveLength(2);
      expect(await validateFiles(bundleFiles(editor.design), isFull ? offlineValidators : fastValidators)).toEqual([]);
    },
  );

  test.concurrent.for(sample(CONVERSIONS, everyNth(11)))('%s, changed to %s', async ([from, to], { expect }) => {
    expect(
      await validateFiles(bundleFiles(converted(designOf(from), to)), isFull ? offlineValidators : fastValidators),
    ).toEqual([]);
  });
});
