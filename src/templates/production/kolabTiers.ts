import { Box, Frame } from '#kinds/common/index.ts';
import type { Template } from '../template.ts';
import { addFailoverPair } from './addFailoverPair.ts';
import { addTier } from './addTier.ts';
import { exampleInfo } from './info.ts';
import { OVERVIEW_LAYERS } from './layers.ts';
import { failureOf, SUMMARY } from './views.ts';

export const kolabTiers: Template = {
  ...exampleInfo.kolabTiers,
  view: {
    caption: 'The tiers and their dependencies.',
    hiddenLayers: OVERVIEW_LAYERS,
    direction: 'TB',
    titles: 'names',
  },
  views: [
    SUMMARY,
    {
      name: 'Mail store',
      caption: 'The cluster of the mail store, with its disks.',
      preset: 'everything',
      selection: ['cluster-mail'],
    },
    failureOf('server-mail1', 'The tiers after the loss of a mail server.'),
  ],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const pair = (tens: number): Record<string, string>[] => [1, 2].map((at) => ({ [client]: `192.0.2.${tens}${at}` }));
    const { servers } = addFailoverPair(builder, 'mail', 'Mail store', client);
    const imap = builder.service('imap', '/srv/mail/imap', servers);
    const database = builder.service('database', '/srv/mail/mysql', servers);
    const ldap = addTier(builder, { key: 'ldap', name: 'Directory', role: 'ldap', servers: pair(4) }).tierId;
    // The mail exchangers relay to an SMTP server on the IMAP host (Kolab deployment guide, Backend Mail Exchanger).
    // They queue the mail while it is down, so they do not depend on it.
    builder.service('smtp', '/srv/mail/postfix', servers, 'Mail delivery');
    builder.patch({ [imap]: { callsIds: [ldap] } });
    const smtp = addTier(builder, {
      key: 'mx',
      name: 'Mail exchangers',
      role: 'smtp',
      servers: pair(5),
      callsIds: [ldap],
    });
    const callsIds = [imap, database, ldap];
    const web = addTier(builder, { key: 'web', name: 'Webmail', role: 'web', servers: pair(6), callsIds });
    const firewall = builder.add(Box, 'box-firewall', 'Firewall', {
      icon: 'firewall',
      availabilityPercent: 99.995,
      callsIds: [web.tierId, smtp.tierId],
    });
    builder.add(Box, 'box-users', 'Users', { icon: 'users', callsIds: [firewall] });
    const frameId = builder.add(Frame, 'frame-dmz', 'DMZ', { color: '#d98a1f' });
    builder.patch({ [web.tierId]: { frameId }, [smtp.tierId]: { frameId } });
  },
};
