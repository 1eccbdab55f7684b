import { expect, test } from 'vitest';
import { changedElements } from '#core/model/changedElements.ts';
import { change } from '#tests/rules/designs.ts';
import { shareElements } from './shareElements.ts';

const known = change('drbd-cross-link', {})();

test('an unchanged copy is the known design', () => {
  expect(shareElements(known, structuredClone(known))).toBe(known);
});

test('a changed copy keeps its values, and shares the rest', () => {
  const { 'drbd-ldap': _, ...elements } = structuredClone(known.elements);
  elements['drbd-imap'] = { ...elements['drbd-imap'], name: 'Other' };
  const copy = { ...structuredClone(known), title: 'Changed', elements };
  const shared = shareElements(known, copy);
  expect(shared).toEqual(copy);
  expect(shared.view).toBe(known.view);
  const { added, removed } = changedElements(known.elements, shared.elements);
  expect(added.map(({ id }) => id)).toEqual(['drbd-imap']);
  expect(removed.map(({ id }) => id).toSorted()).toEqual(['drbd-imap', 'drbd-ldap']);
});
