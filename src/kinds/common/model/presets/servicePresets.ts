import { slugOf } from '#core/model/slug.ts';
import { KOLAB_PRESETS } from './kolabPresets.ts';
import { isLdapInstanceName, ldapInstanceOf } from './ldapInstance.ts';
import { perOsFamily, type PresetContext, type ServicePreset } from './servicePreset.ts';

const isDebian = ({ system }: PresetContext): boolean => system.family === 'debian';

/** The directory of a Debian PostgreSQL cluster below /etc/postgresql and /var/lib/postgresql: "15/main". */
const clusterPath = ({ instance }: PresetContext): string => instance.replace('-', '/');

const PGDATA = '/var/lib/pgsql/data';
const LISTEN_EVERYWHERE = `echo "listen_addresses = '*'"`;

/** Service defaults. Sources: the packages' unit files and file lists, selinux-policy, the AppArmor profiles and the IANA port registry. */
const PRESETS = {
  ldap: {
    name: 'LDAP',
    software: '389 Directory Server',
    pattern: /dirsrv|\b389\b/i,
    hint: 'The user directory. Drop it onto a server, or onto the mount that will store its data.',
    icon: 'ldap',
    layer: 'ldap',
    dataPath: { inMount: 'ldap', local: '/var/lib/ldap' },
    data: 'database',
    instance: {
      initial: () => ldapInstanceOf({}),
      grammar: 'at most 80 letters, digits, _ and -, not starting with - or slapd-, and not admin',
      isValid: isLdapInstanceName,
    },
    packages: perOsFamily(['389-ds-base'], ['389-ds-base'], ['389-ds']),
    unit: ({ instance }) => `dirsrv@${instance}`,
    directories: ({ instance }) => [`/etc/dirsrv/slapd-${instance}`, `/var/lib/dirsrv/slapd-${instance}`],
    lockedFiles: ['lock.mdb'],
    user: 'dirsrv',
    selinux: { '/etc/dirsrv/': 'dirsrv_config_t', '/var/lib/dirsrv/': 'dirsrv_var_lib_t' },
    ports: ['389', '636'],
    access: 'clients',
    listenSetting: 'nsslapd-listenhost',
  },
  imap: {
    name: 'IMAP',
    software: 'Cyrus IMAP',
    pattern: /cyrus/i,
    hint: 'The mail store. Drop it onto a server, or onto the mount that will store the mail.',
    icon: 'imap',
    layer: 'imap',
    dataPath: { inMount: 'imap', local: '/var/spool/imap' },
    data: 'mailbox',
    packages: ['cyrus-imapd'],
    unit: 'cyrus-imapd',
    directories: perOsFamily(
      ['/var/lib/cyrus', '/var/spool/cyrus/mail', '/var/spool/cyrus/news', '/var/spool/sieve'],
      ['/var/lib/imap', '/var/spool/imap'],
    ),
    configuredDirectories: String.raw`sed -nE 's/^(configdirectory|sievedir|[a-z0-9]*partition-[A-Za-z0-9]+):[[:space:]]*([^[:space:]]+).*$/\2/p' /etc/imapd.conf`,
    lockedFiles: ['master.pid', 'mailboxes.db', 'annotations.db', 'deliver.db'],
    user: 'cyrus',
    selinux: { '/var/lib/imap': 'cyrus_var_lib_t', '/var/spool/imap': 'mail_spool_t' },
    ports: ['143', '993'],
    listenSetting: 'the listen options in /etc/cyrus.conf',
  },
  smtp: {
    name: 'SMTP',
    software: 'Postfix',
    pattern: /postfix/i,
    hint: 'The mail transfer agent and its queue. Drop it onto a server or a mount.',
    icon: 'smtp',
    layer: 'smtp',
    dataPath: { inMount: 'postfix', local: '/var/spool/postfix' },
    data: 'queue',
    packages: ['postfix'],
    unit: 'postfix',
    daemon: ({ system }) => (system.hasPostfixInstances ? 'postfix@-' : undefined),
    directories: ['/var/spool/postfix', '/var/lib/postfix'],
    configuredDirectories: 'postconf -h queue_directory data_directory',
    unsent: ['maildrop', 'incoming', 'active', 'deferred', 'hold'],
    lockedFiles: ['master.pid', 'master.lock'],
    user: 'postfix',
    group: 'postdrop',
    selinux: 'several',
    ports: ['25', '465', '587'],
    listenSetting: 'inet_interfaces',
    loopbackDefault: {
      isLocal: "postconf -h inet_interfaces | grep -Ex 'localhost|loopback-only'",
      change: "back_up_original /etc/postfix/main.cf\npostconf -e 'inet_interfaces = all'",
    },
  },
  web: {
    name: 'Web',
    software: 'Apache HTTP Server',
    pattern: /apache|httpd/i,
    hint: 'The web client and administration interface. Drop it onto a server or a mount.',
    icon: 'web',
    layer: 'web',
    dataPath: { inMount: 'www', local: '/var/www' },
    data: 'static',
    packages: perOsFamily(['apache2'], ['httpd'], ['apache2']),
    unit: perOsFamily('apache2', 'httpd', 'apache2'),
    directories: perOsFamily(['/var/www'], ['/var/www'], ['/srv/www']),
    lockedFiles: [],
    user: perOsFamily('www-data', 'apache', 'wwwrun'),
    selinux: 'httpd',
    ports: ['80', '443'],
    listenSetting: 'the Listen directives',
  },
  database: {
    name: 'Database',
    software: 'MariaDB',
    pattern: /mariadb|mysql/i,
    hint: 'The MariaDB database. Drop it onto a server or a mount.',
    icon: 'database',
    layer: 'database',
    dataPath: { inMount: 'mysql', local: '/var/lib/mysql' },
    data: 'database',
    packages: perOsFamily(['mariadb-server'], ['mariadb-server'], ['mariadb']),
    unit: 'mariadb',
    companions: ['mariadb.socket'],
    directories: ({ system }) => [system.mariadbDirectory],
    configuredDirectories: "my_print_defaults --mysqld | sed -nE 's/^--datadir=//p' | tail -n 1",
    lockedFiles: ['aria_log_control', 'ibdata1'],
    user: 'mysql',
    selinux: { '/var/lib/mysql': 'mysqld_db_t' },
    ports: ['3306'],
    access: 'services',
    listenSetting: 'bind-address',
    loopbackDefault: (context) => {
      const file = `${isDebian(context) ? '/etc/mysql/mariadb.conf.d' : '/etc/my.cnf.d'}/zz-quorate.cnf`;
      return {
        isLocal: "my_print_defaults --mysqld | sed -n 's/^--bind[-_]address=//p' | tail -n 1 | grep -Fx 127.0.0.1",
        change: { path: file, text: '[mysqld]\nbind-address = *' },
      };
    },
  },
  postgresql: {
    name: 'PostgreSQL',
    software: 'PostgreSQL',
    pattern: /postgres|pgsql|pgdata/i,
    hint: 'A PostgreSQL server whose data directory fails over. Drop it onto a server or a mount.',
    icon: 'database',
    layer: 'database',
    dataPath: { inMount: 'postgresql', local: '/var/lib/postgresql' },
    data: 'database',
    instance: {
      initial: ({ postgresqlVersion }) => (postgresqlVersion === undefined ? '' : `${postgresqlVersion}-main`),
      grammar: 'a major version and a cluster name, such as 15-main',
      isValid: (text) => /^\d+-\w+$/.test(text),
    },
    packages: (context) => [isDebian(context) ? `postgresql-${context.instance.split('-')[0]}` : 'postgresql-server'],
    unit: 'postgresql',
    daemon: (context) => (isDebian(context) ? `postgresql@${context.instance}` : undefined),
    directories: (context) => [isDebian(context) ? `/var/lib/postgresql/${clusterPath(context)}` : PGDATA],
    configuredDirectories: (context) =>
      isDebian(context) ? `pg_conftool -s ${context.instance.replace('-', ' ')} show data_directory` : undefined,
    initialize: (context) =>
      isDebian(context)
        ? {
            marker: `/etc/postgresql/${clusterPath(context)}/postgresql.conf`,
            run: `pg_createcluster ${context.instance.replace('-', ' ')}`,
          }
        : {
            marker: `${PGDATA}/PG_VERSION`,
            run: `install -d -o postgres -g postgres -m 700 ${PGDATA}
! selinuxenabled 2>/dev/null || restorecon -R /var/lib/pgsql
runuser -l postgres -c 'initdb --pgdata=${PGDATA} --auth-local=peer --auth-host=scram-sha-256'
${LISTEN_EVERYWHERE} >>${PGDATA}/postgresql.conf`,
          },
    // postmaster.pid is not locked: PostgreSQL looks for the process that it names.
    lockedFiles: [],
    user: 'postgres',
    selinux: { '/var/lib/pgsql': 'postgresql_db_t' },
    ports: ['5432'],
    access: 'clients',
    listenSetting: 'listen_addresses',
    loopbackDefault: (context) => {
      if (!isDebian(context)) return undefined;
      const folder = `/etc/postgresql/${clusterPath(context)}`;
      return {
        isLocal: String.raw`{ ! grep -rqsP --include='*.conf' "^\s*listen_addresses\b(?!\s*=?\s*'localhost')" ${folder}; }`,
        change: `back_up_original ${folder}/postgresql.conf\n${LISTEN_EVERYWHERE} >>${folder}/postgresql.conf`,
      };
    },
    manualSetup: 'Allow the clients of PostgreSQL in `pg_hba.conf`. Debian and Ubuntu have one on each host.',
  },
  dovecot: {
    name: 'Dovecot',
    software: 'Dovecot',
    pattern: /dovecot/i,
    hint: 'The Dovecot IMAP server. Drop it onto a server, or onto the mount that will store the mail.',
    icon: 'imap',
    layer: 'imap',
    dataPath: { inMount: 'mail', local: '/var/mail' },
    data: 'mailbox',
    packages: perOsFamily(['dovecot-imapd'], ['dovecot']),
    unit: 'dovecot',
    companions: ['dovecot.socket'],
    // It locks a mailbox only while a session changes it.
    lockedFiles: [],
    user: 'root',
    writesAsLoginUser: true,
    selinuxContent: { type: 'mail_spool_t', nfs: 'use_nfs_home_dirs', fusefs: 'use_fusefs_home_dirs' },
    apparmorVariable: 'DOVECOT_MAILSTORE',
    ports: ['143', '993'],
    listenSetting: 'the listen setting',
    manualSetup:
      'Dovecot gets a maildir for each user in its data directory, unless you have set a mail location there. For virtual users, enter their mail user as the data owner in the design.',
  },
  samba: {
    name: 'Samba',
    software: 'Samba',
    pattern: /samba|\bsmbd?\b/i,
    hint: 'An SMB file server. Drop it onto the mount that will store the shares.',
    icon: 'service',
    layer: 'other',
    dataPath: { inMount: 'samba', local: '/var/lib/samba' },
    data: 'files',
    packages: ['samba'],
    unit: perOsFamily('smbd', 'smb'),
    companions: perOsFamily(['nmbd'], ['nmb']),
    directories: ['/var/lib/samba'],
    lockedFiles: ['*.tdb'],
    user: 'root',
    selinux: { '/var/lib/samba': 'samba_var_t' },
    selinuxContent: { type: 'samba_share_t', nfs: 'samba_share_nfs', fusefs: 'samba_share_fusefs' },
    ports: ['445'],
    listenSetting: 'the interfaces setting',
    manualSetup:
      'Define the Samba shares in new subdirectories of its data directory, remove a writable `[homes]` share, and set the same `netbios name` on all hosts.',
  },
  nginx: {
    name: 'nginx',
    software: 'nginx',
    pattern: /nginx/i,
    hint: 'A web server or reverse proxy. Drop it onto a server or a mount.',
    icon: 'web',
    layer: 'web',
    dataPath: { inMount: 'nginx', local: '' },
    data: 'optional',
    packages: ['nginx'],
    unit: 'nginx',
    lockedFiles: [],
    user: perOsFamily('www-data', 'nginx'),
    selinuxContent: { type: 'httpd_sys_content_t', nfs: 'httpd_use_nfs', fusefs: 'httpd_use_fusefs' },
    ports: ['80', '443'],
    listenSetting: 'the listen directives',
    manualSetup:
      'The default site of nginx gets its data directory as its `root`. Give each other site that fails over a path in that directory.',
  },
  haproxy: {
    name: 'HAProxy',
    software: 'HAProxy',
    pattern: /haproxy/i,
    hint: 'A load balancer. It needs no storage. Drop it onto a server.',
    icon: 'service',
    layer: 'other',
    dataPath: { inMount: 'haproxy', local: '' },
    data: 'optional',
    packages: ['haproxy'],
    unit: 'haproxy',
    lockedFiles: [],
    user: 'haproxy',
    // The design does not specify HAProxy's backends, and without this boolean SELinux allows little more than the HTTP ports.
    selinuxBooleans: ['haproxy_connect_any'],
    ports: [],
    listenSetting: 'the bind lines',
  },
  guest: {
    name: 'Virtual machine',
    software: 'libvirt guest',
    hint: 'A KVM guest that the cluster starts through libvirt. Drop it onto the mount that will store its disk images.',
    icon: 'hypervisor',
    layer: 'other',
    dataPath: { inMount: 'images', local: '' },
    data: 'optional',
    isIndividual: true,
    usesRawVolumes: true,
    instance: {
      initial: (_system, serviceName) => slugOf(serviceName),
      grammar: 'letters, digits and _ . -, starting with a letter or digit',
      isValid: (text) => /^[A-Za-z0-9][\w.-]{0,79}$/.test(text),
    },
    packages: perOsFamily(
      ['libvirt-daemon-system', 'libvirt-clients', 'qemu-system-x86'],
      ['libvirt', 'qemu-kvm'],
      ['libvirt', 'qemu-x86'],
    ),
    agent: 'ocf:heartbeat:VirtualDomain',
    parameters: ({ instance }) => ({ config: `/etc/libvirt/qemu/${instance}.xml`, hypervisor: 'qemu:///system' }),
    operations: [
      { name: 'migrate_to', interval: '0s', timeout: '300s' },
      { name: 'migrate_from', interval: '0s', timeout: '60s' },
    ],
    requiredFile: { parameter: 'config', what: 'domain XML' },
    // QEMU locks every disk image.
    lockedFiles: 'unknown',
    user: 'root',
    selinuxContent: { type: 'virt_image_t', nfs: 'virt_use_nfs', fusefs: 'virt_use_fusefs' },
    ports: [],
    manualSetup: 'Copy the disk images of each guest to its data directory, and disable its autostart in libvirt.',
  },
  iscsi: {
    name: 'iSCSI target',
    software: 'LIO',
    hint: 'Exports block devices as LUNs at a virtual IP address. Drop it onto a DRBD volume, or onto a server.',
    icon: 'disk',
    layer: 'other',
    dataPath: { inMount: 'iscsi', local: '' },
    data: 'optional',
    isIndividual: true,
    usesRawVolumes: true,
    packages: ({ system, service }) => [
      system.family === 'red-hat' ? 'targetcli' : 'targetcli-fb',
      ...(service.blocksPort === true ? ['iptables'] : []),
    ],
    // This unit restores a saved configuration at boot, and removes all iSCSI targets when it stops.
    unit: perOsFamily('rtslib-fb-targetctl', 'target'),
    agent: 'ocf:heartbeat:iSCSITarget',
    parameters: ({ service: { iqn, name = '', allowedInitiators = [] } }) => ({
      implementation: 'lio-t',
      iqn: iqn ?? `iqn.2026-01.org.example:${slugOf(name)}`,
      ...(allowedInitiators.length > 0 && { allowed_initiators: [...new Set(allowedInitiators)].join(' ') }),
    }),
    lockedFiles: [],
    user: 'root',
    ports: ['3260'],
    access: 'subnets',
    listenSetting: 'the portals in targetcli ls',
    manualSetup:
      'On each iSCSI initiator, log in at the virtual IP address, and keep `node.session.timeo.replacement_timeout` (default: 120 s) above the failover time. After that time, its I/O fails. SCSI reservations are lost when the target moves, so the initiators must not rely on them (`fence_scsi`, `fence_mpath`, Windows failover clusters).',
  },
  ...KOLAB_PRESETS,
  custom: {
    name: 'Custom service',
    software: 'any unit or agent',
    hint: 'Any systemd unit or OCF resource agent. Drop it onto a server or a mount.',
    icon: 'service',
    layer: 'other',
    dataPath: { inMount: 'data', local: '' },
    data: 'optional',
    isIndividual: true,
    packages: [],
    lockedFiles: 'unknown',
    user: 'root',
    ports: [],
  },
} satisfies Record<string, ServicePreset>;

/** The key of a preset, as a design stores it. */
export type Role = keyof typeof PRESETS;

export const SERVICE_PRESETS: Readonly<Record<Role, ServicePreset>> = PRESETS;

/** The keys of all service presets, in the order of the palette. */
export const SERVICE_ROLES = Object.keys(PRESETS) as [Role, ...Role[]];

/** The presets that the palette offers. */
export const PALETTE_ROLES: readonly Role[] = SERVICE_ROLES.filter((role) => !SERVICE_PRESETS[role].isKolabDaemon);

export function presetOf({ role }: { readonly role: Role }): ServicePreset {
  return SERVICE_PRESETS[role];
}
