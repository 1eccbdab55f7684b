import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { designOf } from '../support/designOf.ts';

test.each([
  ['server-alice', 'IMAP runs on alice already'],
  ['server-bob', 'IMAP may move to bob already'],
  ['mount-alice-srv-kolab', 'IMAP runs on alice already'],
])('a second IMAP is refused on %s', (targetId, words) => {
  const verdict = engine.dropVerdict(designOf('drbd-single-primary'), { new: 'service-imap' }, targetId);
  expect(verdict).toEqual({ ok: false, why: expect.stringContaining(words) });
});
