import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinDeployments } from '../../src/bundle/runbook/deployment.ts';
import { byStepOrder } from '../../src/bundle/runbook/order.ts';
import { TARGET_OS } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { generators } from '../../src/kinds/generators.ts';
import { change, extend } from '../rules/designs.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';
import { manualSwitchoverDesign } from '../variants/drbdVariants.ts';
import { presetsDesign } from '../variants/workloadVariants.ts';

const PAIR = ['server-alice', 'server-bob'];
const MOUNT = 'mount-alice-srv-kolab';
const pair = () => templateDesign('drbd-single-primary');

/** `mounted` lists the mount points of the host. */
const MOCKS = `STATE=$PWD/state DESIGN=mail CONFIRM=mariadb
systemctl() { [ "$1" != is-active ] || [ -e active ]; }
mountpoint() { grep -qxsF -- "$2" mounted; }
mount() { echo "$2" >>mounted; }
umount() { : >mounted; }
remember() { echo "$1" >>"$STATE/$DESIGN/files"; }
selinuxenabled() { false; }
install() { echo "$*" >>calls && command install -d -m "$5" "$6"; }
my_print_defaults() { :; }
export -f my_print_defaults`;

const run = (host, file, title, before = '') => host.run(`${before}\n${host.movedSteps(file, title)}`);
const read = ({ root }, path) => readFileSync(join(root, path), 'utf8');

function stepsOf(design, title) {
  const { steps } = joinDeployments(generators.map((kind) => kind.deploy(engine.analyze(design).view)));
  return steps.filter((step) => title.test(step.title)).toSorted(byStepOrder);
}

function fileOf(design, ending) {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith(ending));
  return file.lines.map(({ text }) => text).join('\n');
}

test.each(['nas', 'glusterfs'])('on %s, a unit is already activating while it mounts its directories', (template) => {
  const host = scratchHost(templateDesign(template), 'kolab1', MOCKS);
  host.put('state/mail/files', '');
  expect(run(host, '15-files.sh', /Make mariadb require/, 'unset -f install').status).toBe(0);
  const dropIn = read(host, 'etc/systemd/system/mariadb.service.d/quorate-mounts.conf').replaceAll(host.root, '');
  expect(dropIn.trimEnd().split('\n')).toEqual([
    '[Unit]',
    'ConditionPathIsMountPoint=/srv/kolab',
    'RequiresMountsFor=/srv/kolab',
    'After=var-lib-mysql.mount',
    'PartOf=var-lib-mysql.mount',
    '[Service]',
    'ExecCondition=+/usr/bin/systemctl start /var/lib/mysql',
  ]);
});

