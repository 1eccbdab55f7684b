import { expect, test } from 'vitest';
import { isIscsiName } from './isIscsiName.ts';

test('an iSCSI name has at most 223 bytes', () => {
  const ofLength = (length) => 'iqn.2024-05.org.example:'.padEnd(length, 'a');
  expect([223, 224].map((length) => isIscsiName(ofLength(length)))).toEqual([true, false]);
});
