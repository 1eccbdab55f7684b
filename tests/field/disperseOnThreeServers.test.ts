import { expect, test } from 'vitest';
import { glusterDesign } from '../support/glusterDesign.ts';
import { twoBricksPerServerDesign } from '../variants/glusterVariants.ts';
import { blockingFindings, bundleText } from './inspect.ts';

const CREATE = /volume create(?:.*\\\n)+.* force\n/;

test('4 + 2 on three servers has no errors and is created with force', () => {
  expect(blockingFindings(twoBricksPerServerDesign())).toEqual([]);
  expect(bundleText(twoBricksPerServerDesign(), /gluster\/setup-gv0\.sh$/)).toMatch(CREATE);
});

test('4 + 2 on six servers is created without force', () => {
  const script = bundleText(glusterDesign({ form: 'disperse', bricks: 6, redundancy: 2 }), /gluster\/setup-gv0\.sh$/);
  expect(script).toContain('volume create');
  expect(script).not.toContain('force');
});

test('5 + 1 on three servers is an error', () => {
  expect(blockingFindings(twoBricksPerServerDesign(1)).map(({ ruleId }) => ruleId)).toContain(
    'gluster/set-on-one-server',
  );
});
