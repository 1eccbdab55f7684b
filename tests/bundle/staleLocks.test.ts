import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { textOf } from '../../src/bundle/files/configFragment.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeDifference, findDifferences } from '../../src/engine/findDifferences.ts';
import { generator } from '../../src/engine/generator.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { staleLocksOf } from '../../src/kinds/common/index.ts';
import { importFiles } from '../import/runningCluster.ts';
import { designOf } from '../support/designOf.ts';
import { scratchHost } from '../support/scratchHost.ts';

const idsOf = (design, type) => Object.values(design.elements).flatMap((one) => (one.type === type ? one.id : []));
const withAll = (design, type, fields) =>
  idsOf(design, type).reduce((all, id) => patchElement(all, id, fields), design);

/** A template whose only service has the given fields. */
function withService(template, fields) {
  const design = designOf(template);
  const others = idsOf(design, 'service').filter((id) => design.elements[id].role !== 'imap');
  return withAll(engine.remove(design, others), 'service', fields);
}

const lockFiles = (design) =>
  generator.configs(engine.analyze(design)).filter(({ path }) => path.includes('quorate-locks'));

function startOf(design) {
  const [id] = idsOf(design, 'service');
  const { managed, paths } = engine.analyze(design);
  const resource = managed.find((one) => one.elementIds[0] === id && !one.isAuxiliary);
  const { timeout } = resource.operations.find(({ name }) => name === 'start');
  return { timeout, retry: staleLocksOf(design.elements[id], paths)?.retrySeconds, files: lockFiles(design).length };
}

const reportOf = (design) => analyzeResilience(engine.analyze(design), 1).services[0];
const UNCHANGED = { timeout: '300s', retry: undefined, files: 0 };
const database = withService('nas', { role: 'database' });

describe.each([
  ['nas', 90],
  ['glusterfs', 42],
])('on %s', (template, lease) => {
  const timeout = `${300 + 2 * lease}s`;

  test.each(['ldap', 'imap', 'smtp', 'database', 'samba'])('%s waits for stale locks on both hosts', (role) => {
    expect(startOf(withService(template, { role }))).toEqual({ timeout, retry: undefined, files: 4 });
  });

  test.each(['web', 'nginx', 'haproxy', 'postgresql', 'dovecot'])('%s needs no lock to start', (role) => {
    expect(startOf(withService(template, { role }))).toEqual(UNCHANGED);
  });

  test('an unknown unit waits, and a failed start is repeated', () => {
    expect(startOf(withService(template, { role: 'custom', unit: 'gitea' }))).toEqual({
      timeout,
      retry: lease,
      files: 4,
    });
  });

  test.each([{ role: 'guest' }, { role: 'database', agent: 'ocf:heartbeat:mysql' }])(
    'the agent of %j is started again after the lease',
    (fields) => {
      const design = withService(template, fields);
      expect(startOf(design)).toEqual({ ...UNCHANGED, retry: lease });
      expect(reportOf(design).rtoPhases).toContainEqual(
        expect.objectContaining({ phase: 'retry', seconds: lease + 60 }),
      );
    },
  );

  test('the RTO counts the lease from the failure, then the start and the clients', () => {
    expect(reportOf(withService(template, { role: 'database' })).rtoSeconds).toBe(lease + 10 + 3);
    expect(reportOf(withService(template, { role: 'web' })).rtoSeconds).toBeLessThan(lease);
  });
});

test('a lease that ends during the fencing adds nothing to the RTO', () => {
  const design = withAll(database, 'filer', { leaseSeconds: 10 });
  expect(reportOf(design).rtoPhases).toEqual(reportOf(withService('nas', { role: 'web' })).rtoPhases);
});

test('a host that stops the service itself leaves no locks', () => {
  const { failures } = reportOf(
    withAll(withAll(database, 'filer', { leaseSeconds: 600 }), 'floating-address', { monitor: 'ethmonitor' }),
  );
  expect(failures.map(({ interruptionSeconds }) => interruptionSeconds)).toContain(50 + 10 + 10 + 3);
});

test('NFSv3 locks do not expire, unless they are local', () => {
  const design = withAll(database, 'export', { version: '3' });
  expect(startOf(design)).toEqual({ timeout: '600s', retry: 300, files: 4 });
  expect(reportOf(design).rtoSeconds).toBe(3_600 + 10 + 3);
  expect(startOf(withAll(design, 'mount', { options: ['nolock'] }))).toEqual(UNCHANGED);
});

test('block storage, and a service that does not fail over, have no stale locks', () => {
  for (const template of ['drbd-single-primary', 'drbd-dual-primary', 'san'])
    expect(lockFiles(designOf(template))).toEqual([]);
  expect(lockFiles(withAll(database, 'service', { standbyIds: [] }))).toEqual([]);
  expect(lockFiles(withAll(database, 'service', { runsOn: 'all' }))).toEqual([]);
});