describe('a package update on a standby host', () => {
  test.each(Object.keys(TARGET_OS))('finds mount points and no symbolic links on %s', (targetOs) => {
    const design = { ...templateDesign('san'), targetOs };
    expect(stepsOf(design, /as mount points/)).toHaveLength(10);
    expect(fileOf(design, 'crm-commands.txt')).toContain(
      `p_dir_var_lib_${targetOs === 'ubuntu-26.04' ? 'mariadb' : 'mysql'} p_database`,
    );
    expect(fileOf(design, 'runbook/lib.sh') + fileOf(design, '15-files.sh')).not.toMatch(/ln -s(?!fn libstonithd)/);
  });

  test('cannot start any service that has data on a mount, nor a daemon that shares its data', () => {
    const required = stepsOf(presetsDesign(), /require its mounted/).map(({ title, installs }) => [
      title.split(' ')[1],
      [...installs.text.matchAll(/ConditionPathIsMountPoint=([\w/]+)/g)].map(([, path]) => path).join(' '),
    ]);
    expect(Object.fromEntries(required)).toEqual({
      'postgresql@17-main': '/srv/pgdata /var/lib/postgresql/17/main',
      dovecot: '/srv/pgdata',
      nginx: '/srv/pgdata',
      smbd: '/srv/pgdata /var/lib/samba',
      nmbd: '/srv/pgdata /var/lib/samba',
      'redis-server': '/srv/pgdata /var/lib/redis',
    });
  });

  test('may fill a mount point without failing the checks or being moved by the next run', () => {
    const host = scratchHost(pair(), 'bob', MOCKS);
    host.put('var/lib/mysql/table', 'packaged');
    expect(run(host, '15-files.sh', /of mariadb as mount/).status).toBe(0);
    host.put('var/lib/mysql/table', 'from the update');
    expect(run(host, '15-files.sh', /of mariadb as mount/).output).toContain('nothing left to do');
    expect(run(host, '80-verify.sh', /data of mariadb is on|mariadb uses its/).status).toBe(0);
  });

  describe('with the storage mounted at the packaged directory itself', () => {
    const design = change(pair, {
      [MOUNT]: { path: '/var/lib/mysql' },
      'service-database': { dataPath: '/var/lib/mysql' },
      ...Object.fromEntries(['ldap', 'imap', 'smtp', 'web'].map((role) => [`service-${role}`, null])),
    })();
    const prepare = (host) => run(host, '15-files.sh', /of mariadb (as mount|contain no)/);

    test('can write to the mount point', () => {
      expect(stepsOf(design, /^Create the mount point/).map(({ run: shell }) => shell)).toEqual([
        expect.stringContaining('chattr -i /var/lib/mysql'),
      ]);
      expect(stepsOf(pair(), /^Create the mount point/)[0].run).toContain('chattr +i /srv/kolab');
    });

    test('its files are accepted, unlike local data before the deployment', () => {
      const [fresh, used] = [scratchHost(design, 'bob', MOCKS), scratchHost(design, 'bob', MOCKS)];
      used.put('var/lib/mysql/table', 'rows');
      expect(prepare(used)).toEqual({ status: 1, output: expect.stringContaining('would hide') });
      expect(prepare(fresh).status).toBe(0);
      fresh.put('var/lib/mysql/table', 'from the update');
      expect(run(fresh, '80-verify.sh', /data of mariadb is on/).status).toBe(0);
    });
  });
});

