import { change } from '../rules/designs.ts';
import { designOf } from './designOf.ts';

const disksOn = (host) =>
  ['ldap', 'imap'].map((name) => ({ backingId: `disk-${host}-${name}`, volumeId: `drbd-${name}-volume-0` }));

const ON_ALICE = { serverId: 'server-alice', standbyIds: ['server-bob'] };

/** The cross-link template with both volumes, of 50 and 500 GiB, in the resource `drbd-ldap`. */
export const twoVolumes = change(() => designOf('drbd-cross-link'), {
  'drbd-imap-volume-0': { resourceId: 'drbd-ldap', number: 1 },
  'drbd-ldap-alice': { disks: disksOn('alice') },
  'drbd-ldap-bob': { disks: disksOn('bob') },
  'drbd-imap': null,
  'mount-bob-srv-imap': ON_ALICE,
  'service-imap': ON_ALICE,
  'service-smtp': ON_ALICE,
  'service-web': ON_ALICE,
});
