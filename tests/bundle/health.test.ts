import { describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { productionExamples } from '#templates/production/index.ts';
import { stubbedRun } from '../support/stubbedRun.ts';

const bundles = new Map();

function bundleOf(id) {
  const template = [...engine.templates, ...productionExamples].find((one) => one.id === id);
  if (!bundles.has(id)) bundles.set(id, generator.configs(engine.analyze(engine.startFrom(template))));
  return bundles.get(id);
}

const prints = (...lines) => `cat <<'END'\n${lines.join('\n')}\nEND`;

/** crm_mon for a cluster that runs what the script expects, with an edit. */
function cluster(script, edit = (xml) => xml) {
  const resources = [...script.matchAll(/ (\w+):(\d):(\d)\b/g)].flatMap(([, id, copies, promoted]) =>
    Array.from(
      { length: copies },
      (_, at) => `<resource id="${id}" role="${at < promoted ? 'Promoted' : 'Started'}" active="true" failed="false">`,
    ),
  );
  const lines = [
    '<cluster_options stonith-enabled="true" maintenance-mode="false"/>',
    '<node name="bob" id="2" online="true" standby="false" maintenance="false" pending="false" unclean="false"/>',
    '<resource id="fence_bob" resource_agent="stonith:fence_ipmilan" role="Started" active="true" failed="false">',
    ...resources,
    '<node name="alice">',
    '<resource_history id="p_ldap" orphan="false" migration-threshold="1000000"/>',
  ];
  return prints(edit(lines.join('\n')));
}

const drbd84 = (connection, disks, roles = 'Primary/Secondary') =>
  `case $1 in cstate) echo ${connection} ;; dstate) echo ${disks} ;; role) echo ${roles} ;; esac`;
const DRBD_9 = `mail node-id:0 role:Primary suspended:no force-io-failures:no
  volume:0 minor:0 disk:UpToDate backing_dev:/dev/vg0/mail quorum:yes blocked:no
  bob node-id:1 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no
  charlie node-id:2 connection:Connected role:Secondary congested:no
    volume:0 replication:Established peer-disk:Diskless peer-client:yes resync-suspended:no`;
const paths = (...states) => prints(...states.map((state) => `3600140500000000000000000000000a1 ${state}`));
const votes = (count, isQuorate = 'Yes') => prints(`Quorate:          ${isQuorate}`, `Total votes:      ${count}`);
const BRICK = 'data/glusterfs/gv0/brick/.glusterfs/indices/xattrop';
const CLIENT = 'srv/kolab/.meta/graphs/active/gv0-client';

function health(id, host, { crm_mon: edit, files, env, args = ['--health'], ...stubs } = {}) {
  const textAt = (path) => textOf(bundleOf(id).find((file) => file.path === path).lines);
  const library = textAt('runbook/lib.sh');
  const script = library.slice(library.indexOf('health_checks() {'));
  return stubbedRun('runbook/80-verify.sh', textAt('runbook/80-verify.sh'), {
    args,
    env,
    files: {
      'runbook/lib.sh': library,
      ...Object.fromEntries(['alice', 'kolab1', 'gluster1', 'web1'].map((name) => [`hosts/${name}/addresses`, ''])),
      'dev/mapper/kolab': '',
      'var/run/gluster/vols/gv0/gluster1-data-glusterfs-gv0-brick.pid': '7',
      [`${BRICK}/xattrop-1`]: '',
      [`${CLIENT}-0/private`]: 'connected = 1\n',
      [`${CLIENT}-1/private`]: 'connected = 1\n',
      ...files,
    },
    stubs: {
      uname: `echo ${host}`,
      id: 'echo 0',
      systemctl: '',
      findmnt: 'echo xfs rw rw',
      stat: '',
      ps: 'echo glusterfsd',
      cibadmin: '',
      crm_mon: typeof edit === 'string' ? edit : cluster(script, edit),
      'corosync-quorumtool': votes(/corosync_health (\d)/.exec(script)[1]),
      'corosync-cfgtool': 'echo nodeid: 2: connected',
      drbdadm: drbd84('Connected', 'UpToDate/UpToDate'),
      drbdsetup: prints(DRBD_9),
      multipathd: paths('active ready', 'active ghost'),
      gluster: prints('UUID Hostname State', '1 gluster2 Connected', '2 localhost Connected'),
      ...stubs,
    },
  });
}

const PAIR = ['drbd-single-primary', 'alice'];
const THREE = ['drbd-tie-breaker', 'alice'];
const [SAN, NFS, WEB] = [
  ['san', 'kolab1'],
  ['nas', 'kolab1'],
  ['ha-nfs', 'web1'],
];
const [SERVER, MOUNT] = [
  ['glusterfs', 'gluster1'],
  ['glusterfs', 'kolab1'],
];
const edited = (from, to) => ({ crm_mon: (xml) => xml.replace(from, to) });

describe('80-verify.sh --health', () => {
  test.each([PAIR, THREE, SAN, NFS, WEB, SERVER, MOUNT])('finds %s healthy on %s, and only reads', (id, host) => {
    const { status, output, calls } = health(id, host);
    expect([status, output]).toEqual([0, `OK - ${host}: nothing is degraded\n`]);
    const reads =
      /^(?:uname|id|findmnt|stat|ps|crm_mon -1|cibadmin --query|corosync-\w+ -s|systemctl is-active|drbdadm (?:[cd]state|role)|drbdsetup status|multipathd show|gluster \S+ pool list)\b/;
    expect(calls.filter((call) => !reads.test(call))).toEqual([]);
  });

  test.each([
    [
      1,
      'DRBD kolab is not in sync (StandAlone UpToDate/Outdated)',
      PAIR,
      { drbdadm: drbd84('StandAlone', 'UpToDate/Outdated') },
    ],
    [
      1,
      'DRBD kolab is not in sync (Connected Diskless/UpToDate)',
      PAIR,
      { drbdadm: drbd84('Connected', 'Diskless/UpToDate') },
    ],
    [1, 'DRBD kolab is down', PAIR, { drbdadm: 'exit 10' }],
    [
      2,
      'DRBD kolab has no primary',
      PAIR,
      { drbdadm: drbd84('Connected', 'UpToDate/UpToDate', 'Secondary/Secondary') },
    ],
    [
      1,
      'DRBD mail is disconnected from charlie (Connecting)',
      THREE,
      { drbdsetup: prints(DRBD_9.replace('2 connection:Connected', '2 connection:Connecting')) },
    ],
    [
      1,
      'DRBD mail is Inconsistent on bob',
      THREE,
      { drbdsetup: prints(DRBD_9.replace('peer-disk:UpToDate', 'peer-disk:Inconsistent')) },
    ],
    [
      1,
      'DRBD mail is Diskless on alice',
      THREE,
      { drbdsetup: prints(DRBD_9.replace(' disk:UpToDate', ' disk:Diskless')) },
    ],
    [2, 'DRBD mail has no quorum', THREE, { drbdsetup: prints(DRBD_9.replace('quorum:yes', 'quorum:no')) }],
    [
      2,
      'DRBD mail has suspended its writes',
      THREE,
      { drbdsetup: prints(DRBD_9.replace('suspended:no', 'suspended:fencing')) },
    ],
    [
      1,
      'DRBD mail has no quorum',
      THREE,
      {
        drbdsetup: prints(
          DRBD_9.replace('Primary suspended:no', 'Secondary suspended:quorum')
            .replace('quorum:yes', 'quorum:no')
            .replace('Connected role:Secondary', 'Connected role:Primary'),
        ),
      },
    ],
    [1, '2 of 3 votes', THREE, { 'corosync-quorumtool': votes(2) }],
    [2, 'no quorum, with 1 of 2 votes', PAIR, { 'corosync-quorumtool': votes(1, 'No') }],
    [1, 'a Corosync link is down', PAIR, { 'corosync-cfgtool': 'echo nodeid: 2: disconnected' }],
    [
      1,
      'the ban cli-ban-g-on-bob is in place',
      PAIR,
      { cibadmin: prints('<rsc_location id="cli-ban-g-on-bob" rsc="g"/>', '<rsc_location id="location-g"/>') },
    ],
    [
      1,
      'the ban drbd-fence-by-handler-r is in place',
      PAIR,
      { cibadmin: prints('<rsc_location rsc="r" id="drbd-fence-by-handler-r">') },
    ],
    [1, 'p_ldap is banned from alice after failures', PAIR, edited('"1000000"', '$& fail-count="INFINITY"')],
    [1, 'p_ldap has a fail count of 25 on alice', PAIR, edited('"1000000"', '$& fail-count="25"')],
    [1, 'bob is in standby', PAIR, edited('standby="false"', 'standby="true"')],
    [1, 'bob is offline', PAIR, edited('online="true"', 'online="false"')],
    [1, 'the cluster is in maintenance mode', PAIR, edited('mode="false"', 'mode="true"')],
    [1, 'the fence device fence_bob is not running', PAIR, edited('active="true"', 'active="false"')],
    [1, 'on too few nodes: p_drbd_kolab', PAIR, edited(/.*p_drbd_kolab" role="Started".*/, '')],
    [2, 'not running: p_web', PAIR, edited(/.*"p_web".*/, '')],
    [2, 'Pacemaker is not running', PAIR, { crm_mon: 'exit 102' }],
    [1, 'the LUN kolab has 1 of 2 paths', SAN, { multipathd: paths('active ready', 'failed faulty') }],
    [2, 'the LUN kolab has no working path', SAN, { multipathd: paths('failed faulty') }],
    [
      2,
      '/srv/kolab has failed: Input/output error',
      PAIR,
      { stat: 'echo "stat: cannot statx: Input/output error" >&2; false' },
    ],
    [2, '/srv/kolab is not mounted', NFS, { findmnt: 'false' }],
    [2, 'apache2 is not running', WEB, { systemctl: 'exit 3' }],
    [1, 'GlusterFS is disconnected from gluster2', SERVER, { gluster: prints('1 gluster2 Disconnected') }],
    [1, 'the brick /data/glusterfs/gv0/brick is offline', SERVER, { ps: 'false' }],
    [1, 'files of the brick /data/glusterfs/gv0/brick are pending heal', SERVER, { files: { [`${BRICK}/0a1b`]: '' } }],
    [
      1,
      '/srv/kolab is disconnected from 1 of 2 bricks',
      MOUNT,
      { files: { [`${CLIENT}-1/private`]: 'connected = 0\n' } },
    ],
  ])('exits with %d for "%s"', (code, text, [id, host], state) => {
    const { status, output } = health(id, host, state);
    expect([status, output]).toEqual([code, `${['OK', 'WARNING', 'CRITICAL'][code]} - ${host}: ${text}\n`]);
  });

  test('ends a check that hangs', () => {
    const state = { stat: 'exec tail -f /dev/null', env: { QUORATE_HEALTH_SECONDS: '3' } };
    const { status, output } = health(...NFS, state);
    expect(status).toBe(2);
    expect(output).toMatch(/^CRITICAL - kolab1: .*\/srv\/kolab does not answer[^\n]*\n$/);
  });

  test.each([
    ['another user', 'alice', { id: 'echo 1000' }],
    ['another argument', 'alice', { args: ['--health', '-t', '10'] }],
    ['an argument in front', 'alice', { args: ['-v', '--health'] }],
    ['another host', 'carol', {}],
  ])('cannot tell for %s', (_, host, state) => {
    expect(health(PAIR[0], host, state)).toMatchObject({
      status: 3,
      output: expect.stringMatching(/^UNKNOWN - .*\n$/),
    });
  });
});