describe('preparing the mount points', () => {
  test.each(['00-preflight.sh', '15-files.sh'])(
    '%s stops at a symbolic link into the storage, and leaves it',
    (file) => {
      const host = scratchHost(pair(), 'alice', MOCKS);
      const link = 'mkdir -p var/lib && ln -s "$PWD/srv/kolab/mysql$PWD/var/lib/mysql" var/lib/mysql';
      expect(run(host, file, /of mariadb (as mount|can be)/, link)).toEqual({
        status: 1,
        output: expect.stringContaining('deploy a bundle of Quorate 0.5.0 first'),
      });
      expect(lstatSync(join(host.root, 'var/lib/mysql')).isSymbolicLink()).toBe(true);
    },
  );

  test('stops if a directory has both local data and a saved original', () => {
    const host = scratchHost(pair(), 'bob', MOCKS);
    host.put('var/lib/mysql.before-quorate/table', 'packaged');
    host.put('var/lib/mysql/table', 'written after a failover');
    expect(run(host, '15-files.sh', /of mariadb as mount/)).toEqual({
      status: 1,
      output: expect.stringContaining('mysql.before-quorate already exists'),
    });
    expect(read(host, 'var/lib/mysql/table')).toBe('written after a failover');
  });

  test('has a directory copied that an earlier bundle did not move', () => {
    const host = scratchHost(pair(), 'alice', MOCKS);
    host.put('state/mail/copied-mariadb', '');
    expect(run(host, '15-files.sh', /of mariadb as mount/, 'mkdir -p var/lib/mysql').status).toBe(0);
    expect(existsSync(join(host.root, 'state/mail/copied-mariadb'))).toBe(false);
  });

  test('guards each unit before the next service can stop the script', () => {
    const titles = scratchHost(pair(), 'bob', '').steps('15-files.sh', /as mount points|require its mounted/);
    const verbs = [...titles.matchAll(/^if step '(\w+)/gm)].map(([, verb]) => verb).join(' ');
    expect(verbs).toMatch(/^(Prepare Prepare Make ?){5}$/);
  });
});

describe('on storage that every host mounts', () => {
  test('a service with an OCF agent gets its directories from the cluster, because it starts no unit', () => {
    const design = change('nas', { 'service-database': { agent: 'ocf:heartbeat:mysql' } })();
    expect(fileOf(design, 'crm-commands.txt')).toContain('p_dir_var_lib_mysql p_database');
    expect(fileOf(design, 'kolab1/etc/fstab')).not.toContain('/var/lib/mysql');
    expect(fileOf(design, 'kolab1/etc/fstab')).toContain('/var/www');
  });

  test('the rolling update masks the services, which a DRBD pair does not need', () => {
    expect(fileOf(templateDesign('nas'), '91-rolling-update.md')).toMatch(/kolab2# systemctl mask --runtime .*mariadb/);
    expect(fileOf(pair(), '91-rolling-update.md')).not.toContain('mask');
  });

  test.each(['nas', 'glusterfs'])('the rolling update of %s unmounts every bind mount of a host', (id) => {
    const design = templateDesign(id);
    const binds = [...fileOf(design, 'kolab1/etc/fstab').matchAll(/^\S+ (\S+) none bind/gm)].map(([, path]) => path);
    binds.sort((a, b) => (a < b ? -1 : 1));
    expect(binds).toHaveLength(10);
    expect(fileOf(design, '91-rolling-update.md')).toContain(`kolab1# systemctl stop ${binds.join(' ')}\n`);
  });

  test('the rolling update unmounts a share that is mounted directly on a data directory', () => {
    const base = templateDesign('nas');
    const mounts = Object.values(base.elements).filter(({ type }) => type === 'mount');
    const others = Object.values(base.elements).filter(({ type, role }) => type === 'service' && role !== 'database');
    const design = change(() => base, {
      ...Object.fromEntries(mounts.map(({ id }) => [id, { path: '/var/lib/mysql' }])),
      ...Object.fromEntries(others.map(({ id }) => [id, null])),
      'service-database': { dataPath: '/var/lib/mysql' },
    })();
    expect(fileOf(design, '91-rolling-update.md')).toContain('kolab1# systemctl stop /var/lib/mysql\n');
  });
});

describe('the data directory of Dovecot', () => {
  const withDovecot = (base, fields = {}) =>
    change(
      extend(base, (build) => build.service('dovecot', '/srv/kolab/mail', PAIR)),
      { 'service-imap': null, 'service-dovecot': fields },
    )();
  const create = (host, file) => run(host, file, /^'?Create the data directory/);

  test.each([
    [{}, 'root', 0o1777],
    [{ user: 'vmail' }, 'vmail', 0o755],
  ])('is writable for its mail users: %o', (fields, owner, mode) => {
    const host = scratchHost(withDovecot(pair, fields), 'alice', MOCKS);
    host.put('mounted', `${host.root}/srv/kolab\n`);
    expect(create(host, '70-clients.sh').status).toBe(0);
    expect(read(host, 'calls')).toContain(`-o ${owner} `);
    expect(statSync(join(host.root, 'srv/kolab/mail')).mode & 0o7777).toBe(mode);
  });

  test('leaves the root of a filesystem alone that other services use', () => {
    const host = scratchHost(withDovecot(pair, { dataPath: '/srv/kolab' }), 'alice', MOCKS);
    host.put('mounted', `${host.root}/srv/kolab\n`);
    expect(run(host, '70-clients.sh', /^'?Create the data directory/, 'mkdir -p srv/kolab').status).toBe(0);
    expect(existsSync(join(host.root, 'calls'))).toBe(false);
  });

  test('is created before the first manual switchover, on a filesystem that the step mounts and releases', () => {
    const host = scratchHost(withDovecot(manualSwitchoverDesign), 'alice', MOCKS);
    expect(create(host, '35-shared-storage.sh').status).toBe(0);
    expect(existsSync(join(host.root, 'srv/kolab/mail'))).toBe(true);
    expect(read(host, 'mounted')).toBe('');
  });

  test('is created before drbd-reactor starts', () => {
    const design = change(reactorTieBreakerDesign, { 'service-imap': { role: 'dovecot' } })();
    const phases = stepsOf(design, /^Create the data directory|^Enable and start drbd-reactor/).map(
      ({ phase }) => phase,
    );
    expect(phases).toEqual(['shared-storage', 'cluster']);
  });
});

describe('a service on a DRBD mount without a standby server or a cluster', () => {
  const alone = { standbyIds: [] };
  const design = change(manualSwitchoverDesign, {
    [MOUNT]: alone,
    'service-database': alone,
    ...Object.fromEntries(['ldap', 'imap', 'smtp', 'web'].map((role) => [`service-${role}`, null])),
  })();

  test('gets its data before the switchover script starts it, and never starts at boot', () => {
    const titles = stepsOf(
      design,
      /^(Copy the data|Start the mounts|Enable and start mariadb|Disable mariadb at boot \(started)/,
    );
    expect(titles.map(({ title, phase }) => `${phase} ${title.split(' ')[0]}`)).toEqual([
      'files Disable',
      'shared-storage Copy',
      'clients Start',
    ]);
  });

  test('its directory is unmounted before the device is demoted, and its unit mounts nothing', () => {
    expect(fileOf(design, 'alice/etc/drbd.d/switchover-kolab.sh')).toMatch(
      /stop mariadb\n.*umount \/var\/lib\/mysql\n.*umount \/srv\/kolab\n.*drbdadm secondary/,
    );
    expect(stepsOf(design, /^Make mariadb require/)[0].installs.text).not.toMatch(/RequiresMountsFor|ExecCondition/);
  });
});

test.each([
  ['Pacemaker', pair, /apt-get upgrade[^]*## Cluster kolab[^]*standby --update on[^]*standby --delete/],
  ['a new Pacemaker version', pair, /feature set[^]*cannot rejoin[^]*crm_resource --wait` may\snot return/],
  [
    'drbd-reactor',
    reactorTieBreakerDesign,
    /evict --keep-masked[^]*drbd-reactorctl status[^]*evict --unmask[^]*stop drbd-reactor/,
  ],
  ['the module of DRBD 9', reactorTieBreakerDesign, /before the reboot[^]*modinfo -F version -k/],
  ['a manual switchover', manualSwitchoverDesign, /## DRBD kolab[^]*Planned switchover/],
  [
    'GlusterFS',
    () => ({ ...templateDesign('glusterfs'), targetOs: 'el-9' }),
    /dnf upgrade[^]*## Cluster[^]*systemctl mask[^]*heal VOLUME info[^]*umount --all[^]*pkill/,
  ],
])('the rolling update covers %s', (_name, design, steps) => {
  expect(fileOf(design(), '91-rolling-update.md')).toMatch(steps);
});

test.each([
  ['ends them', 0, 0],
  ['finds that glusterd has stopped them', 1, 0],
  ['fails', 3, 1],
])('the command that stops the bricks for an update %s', (_name, pkillStatus, status) => {
  const [command] = /^ +pkill.*/m.exec(fileOf(templateDesign('glusterfs'), '91-rolling-update.md'));
  expect(spawnSync('sh', ['-c', `pkill() { return ${pkillStatus}; }\n${command}`]).status).toBe(status);
});

test('the simulation names the services, but not the mounts of their directories', () => {
  const { simulation } = engine.analyze(pair(), [{ type: 'fail', elementId: 'server-alice' }]);
  const texts = simulation.steps.map(({ text }) => text).join('\n');
  expect(texts).toContain('IMAP starts on bob.');
  expect(texts).not.toContain('/var/');
});
