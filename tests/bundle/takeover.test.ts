import { expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { RECOVERY } from '../sites/designs.ts';
import { stubbedRun } from '../support/stubbedRun.ts';

const PATH = 'hosts/charlie/etc/drbd.d/takeover.sh';
const SCRIPT = textOf(generator.configs(engine.analyze(RECOVERY())).find(({ path }) => path === PATH).lines);
const START = 'start --production-is-off';
const DATA = '/var/lib/postgresql/17/main';

const status = (disk = 'UpToDate', bob = 'connection:Connecting') =>
  `printf '%s\\n' 'pgdata role:Secondary' '  disk:${disk} open:no' '  alice connection:Connecting' '  bob ${bob}'`;

/** Runs the script after the loss of production. `changes` are the calls that change the host. */
function takeover(args: string, faults = {}) {
  const stubs = { drbdsetup: status(), ping: 'false', mountpoint: `[ ${args.split(' ')[0]} = stop ]` };
  const result = stubbedRun(PATH, SCRIPT, {
    args: args.split(' '),
    stubs: { drbdadm: '', mount: '', umount: '', systemctl: '', ...stubs, ...faults },
  });
  return { ...result, changes: result.calls.filter((call) => !/^(drbdsetup|ping|mountpoint) /.test(call)) };
}

const STARTED = [
  'drbdadm disconnect pgdata',
  'drbdadm primary pgdata',
  'mount -t xfs /dev/drbd0 /srv/pgdata',
  `mount -t none -o bind /srv/pgdata/postgresql${DATA} ${DATA}`,
  'systemctl start postgresql@17-main',
];
const STOPPED = [
  'systemctl stop postgresql@17-main',
  `umount ${DATA}`,
  'umount /srv/pgdata',
  'drbdadm secondary pgdata',
];

test.each([
  ['pgdata is not up', START, { drbdsetup: 'exit 10' }],
  ['still connected', START, { drbdsetup: status('UpToDate', 'role:Primary') }],
  ['still connected', START, { drbdsetup: status('UpToDate', 'role:Secondary') }],
  ['is incomplete', START, { drbdsetup: status('Inconsistent') }],
  ['has no disk', START, { drbdsetup: status('Diskless') }],
  ['is incomplete', START, { drbdsetup: `${status()} '  volume:1 disk:Inconsistent'` }],
  ['still answers at 192.0.2.31', START, { ping: '[ "${*: -1}" = 192.0.2.31 ]' }],
  ['still answers at 10.1.1.32', START, { ping: '[ "${*: -1}" = 10.1.1.32 ]' }],
  ['add --production-is-off', 'start', {}],
  ['Usage', 'start --force', {}],
  ['Usage', `${START} --dry-run`, {}],
])('it refuses with "%s", and changes nothing', (message, args, faults) => {
  const result = takeover(args, faults);
  expect(result).toMatchObject({ output: expect.stringContaining(message), changes: [] });
  expect(result.status).toBe(message === 'Usage' ? 2 : 1);
});

test('it disconnects, promotes and mounts before it starts the database', () => {
  expect(takeover(START)).toMatchObject({ status: 0, changes: STARTED });
});

test('it forces the promotion of an outdated copy', () => {
  const faults = { drbdsetup: status('Outdated'), drbdadm: '[ "$*" != "primary pgdata" ]' };
  const changes = STARTED.toSpliced(2, 0, 'drbdadm primary --force pgdata');
  expect(takeover(START, faults)).toMatchObject({ status: 0, changes });
});

test('a second start mounts nothing again', () => {
  const changes = STARTED.filter((call) => !call.startsWith('mount'));
  expect(takeover(START, { mountpoint: 'true' })).toMatchObject({ status: 0, changes });
});

test('it stops the database before it unmounts and demotes', () => {
  expect(takeover('stop')).toMatchObject({ status: 0, changes: STOPPED });
});

test.each([
  [START, 'drbdadm', STARTED.slice(0, 1)],
  [START, 'mount', STARTED.slice(0, 3)],
  ['stop', 'systemctl', STOPPED.slice(0, 1)],
  ['stop', 'umount', STOPPED.slice(0, 2)],
])('%s ends when %s fails', (args, program, changes) => {
  expect(takeover(args, { [program]: 'false' })).toMatchObject({ status: 1, changes });
});
