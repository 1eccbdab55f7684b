import { describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { onTarget } from '../rules/designs.ts';
import { templateDesign, tieBreakerDesign } from '../support/drbdVariants.ts';
import { kernelNfsOnDrbd } from '../support/nfsDesigns.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost } from '../support/scratchHost.ts';
import { manualSwitchoverDesign } from '../variants/drbdVariants.ts';

const pair = templateDesign('drbd-single-primary');
const MANAGERS = {
  Pacemaker: pair,
  'drbd-reactor': reactorTieBreakerDesign(),
  'manual switchover': manualSwitchoverDesign(),
};
const failure = (text) => ({ status: 1, output: expect.stringContaining(text) });

function run(design, file, title, mocks) {
  const host = scratchHost(design, 'alice', mocks);
  return host.run(host.steps(file, title));
}
const verify = (design, title, mocks) => run(design, '80-verify.sh', title, mocks);

function fileOf(design, ending) {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith(ending));
  return file && textOf(file.lines);
}

/** The volume has the device number 7, and the local disk 1. */
const withOpen = (file) => `mountpoint() { :; }
stat() { echo 7; }
processes_of() { echo 1; }
open_data_files() { echo '${file}'; }`;

describe.each(Object.entries(MANAGERS))('the verification with %s', (_, design) => {
  test('requires a primary', () => {
    const roles = (peer) =>
      `drbdadm() { echo Secondary/${peer}; }\ndrbdsetup() { printf '%s role:%s\\n' r0 Secondary bob ${peer}; }`;
    expect(verify(design, /has a primary/, roles('Primary')).status).toBe(0);
    expect(verify(design, /has a primary/, roles('Secondary'))).toEqual(failure('no host is primary'));
  });

  test('finds data that is not on the volume', () => {
    const check = (mocks) => verify(design, /open files of cyrus/, `${withOpen('7 /var/lib/cyrus/db')}\n${mocks}`);
    expect(check('')).toEqual({ status: 0, output: expect.stringMatching(/: 1\n$/) });
    expect(check(withOpen('1 /data/db'))).toEqual(failure('cyrus-imapd writes to /data/db'));
    expect(check(`${withOpen('1 /data/db')}\nCONFIRM=/data`).status).toBe(0);
    expect(check(`${withOpen('1 /var/lib/cyrus/db')}\nresolves_under() { :; }`)).toEqual(failure('below the mount'));
    expect(check('stat() { [ "$1" = -L ] && echo 1 || echo 7; }')).toEqual(
      failure('/var/lib/cyrus of cyrus-imapd is not on'),
    );
    expect(check('mountpoint() { false; }')).toEqual(failure('nothing is mounted'));
    expect(check('mountpoint() { echo "$1"; }')).toEqual(failure('but the design mounts /dev/drbd0'));
  });

  test('refuses a module of another version', () => {
    const versions = `drbdadm() { printf '%s\\n' DRBD_KERNEL_VERSION=8.3.16 DRBDADM_VERSION=9.30.0; }`;
    expect(verify(design, /work together/, versions)).toEqual(failure('module has version 8.3.16'));
  });
});

test('a database that stays on the local disk fails the verification, although its directory is mounted', () => {
  expect(verify(pair, /open files of mariadb/, withOpen('1 /var/lib/mariadb/ibdata1'))).toEqual(
    failure('writes to /var/lib/mariadb/ibdata1'),
  );
});

test('the open data files of a process are those that it writes, except logs and deleted files', () => {
  const host = scratchHost(pair, 'alice', '');
  host.redirect('|tmp|var/(cache|log|tmp)', '');
  const { output } = host.run(
    `touch read; exec 3>'my table' 4<read 5>a.log 6>gone; rm gone; open_data_files $$; stat -c %d .`,
  );
  expect(output).toMatch(/^(\d+) \/.*\/my table\n\1\n$/);
});

test.each([
  ['crm-fence-peer.9.sh', '9.22.0', '1767225600', 1],
  ['crm-fence-peer.9.sh', '9.22.0', 'true', 0],
  ['crm-fence-peer.9.sh', '9.28.0', '1767225600', 0],
  ['fence-peer.sh', '9.22.0', '1767225600', 0],
])('the handler %s with drbd-utils %s and in_ccm=%s gives the status %i', (handler, version, state, status) => {
  const mocks = `install /dev/null ${handler}
drbdadm() { printf '%s\\n' DRBD_KERNEL_VERSION=9.3.3 DRBDADM_VERSION=${version} ' fence-peer ./${handler};'; }
cibadmin() { echo '<node_state in_ccm="${state}"/>'; }`;
  expect(verify(tieBreakerDesign(), /work together/, mocks).status).toBe(status);
});

test('DRBD 9 on Debian 13 calls its own handler through the wrapper', () => {
  expect(fileOf(onTarget('debian-13', tieBreakerDesign)(), 'fence-peer.sh')).toContain(
    'exec /usr/lib/drbd/crm-fence-peer.9.sh',
  );
});

