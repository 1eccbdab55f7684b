import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { scratchHost } from '#tests/support/scratchHost.ts';

const withService = (fields: object) => change('drbd-single-primary', { 'service-imap': fields })();
const failure = (text: string) => ({ status: 1, output: expect.stringContaining(text) });

describe('Dovecot', () => {
  const FILE = 'etc/dovecot/conf.d/99-quorate.conf';
  const DEBIAN_12 = 'mail_location = mbox:~/mail:INBOX=/var/mail/%u';
  const DEBIAN_13 =
    'mail_home = /home/%{user | username}\nmail_inbox_path = /var/mail/%{user}\nmail_path = %{home}/mail';

  function hostWith(settings: string, version = '2.4.1') {
    const mocks = `doveconf() { cat settings; }\ndovecot() { echo ${version}; }\ngetent() { echo "bin:x:2:2::$PWD/bin:"; echo "u:x:1000:1000::$PWD/home:"; }`;
    const host = scratchHost(withService({ role: 'dovecot' }), 'alice', `${mocks}\nDOVECOT_FILE=${FILE}`);
    host.put('settings', `${settings}\n`);
    host.put('bin/mail', 'A program');
    host.redirect('find /var/mail/', 'find spool/');
    return { ...host, set: () => host.run(host.steps('15-files.sh', /Set the mail location/)) };
  }

  test.each([
    [DEBIAN_12, '2.3.19', 'mail_location = maildir:/srv/kolab/imap/%u\n'],
    ['protocols = imap', '2.3.21', 'mail_location = maildir:/srv/kolab/imap/%u\n'],
    // With an empty inbox path, Dovecot 2.4 would keep the inbox in the folder .INBOX, to which Postfix does not deliver.
    [DEBIAN_13, '2.4.1', 'mail_driver = maildir\nmail_path = /srv/kolab/imap/%{user}\nmail_inbox_path = .\n'],
  ])('with the default %j gets its data directory', (settings, version, expected) => {
    const host = hostWith(settings, version);
    expect(host.set().status).toBe(0);
    expect(readFileSync(join(host.root, FILE), 'utf8').replace(/^#.*\n/, '')).toBe(expected);
  });

  test('keeps a location that the administrator has set', () => {
    const host = hostWith('mail_location = sdbox:/srv/kolab/imap/%d/%n');
    expect(host.set()).toEqual({ status: 0, output: expect.stringContaining('is kept') });
    expect(host.run(`ls ${FILE}`).status).not.toBe(0);
  });

  test.each(['spool/u', 'home/mail/Sent'])('stops before it would hide the mail in %s', (path) => {
    const host = hostWith(DEBIAN_13);
    host.put('spool/root', 'From cron');
    host.put(path, 'From a friend');
    expect(host.set()).toEqual(failure('holds mail'));
  });

  test('gets the local mail of Postfix', () => {
    const host = hostWith(DEBIAN_13);
    host.set();
    const postconf =
      'postconf() { if [ "$1" = -h ]; then echo /var/mail; else echo "$@"; fi; }\nback_up_original() { :; }';
    expect(host.run(`${postconf}\n${host.steps('15-files.sh', /Postfix deliver/)}`).output).toContain(
      '\nmail_spool_directory = /srv/kolab/imap/\n',
    );
  });

  test.each([
    ['mail_path = /srv/kolab/imap/%{user}\nmail_inbox_path = /var/mail/%{user}', '/var/mail/%{user}'],
    ['mail_home = /home/%{user | username}\nmail_path = %{home}/mail', '/home/%{user | username}/mail'],
    ['mail_home = /srv/kolab/imap/%{user}\nmail_path = ~/mail\nmail_inbox_path = .', undefined],
    ['mail_location = maildir:~/Maildir\nuserdb {\n  args = uid=5000 home=/srv/kolab/imap/%u\n}', undefined],
    [DEBIAN_12, '~/mail'],
    ['mail_location = maildir:/srv/kolab/imap/%u:INDEX=/var/cache/%u', undefined],
    ['mail_location = maildir:/srv/kolab2/%u', '/srv/kolab2/%u'],
    ['protocols = imap', '~'],
  ])('with %j, the start and the verification stop for %j', (settings, path) => {
    const host = hostWith(settings);
    for (const script of ['70-clients.sh', '80-verify.sh']) {
      const { status, output } = host.run(host.steps(script, /Check the mail location/));
      expect([status, /mail in (.+) \(/.exec(output)?.[1]]).toEqual([path ? 1 : 0, path]);
    }
  });
});

describe('nginx', () => {
  const SITE = 'etc/nginx/sites-available/default';

  function hostWith(dataPath: string) {
    const host = scratchHost(withService({ role: 'nginx', dataPath }), 'alice', `nginx() { cat ${SITE}; }`);
    host.redirect('/etc/nginx/', 'etc/nginx/');
    host.put(SITE, 'server {\n\t# root /srv/kolab/old;\n\troot /var/www/html;\n}\n');
    mkdirSync(join(host.root, 'state'));
    return { ...host, verify: () => host.run(host.steps('80-verify.sh', /Check the document root/)) };
  }

  test('serves its data directory', () => {
    const host = hostWith('/srv/kolab/site');
    expect(host.verify()).toEqual(failure('no site of nginx'));
    host.run(`find() { :; }\n${host.steps('15-files.sh', /Set the document root/)}`);
    expect(readFileSync(join(host.root, SITE), 'utf8')).toContain('\n\troot /srv/kolab/site;\n');
    expect(host.verify().status).toBe(0);
  });

  test('keeps a root to which files were added', () => {
    const host = hostWith('/srv/kolab/site');
    host.run(`find() { echo shop.php; }\n${host.steps('15-files.sh', /Set the document root/)}`);
    expect(host.verify()).toEqual(failure('no site of nginx'));
  });

  test.each(['/srv/kolab', '/srv/kolab/mysql'])('does not publish %s, which has the data of other services', (path) => {
    expect(hostWith(path).script('15-files.sh')).not.toContain('set_document_root');
  });
});

test.each([
  ['[global]\n\n[homes]\n\n[printers]\n\tpath = /var/tmp\n\tprintable = Yes\n\tread only = No', undefined],
  ['[global]\n\n[team]\n\tpath = /srv/kolab/imap/team\n\tread only = No', undefined],
  ['[global]\n\n[print$]\n\tpath = /var/lib/samba/drivers\n\twrite list = root', undefined],
  ['[global]\n\n[homes]\n\tread only = No', '[homes] (~)'],
  ['[global]\n\tread only = No\n\n[a b]\n\tpath = /data/a b', '[a b] (/data/a b)'],
])('Samba with %j stops for %j', (shares, named) => {
  const host = scratchHost(withService({ role: 'samba' }), 'alice', 'testparm() { cat shares; }');
  host.put('shares', `${shares}\n`);
  const { status, output } = host.run(host.steps('80-verify.sh', /writable shares/));
  expect([status, /the share (.+) do not/.exec(output)?.[1]]).toEqual([named ? 1 : 0, named]);
});

test.each([
  ["<disk type='file' device='disk'>\n<source file='/srv/kolab/imap/a.img'/></disk>", 0],
  ["<disk type='file' device='cdrom'><source file='/opt/a.iso'/></disk>", 0],
  ['<disk type="file"><source file="/opt/seed.img"/><readonly/></disk>', 0],
  ["<disk type='block'><source dev='/dev/drbd1'/></disk><serial><source file='/var/log/a'/></serial>", 0],
  ['<disk type="file"><source file="/var/lib/libvirt/images/a.img"/></disk>', 1],
])('a guest with %j ends the verification with %d', (devices, status) => {
  const host = scratchHost(withService({ role: 'guest', instanceName: 'vm' }), 'alice', '');
  host.put('vm.xml', `<domain><devices>${devices}</devices></domain>\n`);
  const steps = host.steps('80-verify.sh', /disk images/).replace('/etc/libvirt/qemu/', '');
  expect(host.run(steps).status).toBe(status);
});
