import { expect, test } from 'vitest';
import { patchView } from '#core/edits/patchView.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { isBlank } from './isBlank.ts';

const blank = blankDesign();

test.each([
  ['a title', { ...blank, title: 'Mail' }],
  ['a note', { ...blank, note: 'Ask Bob.' }],
  ['a setting', { ...blank, profile: 'lab' }],
  ['a second view', { ...blank, views: [{ ...blank.view, name: 'Other' }] }],
  ['a caption', patchView(blank, { caption: 'Storage' })],
])('a design with only %s is not blank', (_what, design) => {
  expect(isBlank(design)).toBe(false);
});

test('a new design is blank, also with an empty title or in the preferred style', () => {
  const designs = [blank, { ...blank, title: ' ' }, patchView(blank, { style: 'docs', graphviz: true })];
  expect(designs.map(isBlank)).toEqual([true, true, true]);
});