describe('the script before the start', () => {
  /** Runs it while another descriptor locks the file until the given time. Sleeping only advances the clock. */
  function runWithLock(name, releasedAt, { mode = '--exclusive', design = database, others = 0 } = {}) {
    const host = scratchHost(design, 'kolab2', '');
    const script = lockFiles(design).find(({ path }) => path.endsWith('.sh'));
    host.put('wait.sh', textOf(script.lines).replaceAll(/ \/(var|srv)\//g, ' ./$1/'));
    host.put(`var/lib/mysql/${name}`, 'data');
    for (let at = 0; at < others; at += 1) host.put(`var/lib/blocks/01/${at}`, '');
    const result = host.run(`exec 8<var/lib/mysql/${name} && flock ${mode} 8
unset SECONDS && SECONDS=0
sleep() { SECONDS=$((SECONDS + $1)) && { [ "$SECONDS" -lt ${releasedAt} ] || flock --unlock 8; }; }
trap 'echo "after $SECONDS s"' EXIT
. ./wait.sh`);
    expect(readFileSync(join(host.root, 'var/lib/mysql', name), 'utf8')).toBe('data');
    return result;
  }

  test.each(['--exclusive', '--shared'])('ends when a lock (%s) is released', (mode) => {
    expect(runWithLock('ibdata1', 100, { mode })).toEqual({
      status: 0,
      output: expect.stringMatching(/released\nafter 100 s/),
    });
  });

  test('gives up after two leases, and names the file', () => {
    expect(runWithLock('ibdata1', 999).output).toMatch(/ibdata1 is still locked.*\nafter 180 s/);
  });

  test('finds the lock of an unknown unit among many deeper files', () => {
    const design = withService('nas', {
      role: 'custom',
      unit: 'metrics',
      directories: ['/var/lib/blocks', '/var/lib/mysql'],
    });
    expect(runWithLock('lock', 10, { design, others: 201 }).output).toContain('lock was released');
  });

  test('does not wait for other files', () => {
    expect(runWithLock('backup.lock', 999)).toEqual({ status: 0, output: 'after 0 s\n' });
  });
});

test.each([
  ['umask: 077', '/run/cyrus/master.pid'],
  ['master_pid_file: /run/own.pid\n', '/run/own.pid'],
])('Cyrus on Debian 13 with %j keeps its runtime files off the share', (before, pidFile) => {
  const host = scratchHost({ ...designOf('nas'), targetOs: 'debian-13' }, 'kolab2', 'back_up_original() { :; }');
  host.put('imapd.conf', before);
  const step = host.steps('15-files.sh', /runtime files/).replaceAll('/etc/imapd.conf', './imapd.conf');
  expect([host.run(step).status, host.run(step).status]).toEqual([0, 0]);
  const after = readFileSync(join(host.root, 'imapd.conf'), 'utf8');
  expect(after.startsWith(before)).toBe(true);
  expect(after.match(/^master_.*/gm)).toEqual([
    `master_pid_file: ${pidFile}`,
    'master_ready_file: /run/cyrus/master.ready',
  ]);
});

test.each([
  ['300', 300],
  ['20', 20],
  ['0', 1_800],
])('the wait follows server.tcp-user-timeout %s', (value, seconds) => {
  const extraOptions = [{ name: 'server.tcp-user-timeout', value }];
  const design = withAll(withService('glusterfs', { role: 'database' }), 'gluster-volume', { extraOptions });
  expect(startOf(design).timeout).toBe(`${300 + 2 * seconds}s`);
});

test.each([
  ['10min', { phase: 'retry', seconds: 600 }],
  ['60', { phase: 'retry', seconds: 120 }],
  ['0', { basis: expect.stringContaining('is not repeated') }],
  ['soon', { basis: expect.stringContaining('not understood') }],
])('the RTO of a guest follows its own failure-timeout %s', (value, phase) => {
  const design = withService('nas', { role: 'guest', metaOptions: [{ name: 'failure-timeout', value }] });
  expect(reportOf(design).rtoPhases).toContainEqual(expect.objectContaining(phase));
});

test.each([
  ['4.2', 'expire about 90 s after the crash'],
  ['3', 'stay until the host has booted'],
])('the drill for NFS %s announces the delay', (version, text) => {
  const host = scratchHost(withAll(database, 'export', { version }), 'kolab1', '');
  expect(host.script('90-failover-drill.md')).toContain(text);
});

test('the drill asks for a cleanup if a failed start is not repeated', () => {
  const drillWith = (metaOptions) =>
    scratchHost(withService('nas', { role: 'guest', metaOptions }), 'kolab1', '').script('90-failover-drill.md');
  expect(drillWith([])).toContain('is repeated automatically');
  expect(drillWith([{ name: 'failure-timeout', value: '0' }])).toContain('is not repeated, so run');
});

test('a group with an agent and with units that wait counts the lease once', () => {
  const design = patchElement(designOf('nas'), 'service-database', { agent: 'ocf:heartbeat:mysql' });
  const phases = reportOf(design).rtoPhases.filter(({ phase }) => phase === 'locks' || phase === 'retry');
  expect(phases).toEqual([expect.objectContaining({ phase: 'retry', seconds: 90 + 60 })]);
});

test.each([
  ['o2cb', ['180s', '420s']],
  ['pcmk', ['300s', '60s']],
])('on OCFS2 with %s, services and their bind mounts have %j to start', (clusterStack, timeouts) => {
  const design = withAll(designOf('drbd-dual-primary'), 'filesystem', { fsType: 'ocfs2', clusterStack });
  const starts = engine
    .analyze(design)
    .managed.filter(({ elementIds }) => idsOf(design, 'service').includes(elementIds[0]))
    .map(({ operations }) => operations.find(({ name }) => name === 'start').timeout);
  expect([...new Set(starts)].sort((a, b) => a.localeCompare(b))).toEqual(timeouts);
  const drill = scratchHost(design, 'bob', '').script('90-failover-drill.md');
  expect(drill.includes('O2CB recovers them about 120 s')).toBe(clusterStack === 'o2cb');
});

describe('the verification of the wait', () => {
  const SCRIPT = './etc/systemd/system/mariadb.service.d/quorate-locks.sh';

  function verify({ hasScript = true, command = `/bin/bash ${SCRIPT}`, limit = '8min' }) {
    const systemctl = `systemctl() { case $2 in *=ExecStartPre) echo 'ExecStartPre={ argv[]=${command} }' ;; *) echo TimeoutStartUSec=${limit} ;; esac; }`;
    const host = scratchHost(database, 'kolab2', systemctl);
    if (hasScript) host.put(SCRIPT, 'wait_for_locks');
    return host.run(host.steps('80-verify.sh', /waits for the locks/).replaceAll(' /etc/', ' ./etc/'));
  }

  test('passes on a deployed host', () => {
    expect(verify({}).status).toBe(0);
  });

  test.each([
    [{ hasScript: false }, 'mariadb does not wait'],
    [{ command: '/bin/true' }, 'mariadb does not wait'],
    [{ limit: '5min' }, 'less than 480 s'],
  ])('fails with %j', (host, text) => {
    expect(verify(host)).toEqual({ status: 1, output: expect.stringContaining(text) });
  });
});

describe('an imported cluster', () => {
  // Only a mount that fails over with a service shows an import where the data is.
  const [first, second] = idsOf(database, 'mount');
  const unit = patchElement(engine.remove(database, [second]), first, {
    standbyIds: [database.elements[second].serverId],
  });
  const agent = withAll(
    withAll(unit, 'service', {
      agent: 'ocf:heartbeat:mysql',
      metaOptions: [{ name: 'failure-timeout', value: '30s' }],
    }),
    'filer',
    { leaseSeconds: 30 },
  );

  function importOf(design, edit = (text) => text) {
    const files = generator.configs(engine.analyze(design)).filter(({ path }) => /\/etc\/|cib\.xml/.test(path));
    return importFiles(Object.fromEntries(files.map(({ path, lines }) => [path, edit(textOf(lines))]))).design;
  }
  const withoutRetry = (text) => text.replaceAll(/<nvpair [^>]*"failure-timeout" value="30s"\/>/g, '');
  const warningsOf = (design) =>
    analyzeResilience(engine.analyze(design), 1).warnings.filter((text) => text.includes('locks of a dead host'));
  const driftOf = (design, config) =>
    findDifferences({ design, isConfig: false }, { design: config, isConfig: true }).map((one) =>
      describeDifference(one, ['the design', 'the files']),
    );

  test('has a caveat, unless its files show that the start gets past the locks', () => {
    expect(warningsOf(database)).toEqual([]);
    expect(warningsOf(importOf(database))).toEqual([expect.stringContaining('not on /srv/kolab')]);
    expect(warningsOf(importOf(unit))).toEqual([expect.stringContaining('waits for them')]);
    expect(warningsOf(importOf(agent))).toEqual([]);
    expect(warningsOf(importOf(agent, withoutRetry))).toEqual([expect.stringContaining('is repeated')]);
  });

  test('differs from its design if the failure-timeout is missing', () => {
    expect(driftOf(agent, importOf(agent))).toEqual([]);
    expect(driftOf(agent, importOf(agent, withoutRetry))).toEqual([expect.stringContaining('failure-timeout=30s')]);
  });
});
