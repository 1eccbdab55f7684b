import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { designOf } from '../support/designOf.ts';

test.each([
  ['server-alice', 'IMAP already runs on alice'],
  ['server-bob', 'IMAP can already fail over to bob'],
  ['mount-alice-srv-kolab', 'IMAP already runs on alice'],
])('a second IMAP is refused on %s', (targetId, words) => {
  const verdict = engine.dropVerdict(designOf('drbd-single-primary'), { new: 'service-imap' }, targetId);
  expect(verdict).toEqual({ ok: false, why: expect.stringContaining(words) });
});
