import type { PathContext } from '../../../core/storage/offer.ts';
import type { Mount, Service } from './elements/index.ts';

/** How the data of a service gets SELinux labels that the service may use. */
export type DataLabels =
  /** The filesystem stores a label for each file. */
  | { readonly by: 'files' }
  /** Each directory is mounted with a context. */
  | { readonly by: 'context' }
  /** A boolean grants access to the default label of the storage. */
  | { readonly by: 'boolean'; readonly name: string }
  /** The mount has a context in the design. */
  | { readonly by: 'administrator' }
  /** Postfix needs different labels for its queue and its sockets, which are in one directory. */
  | { readonly by: 'nothing' };

/** The filesystems that store no labels, and the boolean that lets httpd use each (selinux-policy, apache.te). */
const UNLABELED: ReadonlyMap<string, string> = new Map([
  ['nfs', 'httpd_use_nfs'],
  ['nfs4', 'httpd_use_nfs'],
  ['glusterfs', 'httpd_use_fusefs'],
]);

/** Source: selinux-policy, the .fc files of cyrus, mta, dirsrv and mysql. */
const TYPES: readonly (readonly [prefix: string, type: string])[] = [
  ['/var/lib/imap', 'cyrus_var_lib_t'],
  ['/var/spool/imap', 'mail_spool_t'],
  ['/etc/dirsrv/', 'dirsrv_config_t'],
  ['/var/lib/dirsrv/', 'dirsrv_var_lib_t'],
  ['/var/lib/mysql', 'mysqld_db_t'],
];

export function dataLabels({ role }: Service, mount: Mount, paths: PathContext): DataLabels {
  if (mount.options.some((option) => /(^|,)context=/.test(option))) return { by: 'administrator' };
  const name = UNLABELED.get(paths.systemPath(mount.sourceId, mount.serverId)?.fstype ?? '');
  if (name === undefined) return { by: 'files' };
  if (role === 'web') return { by: 'boolean', name };
  return { by: role === 'smtp' ? 'nothing' : 'context' };
}

/** The mount option that gives all files the label of a data directory of Cyrus, 389 Directory Server or MariaDB. */
export function labelContext(directory: string): string {
  const found = TYPES.find(([prefix]) => directory.startsWith(prefix));
  if (!found) throw new Error(`${directory} has no SELinux type.`);
  return `context=system_u:object_r:${found[1]}:s0`;
}
