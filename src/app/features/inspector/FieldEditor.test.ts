import { expect, test } from 'vitest';
import { decimalSeparator } from './FieldEditor.tsx';

test.each([
  ['en-US', '.'],
  ['de-DE', ','],
  ['de-CH', '.'],
  ['fr-FR', ','],
  ['fa-IR', '.'],
])('%s has %s', (locale, mark) => expect(decimalSeparator(locale)).toBe(mark));
