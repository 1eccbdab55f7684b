import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { change } from '../rules/designs.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost, type ScratchHost, type ShellResult } from '../support/scratchHost.ts';

const design = templateDesign('drbd-single-primary');

/** Runs steps with the host's directories moved into the scratch folder. */
function run(host: ScratchHost, file: string, title: RegExp, before = ''): ShellResult {
  const steps = host.movedSteps(file, title);
  return host.run(`${before}\n${steps}`);
}

const read = ({ root }: ScratchHost, path: string): string => readFileSync(join(root, path), 'utf8');

describe('the LDAP instance', () => {
  const MOCKS = `SECRETS=secrets
dscreate() {
  echo "$2" >>calls && cp "$2" answers && stat -c %a "$2" >mode
  [ ! -e broken ] && mkdir -p etc/dirsrv/slapd-kolab && : >etc/dirsrv/slapd-kolab/dse.ldif
}`;
  function freshHost(): ScratchHost {
    const host = scratchHost(design, 'bob', MOCKS);
    host.put('secrets/ldap_directory_manager', 'secret%word\n');
    return host;
  }
  const create = (host: ScratchHost, before = ''): ShellResult => run(host, '15-files.sh', /LDAP instance/, before);

  test('is created once, stopped, from a private answer file that is then removed', () => {
    const host = freshHost();
    const first = create(host);
    expect([first.status, create(host).status]).toEqual([0, 0]);
    expect(first.output).not.toContain('secret%');
    expect(read(host, 'answers')).toBe(
      '[general]\nconfig_version = 2\nstart = False\n[slapd]\ninstance_name = kolab\nroot_password = secret%%word\n',
    );
    expect(read(host, 'mode')).toBe('600\n');
    expect(read(host, 'calls').trim().split('\n').map(existsSync)).toEqual([false]);
  });

  test('leaves no password behind if dscreate fails', () => {
    const host = freshHost();
    host.put('broken', '');
    expect(create(host)).toEqual({ status: 1, output: expect.stringContaining('could not create') as string });
    expect(existsSync(read(host, 'calls').trim())).toBe(false);
  });

  test('is not created again on a standby host, where its storage is not mounted', () => {
    const host = freshHost();
    const bind = `STATE=$PWD/state DESIGN=mail
selinuxenabled() { false; }
bind_data "$PWD/srv/kolab/ldap" "$PWD"/{etc,var/lib}/dirsrv/slapd-kolab`;
    expect(create(host, bind).status).toBe(0);
    expect(existsSync(join(host.root, 'calls'))).toBe(false);
  });

  test('is not created beside another instance, which the preflight reports', () => {
    const host = freshHost();
    expect(run(host, '00-preflight.sh', /LDAP instance/).status).toBe(0);
    host.put('etc/dirsrv/slapd-mail/dse.ldif', '');
    const refusal = { status: 1, output: expect.stringContaining('slapd-mail, but the design uses') as string };
    expect([run(host, '00-preflight.sh', /LDAP instance/), create(host)]).toEqual([refusal, refusal]);
    expect(existsSync(join(host.root, 'calls'))).toBe(false);
  });

  const named = (instanceName: string): Design => change(() => design, { 'service-ldap': { instanceName } })();

  test('can be an existing one, whose name the preflight asks for', () => {
    const [before, after] = [freshHost(), scratchHost(named('mail'), 'bob', MOCKS)];
    for (const host of [before, after]) host.put('etc/dirsrv/slapd-mail/dse.ldif', '');
    expect(run(before, '00-preflight.sh', /LDAP instance/).output).toContain('enter mail as the instance name');
    expect([run(after, '00-preflight.sh', /LDAP instance/).status, create(after).status]).toEqual([0, 0]);
    expect(existsSync(join(after.root, 'calls'))).toBe(false);
  });

  test('has its name in every file of the bundle', () => {
    const textOf = (from: Design): string =>
      generator
        .configs(engine.analyze(from))
        .flatMap(({ path, lines }) => [path, ...lines.map(({ text }) => text)])
        .join('\n')
        // The length of the name decides where lines break.
        .replaceAll(/ \\\n +/g, ' ')
        .replaceAll(/' '|" "/g, ' ')
        .replaceAll(/else apply|elif apply; then/g, 'apply')
        .replaceAll(/[;\s]+/g, ' ');
    const uses = /(dirsrv@|slapd-|instance_name = |dsconf |instance |under the name `|in the design \\?\()kolab\b/g;
    expect(textOf(named('kolab'))).toBe(textOf(design));
    expect(textOf(named('ldap-1'))).toBe(
      textOf(design).replaceAll(uses, '$1ldap-1').replaceAll('slapd_kolab', 'slapd_ldap_1'),
    );
  });

  test('has no bundle if its name is not a plain word', () => {
    expect(() => generator.configs(engine.analyze(named('a$(b)')))).toThrow(/instanceName/);
  });
});

describe('the addresses on which services listen', () => {
  const FOLDER = 'etc/mysql/mariadb.conf.d';
  const MOCKS = `back_up_original() { :; }
my_print_defaults() { cat ${FOLDER}/*.cnf | sed -n 's/^bind-address = /--bind-address=/p'; }
postconf() { if [ "$1" = -e ]; then echo "\${2##* }" >interfaces; else cat interfaces; fi; }`;

  test('MariaDB is opened to the network only after confirmation', () => {
    const host = scratchHost(design, 'bob', MOCKS);
    host.put(`${FOLDER}/50-server.cnf`, 'bind-address = 127.0.0.1\n');
    const open = (before = ''): ShellResult => run(host, '15-files.sh', /Configure mariadb/, before);
    expect(open().output).toContain('CONFIRM=mariadb');
    expect([open('CONFIRM=mariadb').status, open().status]).toEqual([0, 0]);
    expect(read(host, `${FOLDER}/zz-quorate.cnf`)).toBe('[mysqld]\nbind-address = *\n');
  });

  test('an address that the administrator has chosen stays', () => {
    const host = scratchHost(design, 'bob', MOCKS);
    host.put(`${FOLDER}/50-server.cnf`, 'bind-address = 192.0.2.10\n');
    host.put('interfaces', '192.0.2.10\n');
    expect(run(host, '15-files.sh', /^'Configure /).status).toBe(0);
    expect(existsSync(join(host.root, FOLDER, 'zz-quorate.cnf'))).toBe(false);
    expect(read(host, 'interfaces')).toBe('192.0.2.10\n');
  });

  test('Postfix is opened if it listens only on localhost', () => {
    const host = scratchHost(design, 'bob', MOCKS);
    host.put('interfaces', 'localhost\n');
    expect(run(host, '15-files.sh', /Configure postfix/, 'CONFIRM=postfix').status).toBe(0);
    expect(read(host, 'interfaces')).toBe('all\n');
  });

  test('step 80 probes each service at its own virtual IP address', () => {
    const script = scratchHost(templateDesign('drbd-cross-link'), 'bob', '').script('80-verify.sh');
    expect([...script.matchAll(/Check that (\S+) accepts connections on ([\d.]+)/g)].map((m) => m.slice(1))).toEqual([
      ['apache2', '192.0.2.12'],
      ['cyrus-imapd', '192.0.2.12'],
      ['dirsrv@kolab', '192.0.2.11'],
      ['mariadb', '192.0.2.11'],
      ['postfix', '192.0.2.12'],
    ]);
  });

  test('the probe passes on an open port, fails on a closed one and is skipped on the standby host', async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const host = scratchHost(design, 'bob', 'sleep() { SECONDS=$((SECONDS + 30)); }');
    const step = host.steps('80-verify.sh', /mariadb accepts/);
    expect(step).toContain(' 192.0.2.10 3306');
    const probe = (isActive: boolean): ShellResult =>
      host.run(`systemctl() { ${isActive}; }\n${step.replace('192.0.2.10 3306', `127.0.0.1 ${port}`)}`);
    const open = probe(true);
    await once(server.close(), 'close');
    const closed = probe(true);
    expect([open.status, closed.status, probe(false).status]).toEqual([0, 1, 0]);
    expect(closed.output).toContain(
      `accepts no connections on 127.0.0.1, port ${port}. Check ss -ltn and bind-address`,
    );
  });
});
