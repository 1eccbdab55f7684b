import { expect, test } from 'vitest';
import { templateDesign } from '#tests/support/drbdVariants.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { reasonToSkip } from './holdsConfig.ts';

test('the design file of a bundle is skipped under its own name', () => {
  const text = printDesign(templateDesign('nas'));
  expect(reasonToSkip({ name: 'nas.zip/design.quorate.json', text, isFound: true })).toMatch(/^It is a design file/);
});
