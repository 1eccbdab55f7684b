import { byStepOrder } from '#bundle/runbook/order.ts';
import { describe, expect, test } from 'vitest';
import { scratchHost } from '#tests/support/scratchHost.ts';
import { change, template } from '#tests/rules/designs.ts';
import { reactorTieBreakerDesign } from '#tests/support/reactorDesigns.ts';
import { joinDeployments, type Deployment, type RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { deploy } from './index.ts';

const pair = template('drbd-single-primary');

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

function stepOf(design: Design, title: RegExp): RunbookStep | undefined {
  return deployed(design).steps.find((step) => title.test(step.title));
}

const packagesOf = (design: Design): Set<string> =>
  new Set(deployed(design).packages.flatMap(({ packages }) => packages));

test.each<[TargetOs, string[]]>([
  ['debian-12', ['389-ds-base', 'apache2', 'chrony', 'cyrus-imapd', 'mariadb-server', 'postfix', 'xfsprogs']],
  [
    'el-9',
    [
      '389-ds-base',
      'chrony',
      'cyrus-imapd',
      'httpd',
      'mariadb-server',
      'policycoreutils-python-utils',
      'postfix',
      'xfsprogs',
    ],
  ],
  ['sles-15', ['389-ds', 'apache2', 'chrony', 'cyrus-imapd', 'mariadb', 'postfix', 'xfsprogs']],
])('what services and filesystems need on %s', (targetOs, names) => {
  expect([...packagesOf({ ...pair(), targetOs })].sort()).toEqual(names);
});

test.each<[TargetOs, string, string]>([
  ['debian-13', 'ID=debian\nVERSION_ID="13"', 'ID=debian\nVERSION_ID="12"'],
  ['ubuntu-24.04', 'ID=ubuntu\nVERSION_ID="24.04"', 'ID=ubuntu\nVERSION_ID="24.10"'],
  ['ubuntu-26.04', 'ID=ubuntu\nVERSION_ID="26.04"', 'ID=debian\nVERSION_ID="26.04"'],
  ['el-10', 'ID="rocky"\nPLATFORM_ID="platform:el10"', 'ID="rocky"\nPLATFORM_ID="platform:el9"'],
  ['sles-15', 'ID="sles"\nVERSION_ID="15.6"', 'ID="sles"\nVERSION_ID="150"'],
])('another system than %s is refused before anything else', (targetOs, right, wrong) => {
  const design = { ...pair(), targetOs };
  const steps = deployed(design).steps.filter(({ phase }) => phase === 'preflight');
  const host = scratchHost(design, 'alice', '');
  host.redirect('/etc/os-release', 'os-release');
  const statusOn = (release: string): number | null => {
    host.put('os-release', `${release}\n`);
    return host.run(steps.toSorted(byStepOrder)[0]?.run ?? '').status;
  };
  expect([right, wrong].map(statusOn)).toEqual([0, 1]);
});

test('Postfix has ended before its queue moves, and does not start at boot', () => {
  const withInstances = { ...pair(), targetOs: 'debian-12' };
  expect(stepOf(withInstances, /^Stop postfix until the cluster/)?.run).toBe('systemctl stop postfix postfix@-');
  expect(stepOf(pair(), /^Disable postfix at boot \(managed by the cluster\)$/)?.run).toBe('systemctl disable postfix');
  expect(stepOf(withInstances, /^Prepare the data directories of postfix/)?.run).toContain('need_stopped postfix@-');
  expect(stepOf({ ...pair(), targetOs: 'debian-13' }, /^Stop postfix until/)?.run).toBe('systemctl stop postfix');
});

test('a data disk must exist, be large enough, and be empty unless the design says it holds data', () => {
  const empty = stepOf(pair(), /\/dev\/vg0\/kolab exists/);
  expect(empty?.run).toContain('need_disk /dev/vg0/kolab 536870912000');
  expect(empty?.run).toContain('need_empty /dev/vg0/kolab');
  expect(empty?.hostIds).toEqual(['server-alice', 'server-bob']);
  const used = change('drbd-single-primary', { 'disk-alice-kolab': { content: 'in-use' } });
  const onAlice = deployed(used()).steps.filter(
    ({ hostIds, title }) => /kolab exists/.test(title) && hostIds.includes('server-alice'),
  );
  expect(onAlice.map(({ run }) => run.includes('need_empty'))).toEqual([false]);
});

test('every host must resolve every hostname to its address in the design', () => {
  const step = stepOf(pair(), /hostnames resolve to/);
  expect(step?.check).toBe('resolves_to alice 192.0.2.31 &&\nresolves_to bob 192.0.2.32');
  expect(step?.hostIds).toEqual(['server-alice', 'server-bob']);
});

test('what the cluster starts is not started at boot, what it does not start is', () => {
  expect(stepOf(pair(), /^Disable cyrus-imapd at boot \(managed by the cluster\)$/)?.hostIds).toEqual([
    'server-alice',
    'server-bob',
  ]);
  expect(stepOf(pair(), /^Start cyrus-imapd/)).toBeUndefined();
  const fixed = change('nas', { 'service-imap': { standbyIds: [] } })();
  expect(stepOf(fixed, /^Enable and start cyrus-imapd$/)?.phase).toBe('clients');
  expect(stepOf(fixed, /^(Disable|Mark) cyrus-imapd/)).toBeUndefined();
});

test('a mount point is immutable while unmounted, and the host mounts only fixed mounts', () => {
  expect(stepOf(pair(), /^Create the mount point \/srv\/kolab/)?.run).toContain('chattr +i /srv/kolab');
  expect(stepOf(pair(), /^Mount \/srv\/kolab/)).toBeUndefined();
  expect(stepOf(template('nas')(), /^Mount \/srv\/kolab$/)?.phase).toBe('clients');
});

describe('the data of a service', () => {
  test.each<[string, TargetOs, string]>([
    ['cyrus-imapd', 'debian-12', '/var/lib/cyrus /var/spool/cyrus/mail /var/spool/cyrus/news /var/spool/sieve'],
    ['cyrus-imapd', 'el-9', '/var/lib/imap /var/spool/imap'],
    ['dirsrv@kolab', 'ubuntu-24.04', '/etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab'],
    ['mariadb', 'sles-15', '/var/lib/mysql'],
    ['postfix', 'debian-13', '/var/spool/postfix /var/lib/postfix'],
    ['httpd', 'el-10', '/var/www'],
    ['apache2', 'sles-15', '/srv/www'],
  ])('%s of %s comes in %s', (name, targetOs, directories) => {
    const step = stepOf({ ...pair(), targetOs }, new RegExp(`^Prepare the data directories of ${name}`));
    const head = `are_bound ${directories} &&\n.*directories_of .* ${directories}`;
    expect(step?.done).toMatch(new RegExp(`^${head} \\|\n  resolve_to_mount /srv/kolab$`));
  });

  test('is read from the programs whose location is configurable', () => {
    const told = (name: string): string => stepOf(pair(), new RegExp(`^Check that the data of ${name} is`))?.run ?? '';
    expect(told('cyrus-imapd')).toContain('/etc/imapd.conf');
    expect(told('mariadb')).toContain('my_print_defaults --mysqld');
    expect(told('postfix')).toContain('postconf -h queue_directory data_directory');
    expect(told('apache2')).toContain('directories_of false /var/www');
  });

  test('is looked for on the storage by every server, and copied there by one', () => {
    const prepared = deployed(pair()).steps.filter(
      ({ title }) => title === 'Prepare the data directories of cyrus-imapd as mount points for /srv/kolab/imap',
    );
    expect(prepared.map(({ phase, hostIds, destroys }) => [phase, hostIds, destroys?.name])).toEqual([
      ['files', ['server-alice'], 'cyrus-imapd'],
      ['files', ['server-bob'], 'cyrus-imapd'],
    ]);
    for (const { run } of prepared)
      expect(run).toMatch(/need_stopped cyrus-imapd[^]*bind_data \/srv\/kolab\/imap \/var\/lib\/cyrus /);
    expect(prepared[0]?.destroys?.what).toContain('The data on this host is copied there');
    expect(prepared[1]?.destroys?.what).toMatch(
      /uses the data from alice, .* is NOT used\. The original directories are kept/,
    );
    const copy = stepOf(pair(), /^Copy the data of cyrus-imapd/);
    expect(copy).toMatchObject({ phase: 'clients', hostIds: ['server-alice'] });
    expect(copy?.run).toMatch(/need_initial_mount[^]*copy_data \/srv\/kolab\nleave_marker copied-cyrus-imapd$/);
  });

  test('starts on the preferred server of the failover mount, wherever the service is drawn', () => {
    const design = change(pair, { 'service-imap': { serverId: 'server-bob', standbyIds: ['server-alice'] } })();
    expect(stepOf(design, /^Copy the data of cyrus-imapd/)?.hostIds).toEqual(['server-alice']);
  });

  test('is checked on every server: before it joins, before services start, and at the end', () => {
    const looks = deployed(pair()).steps.filter(
      ({ title }) => title === 'Check that the data of cyrus-imapd is on its designated storage',
    );
    const found = looks.flatMap(({ phase, hostIds, run }) =>
      hostIds.map((id) => `${phase} ${id} ${run.endsWith(' alice') ? 'exist_on_mount' : 'resolve_to_mount'}`),
    );
    // On the other server, which may come first, nothing is copied yet.
    expect(found.toSorted()).toEqual([
      'clients server-alice exist_on_mount',
      'clients server-bob resolve_to_mount',
      'cluster server-alice resolve_to_mount',
      'cluster server-bob resolve_to_mount',
      'verify server-alice exist_on_mount',
      'verify server-bob exist_on_mount',
    ]);
    for (const { run } of looks)
      expect(scratchHost(pair(), 'bob', '').run(run).output).toContain('CONFIRM=cyrus-imapd runbook/15-files.sh');
  });

  test('of a service that no cluster starts is copied between its mount and its start', () => {
    const fixed = change('nas', { 'service-imap': { standbyIds: [] } })();
    const places = [
      /^Mount \/srv\/kolab$/,
      /^Copy the data of cyrus-imapd/,
      /^Check that the data of cyrus-imapd is/,
      /^Start cyrus-imapd/,
    ].map((title) => stepOf(fixed, title)!);
    expect(places).toEqual(places.toReversed().toSorted(byStepOrder));
  });

  test('is copied manually before drbd-reactor mounts and starts everything at once', () => {
    const steps = deployed(reactorTieBreakerDesign()).steps.filter(({ title }) =>
      / cyrus-imapd (is on|to \/|as mount)/.test(title),
    );
    expect(steps.map(({ phase }) => phase)).toEqual(['files', 'shared-storage', 'cluster', 'verify', 'files']);
    expect(steps[1]?.run).toContain('mount /dev/drbd0 /srv/r0');
  });

  test('of LDAP gets an instance on each host', () => {
    const step = stepOf(pair(), /^Create the LDAP instance kolab$/);
    expect(step?.hostIds).toEqual(['server-alice', 'server-bob']);
    expect(step?.done).toContain('slapd-kolab/dse.ldif');
    expect(step?.run).toContain('dscreate from-file');
  });

  test('that is on no mount of the design is not moved', () => {
    const design = change(pair, { 'service-imap': { dataPath: '/var/lib/cyrus' } })();
    expect(stepOf(design, / cyrus-imapd (is on|to \/)/)).toBeUndefined();
  });
});

const openedIn = (design: Design): readonly string[] =>
  deployed(design).ports.map(({ hostId, ports, from, why }) => `${hostId} ${ports} ${why} ${from.join(' ')}`);

test('clients reach services wherever they may run, and only other servers reach the database', () => {
  const open = openedIn(pair());
  for (const host of ['server-alice', 'server-bob']) {
    for (const port of ['143 IMAP', '993 IMAP', '25 SMTP', '465 SMTP', '587 SMTP', '80 WEB', '443 WEB']) {
      expect(open).toContain(`${host} ${port} *`);
    }
  }
  expect(open).toContain('server-bob 3306 DATABASE 192.0.2.31 10.1.1.31 10.2.1.31');
  expect(open.filter((line) => / (LDAP|DATABASE) .*\*/.test(line))).toEqual([]);
});

describe('the directory is open', () => {
  const floating = 'floating-address-192-0-2-10';
  const toServers = '192.0.2.32 10.1.1.32 10.2.1.32';
  const toClients = '10.1.1.32 10.2.1.32 192.0.2.0/24';

  test.each<[string, () => Design, string]>([
    [
      'to clients, where an address moves with a mount of its own',
      change(pair, { 'service-imap': null, 'service-smtp': null, 'service-web': null, 'service-database': null }),
      '192.0.2.0/24',
    ],
    ['to servers, where others use that mount, too', pair, toServers],
    [
      'to clients, where an address moves with itself',
      change(pair, { [floating]: { followsId: 'service-ldap' } }),
      toClients,
    ],
    [
      'to servers, where the address is that of another service',
      change(pair, { [floating]: { followsId: 'service-imap' } }),
      toServers,
    ],
    ['to servers, where no address moves with it', change(pair, { [floating]: null }), toServers],
    [
      'to servers, where the address is not for clients',
      change(pair, { [floating]: { networkId: 'network-ring' } }),
      toServers,
    ],
    [
      'to servers, where nobody can tell the subnet',
      change(pair, { 'network-client': { cidr: '192.0.2.1/24' } }),
      toServers,
    ],
  ])('%s', (_, design, from) => {
    const open = openedIn(design());
    for (const port of ['389', '636']) expect(open).toContain(`server-alice ${port} LDAP ${from}`);
  });
});
