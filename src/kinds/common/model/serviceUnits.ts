import type { TargetOs } from '../../../core/model/design.ts';
import type { Service } from './elements/index.ts';
import type { ServiceProgram } from './elements/service.ts';
import { ldapInstanceOf } from './ldapInstance.ts';
import { TARGET_SYSTEMS } from './targetSystems.ts';

/**
 * The systemd unit by which people start a service of a Kolab server, now and at boot. Sources: unit files of the packages
 * 389-ds-base, cyrus-imapd, postfix, apache2 (httpd on RHEL) and mariadb-server.
 */
export function serviceUnit(service: ServiceProgram, targetOs: TargetOs): string {
  const { role } = service;
  if (role === 'ldap') return `dirsrv@${ldapInstanceOf(service)}`;
  if (role === 'web') return TARGET_SYSTEMS[targetOs].family === 'red-hat' ? 'httpd' : 'apache2';
  return UNITS[role];
}

/**
 * The systemd unit whose process does the work. It is another one where Postfix comes with instances: there postfix.service
 * runs `/bin/true` and stays active whatever becomes of the daemon, which is the instance `-` (unit files of the package
 * postfix of Debian 12; Debian 13 has one unit).
 */
export function daemonUnit(service: ServiceProgram, targetOs: TargetOs): string {
  return service.role === 'smtp' && TARGET_SYSTEMS[targetOs].hasPostfixInstances
    ? 'postfix@-'
    : serviceUnit(service, targetOs);
}

/** The socket unit that starts the service on demand. Debian's mariadb-server enables it on installation. */
export function socketUnit(role: Service['role']): string | undefined {
  return role === 'database' ? 'mariadb.socket' : undefined;
}

const UNITS: Readonly<Record<Exclude<Service['role'], 'web' | 'ldap'>, string>> = {
  imap: 'cyrus-imapd',
  smtp: 'postfix',
  database: 'mariadb',
};
