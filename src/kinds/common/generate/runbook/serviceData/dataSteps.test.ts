import { spawnSync } from '#tests/support/hostShell.ts';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { queueStep } from './dataSteps.ts';
import library from '../library/mail.sh?raw';

const SETTINGS = {
  'apparmor.d/postfix-common': '  /var/spool/postfix/etc/* r,\n',
  'default/saslauthd': 'OPTIONS="-c -m /var/spool/postfix/var/run/saslauthd"\n',
  'default/opendkim': '# SOCKET=local:/var/spool/postfix/opendkim/opendkim.sock\n',
  'network/postfix': 'cp /etc/resolv.conf /var/spool/postfix/etc/resolv.conf\n',
  'postfix/main.cf': 'smtpd_sasl_path = /var/spool/postfix/private/auth\n',
  'rsyslog.d/postfix.conf': '$AddUnixListenSocket /var/spool/postfix/dev/log\n',
  passwd: 'postfix:x:105:112::/var/spool/postfix:/usr/sbin/nologin\n',
};

/** What the step says on a host; `chroot` as in master.cf. */
function cautions(hasRsyslog: boolean, chroot: 'y' | 'n'): string {
  const etc = mkdtempSync(join(tmpdir(), 'quorate-etc-'));
  for (const folder of ['apparmor.d', 'default', 'network', 'postfix', 'rsyslog.d']) mkdirSync(join(etc, folder));
  for (const [path, text] of Object.entries(SETTINGS)) writeFileSync(join(etc, path), text);
  const host = `set -euo pipefail
postconf() { if [ "$1" = -h ]; then echo /var/spool/postfix; else printf 'n\\n${chroot}\\n'; fi; }
systemctl() { ${hasRsyslog}; }
caution() { echo "$*"; }
need_consent() { echo "stops: $2"; }`;
  const run = library.replace(' /etc)', ` ${etc})`) + queueStep({ hostIds: [], elementIds: [] }).run;
  const { status, stdout, stderr } = spawnSync('bash', ['-c', `${host}\n${run}`], { encoding: 'utf8' });
  rmSync(etc, { recursive: true });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return stdout.replace(etc, '/etc');
}

test('stops if SMTP authentication would fail after a failover', () => {
  expect(cautions(false, 'y')).toMatch(/^stops: \/etc\/default\/saslauthd refers to a path in [^\n]*\n$/);
});

test('the warning about syslog stays until Postfix is out of its chroot', () => {
  expect(cautions(true, 'y')).toContain('syslog');
  expect(cautions(true, 'n')).not.toContain('log');
});