test('after a manual switchover, the primary must run the services', () => {
  const check = (role) =>
    verify(
      manualSwitchoverDesign(),
      /primary of kolab runs/,
      `drbdadm() { echo ${role}; }\nmountpoint() { :; }\nsystemctl() { [ "$2" != mariadb ]; }`,
    );
  expect([check('Primary'), check('Secondary').status]).toEqual([failure('mariadb is not active on the primary'), 0]);
});

test.each(['drbd-reactor', 'manual switchover'])('with %s, the service users must have the same IDs', (manager) => {
  const check = (ssh) => verify(MANAGERS[manager], /cyrus has the same ID/, `id() { echo 105; }\nssh() { ${ssh}; }`);
  expect(check('echo 105')).toEqual({ status: 0, output: expect.not.stringContaining('warning') });
  expect(check('echo 106')).toEqual(failure('cyrus has the ID 106 on bob but 105'));
  expect(check('false')).toEqual(failure('CONFIRM=same-ids'));
  expect(fileOf(MANAGERS[manager], 'runbook/README.md')).toContain('Only their data fails over');
});

test.each(['debian-13', 'el-10', 'sles-16'])('on %s, fsidd stops with the NFS server', (targetOs) => {
  expect(fileOf(onTarget(targetOs, kernelNfsOnDrbd)(), 'fsidd.service.d/quorate.conf')).toBe(
    '[Unit]\nPartOf=nfs-server.service\n',
  );
});

test('a standby host has a maildrop directory, and the verification reports the mail in it', () => {
  const host = scratchHost(pair, 'bob', 'postconf() { echo postdrop; }\ninstall() { echo "$*"; mkdir -p "${!#}"; }');
  const step = (file) => host.run(host.steps(file, /local mail/).replace('/var/spool/postfix', 'queue'));
  expect(step('80-verify.sh')).toEqual(failure('local mail would hang'));
  expect(step('15-files.sh').output).toContain('-o postfix -g postdrop -m 730 queue/maildrop');
  host.put('queue/maildrop/A1', '');
  expect(step('80-verify.sh')).toEqual({ status: 0, output: expect.stringContaining('warning: 1 local messages') });
});

test.each([
  ['drbd', true],
  ['apache', false],
])('with the SELinux module %s, drbd_t becomes permissive: %s', (module, isChanged) => {
  const mocks = `getenforce() { echo Enforcing; }\nsemodule() { echo ${module}; }\nsemanage() { echo "$*"; }`;
  const { status, output } = run(onTarget('el-10', tieBreakerDesign)(), '30-storage.sh', /SELinux domain/, mocks);
  expect([status, output.includes('-a drbd_t')]).toEqual([0, isChanged]);
});

test.each([
  ['1', true],
  ['0', false],
])('the preflight stops for unattended upgrades every %s days: %s', (days, stops) => {
  const mocks = `unattended-upgrade() { :; }\napt-config() { echo "days='${days}'"; }\nsystemctl() { [[ $2 == apt* ]] && echo enabled; }`;
  const { status, output } = run(pair, '00-preflight.sh', /automatic updates/, mocks);
  expect([status, output.includes('apt-daily-upgrade.timer installs updates')]).toEqual([Number(stops), stops]);
});

test('an accepted problem stays accepted, and accepts no other', () => {
  const host = scratchHost(pair, 'alice', '');
  expect(host.run('CONFIRM=other; need_consent one problem')).toEqual(failure('CONFIRM=one'));
  expect(host.run('CONFIRM="other one"; need_consent one problem').status).toBe(0);
  expect(host.run('need_consent one problem').status).toBe(0);
  expect(host.run('need_consent other problem').status).toBe(1);
});

test('a module that the kernel rejects stops the runbook before any service is stopped', () => {
  const mocks = 'modinfo() { echo 9.3.3; }\ndrbdadm() { :; }\nmodprobe() { [ "$1" = -r ]; }';
  expect(run(tieBreakerDesign(), '10-packages.sh', /kernel module/, mocks)).toEqual(failure('Secure Boot'));
});

test('the preflight names the package with the module for the virtual kernel of Ubuntu', () => {
  const design = { ...engine.fromTemplate('drbd-single-primary'), targetOs: 'ubuntu-24.04' };
  expect(run(design, '00-preflight.sh', /DRBD 8.4 is/, 'modinfo() { false; }')).toEqual(failure('linux-modules-extra'));
});

test('a system with an LVM devices file gets no filter that only hides the DRBD devices', () => {
  const hasFilter = (targetOs) => /global_filter/.test(fileOf({ ...pair, targetOs }, 'lvmlocal.conf') ?? '');
  expect(['el-8', 'el-9', 'el-10'].map(hasFilter)).toEqual([true, false, false]);
});
