import type { ServicePreset } from './servicePreset.ts';

/** Kolab has its own repositories, which the runbook does not set up. */
const DAEMON = {
  isKolabDaemon: true,
  icon: 'service',
  packages: [],
  lockedFiles: [],
  user: 'kolab',
  ports: [],
} as const;

/** The daemons that Kolab 16 adds to the services of the distribution. Source: the unit files and setup scripts of pykolab. */
export const KOLAB_PRESETS = {
  'kolab-saslauthd': {
    ...DAEMON,
    name: 'kolab-saslauthd',
    software: 'Kolab authentication daemon',
    pattern: /^kolab-saslauthd(\.service)?$/i,
    hint: 'Checks the logins of IMAP and SMTP against LDAP.',
    layer: 'imap',
    dataPath: { inMount: 'saslauthd', local: '' },
    data: 'optional',
    unit: 'kolab-saslauthd',
    user: 'root',
  },
  guam: {
    ...DAEMON,
    name: 'Guam',
    software: 'Kolab IMAP proxy',
    pattern: /^guam(\.service)?$/i,
    hint: 'Accepts the IMAP connections, and passes them to Cyrus on the same host.',
    layer: 'imap',
    dataPath: { inMount: 'guam', local: '' },
    data: 'optional',
    unit: 'guam',
    user: 'root',
    ports: ['143', '993'],
    listenSetting: 'the listeners in /etc/guam/sys.config',
  },
  wallace: {
    ...DAEMON,
    name: 'Wallace',
    software: 'Kolab content filter',
    pattern: /^wallaced?(\.service)?$/i,
    hint: 'Keeps accepted mail in its spool until it has filtered it.',
    layer: 'smtp',
    dataPath: { inMount: 'wallace', local: '/var/spool/pykolab/wallace' },
    data: 'queue',
    unit: 'wallace',
    directories: ['/var/spool/pykolab/wallace'],
    unsent: ['.'],
  },
  kolabd: {
    ...DAEMON,
    name: 'kolabd',
    software: 'Kolab synchronization daemon',
    pattern: /^(kolabd|kolab-server)(\.service)?$/i,
    hint: 'Creates and deletes mailboxes as LDAP changes.',
    layer: 'imap',
    dataPath: { inMount: 'kolabd', local: '/var/lib/kolab' },
    data: 'files',
    unit: 'kolabd',
    directories: ['/var/lib/kolab'],
  },
} as const satisfies Record<string, ServicePreset>;

export type KolabDaemon = keyof typeof KOLAB_PRESETS;

/** The service beside which each daemon runs, in the order in which the daemons start. */
export const KOLAB_PARTNERS: readonly { readonly daemon: KolabDaemon; readonly role: 'imap' | 'smtp' }[] = [
  { daemon: 'kolab-saslauthd', role: 'imap' },
  { daemon: 'kolab-saslauthd', role: 'smtp' },
  { daemon: 'guam', role: 'imap' },
  { daemon: 'wallace', role: 'smtp' },
  { daemon: 'kolabd', role: 'imap' },
];

/** The units under which a daemon is packaged. */
export function packagedUnits(daemon: KolabDaemon): readonly string[] {
  return daemon === 'kolabd' ? ['kolabd', 'kolab-server'] : [daemon];
}
