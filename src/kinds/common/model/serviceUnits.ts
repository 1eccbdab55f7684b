import type { TargetOs } from '../../../core/model/design.ts';
import type { Service } from './elements/index.ts';
import { TARGET_SYSTEMS } from './targetSystems.ts';

/**
 * The systemd unit by which people start a service of a Kolab server, now and at boot. Sources: unit files of the packages
 * 389-ds-base, cyrus-imapd, postfix, apache2 (httpd on RHEL) and mariadb-server.
 */
export function serviceUnit(role: Service['role'], targetOs: TargetOs): string {
  if (role === 'web') return TARGET_SYSTEMS[targetOs].family === 'red-hat' ? 'httpd' : 'apache2';
  return UNITS[role];
}

/**
 * The systemd unit whose process does the work. It is another one where Postfix comes with instances: there postfix.service
 * runs `/bin/true` and stays active whatever becomes of the daemon, which is the instance `-` (unit files of the package
 * postfix of Debian 12; Debian 13 has one unit).
 */
export function daemonUnit(role: Service['role'], targetOs: TargetOs): string {
  return role === 'smtp' && TARGET_SYSTEMS[targetOs].hasPostfixInstances ? 'postfix@-' : serviceUnit(role, targetOs);
}

/** The socket unit that starts the service on demand. Debian's mariadb-server enables it on installation. */
export function socketUnit(role: Service['role']): string | undefined {
  return role === 'database' ? 'mariadb.socket' : undefined;
}

const UNITS: Readonly<Record<Exclude<Service['role'], 'web'>, string>> = {
  ldap: 'dirsrv@kolab',
  imap: 'cyrus-imapd',
  smtp: 'postfix',
  database: 'mariadb',
};
