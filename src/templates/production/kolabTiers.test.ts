import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { Service, Tier } from '#kinds/common/index.ts';
import { kolabTiers } from './kolabTiers.ts';

test('mail has a way from webmail through the mail exchangers into a mailbox', () => {
  const { index } = engine.analyze(engine.startFrom(kolabTiers));
  const imap = index.all(Service).find(({ role }) => role === 'imap');
  const delivery = index.by(Service, 'serverId', imap.serverId).find(({ role }) => role === 'smtp');
  expect(delivery).toMatchObject({ standbyIds: imap.standbyIds, callsIds: expect.arrayContaining([imap.id]) });
  expect(index.find(Tier, 'tier-mx').callsIds).toContain(delivery.id);
  expect(index.find(Tier, 'tier-web').callsIds).toContain('tier-mx');
});
