import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { scratchHost } from '#tests/support/scratchHost.ts';

const design = change('drbd-single-primary', { 'service-imap': { role: 'dovecot' } });

test.each<[string, readonly string[]]>([
  ['mail_path = /srv/kolab/imap/%{user}\nmail_inbox_path = /var/mail/%{user}', ['/var/mail/%{user}']],
  ['mail_home = /home/%{user | username}\nmail_path = %{home}/mail', ['/home/%{user | username}/mail']],
  ['mail_home = /srv/kolab/imap/%{user}\nmail_path = ~/mail\nmail_inbox_path = .', []],
  ['mail_location = mbox:~/mail:INBOX=/var/mail/%u', ['~/mail', '/var/mail/%u']],
  ['mail_location = maildir:/srv/kolab/imap/%u:INDEX=/var/cache/%u', []],
  ['mail_location = maildir:/srv/kolab2/%u', ['/srv/kolab2/%u']],
  ['protocols = imap', ['~']],
])('with %j, the verification warns about %j', (settings, expected) => {
  const host = scratchHost(design(), 'alice', 'doveconf() { cat settings; }');
  host.put('settings', `${settings}\n`);
  const { status, output } = host.run(host.steps('80-verify.sh', /Dovecot stores mail/));
  expect(status).toBe(0);
  expect([...output.matchAll(/warning: mail in (.+) \(/g)].map(([, path]) => path)).toEqual(expected);
});
