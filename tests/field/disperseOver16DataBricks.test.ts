import { expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import { blockingFindings } from './inspect.ts';

test.each([
  [20, 4],
  [32, 8],
])('%i + %i is read, and the error names the limit of 16 data bricks', (data, redundancy) => {
  const design = glusterDesign({ form: 'disperse', bricks: data + redundancy, redundancy });
  expect(engine.load(printDesign(design))).toMatchObject({ ok: true });
  const finding = blockingFindings(design).find(({ ruleId }) => ruleId === 'gluster/disperse-shape');
  expect(finding?.message).toContain(`at most 16 data bricks per set, not ${data}`);
  expect(finding?.remedy).toContain('16 data bricks');
});
