import { expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { planChange } from '#plan/planChange.ts';
import { elementsOf } from '#tests/import/findingsOf.ts';
import { importedCluster } from '#tests/import/runningCluster.ts';
import { findUnknownSizes, withSizes } from './currentSizes.ts';

const GIB = 1024 ** 3;

test('a volume grows once the sizes that its import lacks are entered', () => {
  const design = importedCluster();
  const target = elementsOf(design, 'disk').reduce((one, { id }) => patchElement(one, id, { size: 800 * GIB }), design);
  const unknown = findUnknownSizes(design, target);
  expect(unknown.map(({ name }) => name)).toEqual([expect.stringContaining('oak'), expect.stringContaining('elm')]);
  expect(findUnknownSizes(design, design)).toEqual([]);
  const titlesWith = (size: number): readonly string[] => {
    const sizes = new Map(unknown.map(({ id }) => [id, size]));
    return planChange(withSizes({ design, isConfig: false }, sizes), target).value.steps.map(({ title }) => title);
  };
  expect(titlesWith(800 * GIB)).toEqual([]);
  expect(titlesWith(500 * GIB)).toEqual([
    'Grow /dev/vg0/r0 to 800 GiB',
    'Grow /dev/drbd0 of r0 to the size of its backing devices',
    'Grow the xfs filesystem on /dev/drbd0',
  ]);
});
