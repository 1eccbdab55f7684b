import { expect, test } from 'vitest';
import { formatInOtherUnits } from './FieldEditor.tsx';

const GIB = 1024 ** 3;

test.each([
  [1536 * GIB, '.', '≈ 1.65 TB'],
  [1536 * GIB, ',', '≈ 1,65 TB'],
  [500 * GIB, '.', '≈ 537 GB'],
  [2_000_000_000_000, '.', '≈ 1.82 TiB'],
  [1_048_576_000, '.', '≈ 1.05 GB'],
  [128_000, '.', '= 128 kB'],
  [512, '.', undefined],
] as const)('%d bytes, with %s, are %s too', (bytes, mark, said) => {
  expect(formatInOtherUnits(bytes, mark)).toBe(said);
});
