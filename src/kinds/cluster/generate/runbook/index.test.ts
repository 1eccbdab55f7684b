import { byStepOrder } from '#bundle/runbook/order.ts';
import { describe, expect, test } from 'vitest';
import { drbdO2cbDesign } from '#tests/support/sharedVolumeDesigns.ts';
import { scratchHost } from '#tests/support/scratchHost.ts';
import { change, template } from '#tests/rules/designs.ts';
import { tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '#tests/support/reactorDesigns.ts';
import { joinDeployments, type Deployment, type RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Phase } from '#bundle/runbook/phases.ts';
import { putElements } from '#core/edits/edit.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { emptyBuilder } from '#tests/support/builder.ts';
import { QuorumDevice } from '../../model/elements.ts';
import { deploy } from './index.ts';

const pair = template('drbd-single-primary');

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

function stepsOf(design: Design, phase: Phase): readonly RunbookStep[] {
  return deployed(design)
    .steps.filter((step) => step.phase === phase)
    .toSorted(byStepOrder);
}

/** The last step of a script, ignoring those that only record state. */
const lastOf = (design: Design, phase: Phase): RunbookStep | undefined =>
  stepsOf(design, phase).findLast(({ run }) => !run.startsWith('remember_deployed'));

/** The pair with a quorum device on a third server in its client network. */
function withQuorumDevice(): Design {
  const build = emptyBuilder();
  const quorum = build.server('quorum', { 'network-client': '192.0.2.40' });
  build.add(QuorumDevice, 'quorum-device', 'qdevice', {
    clusterId: 'cluster-kolab',
    serverId: quorum,
    algorithm: 'ffsplit',
  });
  return putElements(pair(), build.elements);
}

describe('what is on the hosts before', () => {
  test('another cluster is never stopped, except the empty one of the package', () => {
    const host = scratchHost(
      pair(),
      'bob',
      'COROSYNC_CONF=conf STORED_CIB=cib\npgrep() { :; }\nsystemctl() { echo "$*"; }',
    );
    const stops = (name: string, cib: string): boolean => {
      host.put('conf', `cluster_name: ${name}\n`);
      host.put('cib', cib);
      return host.run(host.steps('15-files.sh', /default cluster/)).output.includes('stop pacemaker corosync');
    };
    expect([stops('debian', ''), stops('debian', '<primitive id="a"/>'), stops('other', '')]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test('each member looks for the fence devices that it may use', () => {
    const reach = stepsOf(pair(), 'preflight').filter(({ run }) => run.startsWith('need_reach'));
    expect(reach.map(({ run, hostIds }) => [run, hostIds])).toEqual([
      ['need_reach 10.3.1.31', ['server-bob']],
      ['need_reach 10.3.1.32', ['server-alice']],
    ]);
  });
});

describe('packages', () => {
  test.each<[TargetOs, string]>([
    ['debian-12', 'corosync fence-agents ipmitool pacemaker pcs psmisc resource-agents'],
    [
      'ubuntu-24.04',
      'corosync fence-agents-base fence-agents-extra ipmitool pacemaker pcs psmisc resource-agents-base resource-agents-extra',
    ],
    ['el-9', 'corosync fence-agents-ipmilan ipmitool pacemaker pcs resource-agents'],
    ['sles-15', 'corosync crmsh fence-agents ipmitool pacemaker resource-agents'],
  ])('of a pair on %s', (targetOs, names) => {
    const found = new Set(deployed({ ...pair(), targetOs }).packages.flatMap(({ packages }) => packages));
    expect([...found].sort().join(' ')).toBe(names);
  });

  test('the quorum server has its own, the members the client', () => {
    const { packages } = deployed(withQuorumDevice());
    const hostsOf = (name: string): readonly string[] =>
      packages.flatMap((need) => (need.packages.includes(name) ? need.hostIds : []));
    expect(hostsOf('corosync-qnetd')).toEqual(['server-quorum']);
    expect(hostsOf('corosync-qdevice')).toEqual(['server-alice', 'server-bob']);
    expect(hostsOf('pacemaker')).not.toContain('server-quorum');
  });

  test('the lock manager comes with GFS2, and only then', () => {
    const names = (design: Design): string[] => deployed(design).packages.flatMap(({ packages }) => packages);
    expect(names(template('drbd-dual-primary')())).toContain('dlm-controld');
    expect(names(pair())).not.toContain('dlm-controld');
  });

  test('drbd-reactor needs neither Corosync nor keys', () => {
    const { packages, secrets, ports } = deployed(reactorTieBreakerDesign());
    const names = packages.flatMap((need) => need.packages);
    expect(names).toContain('drbd-reactor');
    expect(names).not.toContain('corosync');
    expect(secrets).toEqual([]);
    expect(ports).toEqual([]);
  });
});

test('each ring has its own port, open only to the other members in that ring', () => {
  const own = deployed(pair()).ports.filter(({ hostId, protocol }) => hostId === 'server-alice' && protocol === 'udp');
  expect(own.map(({ ports, from }) => [ports, from])).toEqual([
    ['5405', ['10.2.1.32']],
    ['5406', ['10.1.1.32']],
  ]);
  for (const { from } of deployed(withQuorumDevice()).ports) expect(from.length).toBeGreaterThan(0);
});

test('the port of O2CB is open only to the other members', () => {
  const own = deployed(drbdO2cbDesign()).ports.filter(
    ({ hostId, ports }) => hostId === 'server-alice' && ports === '7777',
  );
  expect(own.map(({ from }) => from)).toEqual([['10.2.1.32', '10.1.1.32']]);
});

test('members share keys, and a key for messages only where they are encrypted', () => {
  const names = (design: Design): string[] => deployed(design).secrets.map(({ name }) => name);
  expect(names(pair())).toEqual(['corosync_authkey', 'fence_10_3_1_31', 'fence_10_3_1_32', 'pacemaker_authkey']);
  expect(names(change(pair, { 'cluster-kolab': { encryption: 'off' } })())).not.toContain('corosync_authkey');
  expect(names(withQuorumDevice())).toContain('qdevice_certificates');
});

test('the configuration is loaded in maintenance, on the last member, when all are there', () => {
  const load = lastOf(pair(), 'cluster');
  expect(load?.hostIds).toEqual(['server-bob']);
  expect(load?.run).toMatch(/^await_nodes 300 alice bob\ndraft_cib [^]*\nload_cib /);
  const host = scratchHost(pair(), 'bob', 'cibadmin() { false; }\ncrm_attribute() { echo "${CIB_file:+draft} $*"; }');
  expect(host.run('touch cib; draft_cib cib').output).toMatch(/^draft .*maintenance-mode --update true/);
  expect(stepsOf(pair(), 'resources')[0]?.run).toContain('maintenance-mode --delete');
});

describe('fencing', () => {
  test('each member is fenced by another one, and only after confirmation', () => {
    const tests = stepsOf(pair(), 'fencing').filter(({ destroys }) => destroys);
    expect(tests.map(({ destroys, hostIds }) => [destroys?.name, hostIds])).toEqual([
      ['bob', ['server-alice']],
      ['alice', ['server-bob']],
    ]);
  });

  test('of three members the first fences the others, and is fenced last', () => {
    const tests = stepsOf(tieBreakerDesign(), 'fencing').filter(({ destroys }) => destroys);
    expect(tests.map(({ title }) => title)).toEqual([
      'Fence bob from alice',
      'Fence charlie from alice',
      'Fence alice from bob',
    ]);
  });

  test('is recorded only after the member is down, so a failed test is not skipped the next time', () => {
    const [proof] = stepsOf(pair(), 'fencing').filter(({ destroys }) => destroys);
    expect(proof?.done).toContain('was_fenced bob');
    expect(proof?.run).toMatch(/test_power_fencing bob\nremember_fenced bob \w+\nawait_reboot \d+ bob/);
  });

  test('of a changed device is repeated, and the attribute of the member is updated', () => {
    const proofOf = (design: Design): string =>
      stepsOf(design, 'fencing')
        .filter(({ destroys }) => destroys?.name === 'bob')
        .map(({ done, check }) => `${done}\n${check}`)
        .join('\n');
    const [, before = ''] = /--update (\S+)/.exec(proofOf(pair())) ?? [];
    const changed = proofOf(change(pair, { 'fence-bob': { ip: '10.3.1.99' } })());
    expect(proofOf(pair())).toContain(`was_fenced bob ${before}`);
    expect(before).toMatch(/^[0-9a-f]{16}$/);
    expect(changed).not.toContain(before);
    expect(stepsOf(pair(), 'fencing').find(({ destroys }) => destroys?.name === 'alice')?.run).toContain(
      `is_fencing_proven bob ${before} ||`,
    );
  });

  test('a device is asked where it may be used', () => {
    const asked = stepsOf(pair(), 'fencing').filter(({ title }) => title.startsWith('Check the status of'));
    expect(asked.map(({ title, hostIds }) => [title.split(' ').at(-1), hostIds])).toEqual([
      ['fence_alice', ['server-bob']],
      ['fence_bob', ['server-alice']],
    ]);
  });

  test('is not asked for where it is off', () => {
    expect(stepsOf(change(pair, { 'cluster-kolab': { fencing: 'off' } })(), 'fencing')).toEqual([]);
  });
});

test('nothing is started before each member was fenced by the devices that it has now', () => {
  const run = stepsOf(pair(), 'resources').find(({ title }) => title.startsWith('Disable maintenance mode'))?.run ?? '';
  expect([...run.matchAll(/is_fencing_proven (\w+)/g)].map(([, host]) => host)).toEqual(['bob', 'alice']);
  expect(run.indexOf('run 50-fencing-test.sh on bob first')).toBeLessThan(run.indexOf('maintenance-mode --delete'));
  expect(stepsOf(change(pair, { 'cluster-kolab': { fencing: 'off' } })(), 'resources')[0]?.run).not.toContain('proven');
});

test('in the end all resources run on allowed members, and a failover is reported', () => {
  const run = lastOf(pair(), 'resources')?.run;
  expect(run).toContain("\nplaced p_drbd_kolab 'is promoted' alice 'alice bob' 'g_kolab --move'\n");
  expect(run).toContain("\nplaced p_fs_kolab runs alice 'alice bob' 'g_kolab --move'\n");
});

describe('services', () => {
  const holds = (design: Design): string[] =>
    [...(lastOf(design, 'cluster')?.run ?? '').matchAll(/keep_stopped (\S+)/g)].map(([, id = '']) => id).sort();
  const held = ['p_database', 'p_imap', 'p_ldap', 'p_smtp', 'p_web'];

  test.each(['drbd-single-primary', 'drbd-cross-link', 'drbd-dual-primary', 'san', 'nas', 'glusterfs'] as const)(
    'of %s do not start before their data lies where it belongs',
    (name) => {
      const design = template(name)();
      const mounts = engine.analyze(design).managed.flatMap(({ id, isAuxiliary }) => (isAuxiliary ? id : []));
      expect(holds(design)).toEqual([...held, ...mounts].sort());
      expect(lastOf(design, 'resources')?.run ?? '').not.toContain('placed p_imap ');
      const start = stepsOf(design, 'clients').filter(({ run }) => run.includes('\nrelease '));
      expect(start.map(({ hostIds }) => hostIds.length)).toEqual([1]);
      for (const id of held) expect(start[0]?.run).toMatch(new RegExp(`^release .*\\b${id}\\b`, 'm'));
      expect(lastOf(design, 'clients')?.run).toContain('\nplaced p_imap runs ');
    },
  );

  test('go on where they run already: the configuration may be loaded again', () => {
    const mock = `crm_resource() { if [ "$3" != --locate ]; then echo "$2 $7"; elif [ "$2" = up ]; then echo 'running on: bob'; fi; }`;
    expect(scratchHost(pair(), 'bob', mock).run('CIB_DRAFT=x; keep_stopped up; keep_stopped down').output).toBe(
      'down Stopped\n',
    );
  });

  test('start on the last member, after all have reported the data and its owner', () => {
    const steps = stepsOf(pair(), 'clients');
    expect(
      steps.find(({ title }) => title === 'Record in the cluster that the data of p_imap is available on this node'),
    ).toMatchObject({
      hostIds: ['server-alice', 'server-bob'],
      run: 'report_owner p_imap cyrus',
    });
    const start = steps.find(({ title }) => title === 'Allow the cluster to start the services');
    expect(start?.hostIds).toEqual(['server-bob']);
    expect(start?.run).toContain('need_same_owner p_imap cyrus alice bob\n');
    expect(start?.run, 'sendmail writes as this group').toContain(
      'need_same_owner p_smtp postfix:postdrop alice bob\n',
    );
    expect(start?.wants).toContain('Only their data fails over');
  });

  test('that keep nothing on a mount are not held', () => {
    expect(holds(change(pair, { 'service-imap': { dataPath: '/var/lib/cyrus' } })())).not.toContain('p_imap');
  });

  test('of drbd-reactor need no Pacemaker command', () => {
    expect(stepsOf(reactorTieBreakerDesign(), 'clients')).toEqual([]);
  });
});

test('the verification checks all votes and the placement of all resources', () => {
  const checks = stepsOf(pair(), 'verify').map(({ run }) => run);
  expect(checks.some((check) => check.includes('need_quorum kolab 2 '))).toBe(true);
  const placed = checks.filter((check) => check.includes('crm_resource --list'));
  expect(placed.join('\n')).toContain("\nplaced p_imap runs alice 'alice bob' ");
});

test('a failed check reports what it is waiting for', () => {
  const words = stepsOf(pair(), 'verify')
    .map(({ run }) => run)
    .join('\n');
  const mocks = ['crm_mon', 'stonith_admin', 'crm_attribute', 'crm_node', 'corosync-quorumtool'].map(
    (name) => `${name}() { echo true; }`,
  );
  const host = scratchHost(pair(), 'bob', mocks.join('\n'));
  const { output } = host.run(host.steps('80-verify.sh', /has quorum|is idle/));
  expect(output).toContain('kolab is incomplete: expected 2 votes and the nodes alice, bob');
  expect(output).toContain('in maintenance mode. Run 60-resources.sh on the host listed for that script');
  expect(words).toMatch(/placed p_imap .* held/);
  expect(words).toMatch(/placed p_drbd_kolab runs 'alice bob'.*\nplaced p_drbd_kolab 'is promoted' alice /);
});

test('the votes of a quorum device count', () => {
  const checks = stepsOf(withQuorumDevice(), 'verify').map(({ run }) => run);
  expect(checks.join('\n')).toContain('need_quorum kolab 3 ');
});
