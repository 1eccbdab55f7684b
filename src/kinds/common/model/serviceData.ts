import type { TargetOs } from '../../../core/model/design.ts';
import { quoteShell } from '../../../formats/shell.ts';
import type { Service } from './elements/index.ts';
import type { ServiceProgram } from './elements/service.ts';
import { ldapInstanceOf } from './ldapInstance.ts';
import { systemFamily, type SystemFamily } from './targetSystems.ts';

/** What the programs of a service write, as their packages come. */
interface ServiceData {
  /** The directories that their packages make for what has to go with the service. `*` is the instance name. */
  readonly directories: Readonly<Record<SystemFamily, readonly string[]>>;
  /** Shell that prints, one a line, the directories that the programs are told to use on a host; absent: always those. */
  readonly told?: string;
  readonly user: Readonly<Record<SystemFamily, string>>;
  /** A further group that some of the data belongs to. */
  readonly group?: string;
  /** Below the first directory: what was accepted and is not passed on yet. */
  readonly unsent?: readonly string[];
}

const everywhere = <T>(value: T): Readonly<Record<SystemFamily, T>> => ({
  debian: value,
  'red-hat': value,
  suse: value,
});

/** Debian's cyrus-imapd goes by another name than that of the others. */
const CYRUS = ['/var/lib/imap', '/var/spool/imap'];

const DATA: Readonly<Record<Service['role'], ServiceData>> = {
  imap: {
    directories: {
      debian: ['/var/lib/cyrus', '/var/spool/cyrus/mail', '/var/spool/sieve'],
      'red-hat': CYRUS,
      suse: CYRUS,
    },
    told: String.raw`sed -nE 's/^(configdirectory|sievedir|[a-z0-9]*partition-[A-Za-z0-9]+):[[:space:]]*([^[:space:]]+).*$/\2/p' /etc/imapd.conf`,
    user: everywhere('cyrus'),
  },
  ldap: {
    directories: everywhere(['/etc/dirsrv/slapd-*', '/var/lib/dirsrv/slapd-*']),
    user: everywhere('dirsrv'),
  },
  database: {
    directories: everywhere(['/var/lib/mysql']),
    told: "my_print_defaults --mysqld | sed -nE 's/^--datadir=//p' | tail -n 1",
    user: everywhere('mysql'),
  },
  smtp: {
    directories: everywhere(['/var/spool/postfix', '/var/lib/postfix']),
    told: 'postconf -h queue_directory data_directory',
    user: everywhere('postfix'),
    group: 'postdrop',
    unsent: ['maildrop', 'incoming', 'active', 'deferred', 'hold'],
  },
  web: {
    directories: { debian: ['/var/www'], 'red-hat': ['/var/www'], suse: ['/srv/www'] },
    user: { debian: 'www-data', 'red-hat': 'apache', suse: 'wwwrun' },
  },
};

/** The data directories of a service, as its packages create them. */
export function packagedDirectories(service: ServiceProgram, targetOs: TargetOs): readonly string[] {
  const paths = DATA[service.role].directories[systemFamily(targetOs)];
  return paths.map((path) => path.replace('*', () => ldapInstanceOf(service)));
}

/**
 * Shell that prints the directories in which a service keeps its data on a host, one a line, the outer ones first: what its
 * configuration tells, or else what its packages make. Sources: imapd.conf(5), my_print_defaults(1), postconf(1), dscreate(8),
 * and the files of the packages of each system.
 */
export function listData(service: ServiceProgram, targetOs: TargetOs): string {
  const { told } = DATA[service.role];
  return ['directories_of', told ?? 'false', ...packagedDirectories(service, targetOs)].map(quoteShell).join(' ');
}

/** Like `listData`, but it also prints the packaged directories that the configuration does not use. */
export function listAllData(service: ServiceProgram, targetOs: TargetOs): string {
  const listed = listData(service, targetOs);
  if (DATA[service.role].told === undefined) return listed;
  const packaged = packagedDirectories(service, targetOs).map(quoteShell).join(' ');
  return `{ ${listed}; printf '%s\\n' ${packaged}; } | sort -u`;
}

/**
 * Shell that prints the first thing that a service has accepted and not passed on, if there is any; undefined for services
 * that keep what they have. Source: postconf(5), queue_directory, and qshape(1).
 */
export function findUnsent(role: Service['role'], targetOs: TargetOs): string | undefined {
  const { unsent } = DATA[role];
  if (!unsent) return undefined;
  return `${listData({ role }, targetOs)} |
  while read -r directory; do
    (cd "$directory" && find ${unsent.join(' ')} -type f -print -quit) 2>/dev/null || true
  done`;
}

/** The user of the data, and after a colon the further group that some of it belongs to. */
export function dataOwner(role: Service['role'], targetOs: TargetOs): string {
  const { group } = DATA[role];
  return `${dataUser(role, targetOs)}${group === undefined ? '' : `:${group}`}`;
}

/** The user that owns the data of a service, by the name that its packages give it. */
export function dataUser(role: Service['role'], targetOs: TargetOs): string {
  return DATA[role].user[systemFamily(targetOs)];
}
