import { spawnSync } from '../support/hostShell.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RUNBOOK_LIBRARY } from '../../src/bundle/runbook/library/index.ts';
import { findUnsentCommand } from '../../src/kinds/common/model/services/serviceData.ts';

/** What the functions use of the host and of the rest of the library: a mount is a file `mounted`. */
const AROUND = `set -euo pipefail
HOST=one
STATE=$PWD/state DESIGN=mail
say() { printf '%s\\n' "$*"; }
fail() { printf '%s\\n' "$*"; exit 1; }
confirm() { [ "\${CONFIRM:-}" = "$1" ] || fail "CONFIRM=$1: $2"; }
mountpoint() { [ -e "$STATE.mounted" ]; }
selinuxenabled() { false; }
was_deployed() { false; }
runuser() { shift 3; "$@"; }
prog=$PWD/prog vol=$PWD/vol`;

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-data-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function shell(line: string): { readonly status: number | null; readonly stdout: string } {
  return spawnSync('bash', ['-c', `${RUNBOOK_LIBRARY}\n${AROUND}\n${line}`], { cwd: folder, encoding: 'utf8' });
}

const BIND = 'mkdir -p vol prog && echo mail >prog/1. && bind_data "$vol/data" "$prog"';
const COPY = 'touch state.mounted && echo "$prog" | copy_data "$vol"';

test('data is copied once, and what programs write afterwards stays', () => {
  expect(shell(BIND).status).toBe(0);
  expect(shell(COPY).status).toBe(0);
  expect(shell('echo new >"vol/data$prog/1."').status).toBe(0);
  expect(shell(COPY)).toMatchObject({ status: 0, stdout: '' });
  expect(shell('cat "vol/data$prog/1." prog.before-quorate/1.').stdout).toBe('new\nmail\n');
});

test('an older copy on the volume is not used in the place of the data of the host unless that is meant', () => {
  shell(`${BIND}; mkdir -p "vol/data$prog"; echo old >"vol/data$prog/1."`);
  const refused = shell(COPY);
  expect(refused.status).toBe(1);
  expect(refused.stdout).toMatch(/^CONFIRM=.*prog: The service uses the existing data in .* is not used/);
  expect(shell(`CONFIRM=$prog; ${COPY}`).status).toBe(0);
  expect(shell('cat "vol/data$prog/1."').stdout).toBe('old\n');
});

test('an empty directory on the volume does not count as the data', () => {
  shell(`${BIND}; mkdir -p "vol/data$prog"`);
  expect(shell(COPY).status).toBe(0);
  expect(shell('cat "vol/data$prog/1."').stdout).toBe('mail\n');
});

test('another host that copies to the same place at the same time takes nothing away', () => {
  shell(BIND);
  const other = `HOST=two STATE=$PWD/two; command cp -r state two; touch two.mounted; cp() { return 1; }; ${COPY.replace('touch state.mounted && ', '')}`;
  const meets = `cp() { command cp "$@"; (${other}) || true; }; ${COPY}`;
  expect(shell(meets).status).toBe(0);
  expect(shell('cat "vol/data$prog/1."').stdout).toBe('mail\n');
});

test('of two hosts that copy to the same place one is refused, and the data is whole', () => {
  shell(BIND);
  const other = `HOST=two STATE=$PWD/two; command cp -r state two; touch two.mounted; ${COPY.replace('touch state.mounted && ', '')}`;
  const meets = `cp() { unset -f cp; cp "$@"; (${other}) || exit 3; }; ${COPY}`;
  const refused = shell(meets);
  expect(refused).toMatchObject({ status: 1, stdout: expect.stringContaining('could not copy') });
  expect(shell('cat "vol/data$prog/1."').stdout).toBe('mail\n');
});

test('nothing is mounted over data of the host', () => {
  shell('mkdir prog && echo mail >prog/1.');
  expect(shell('resolve_to_mount "$prog" <<<"$prog"').status).toBe(1);
  const refused = shell('need_bindable "$prog" "$prog" unit <<<"$prog"');
  expect(refused.status).toBe(1);
  expect(refused.stdout).toContain('contains data that the mount at');
});

test('no program starts on a new volume that is mounted in the place of its directory', () => {
  const line =
    'mkdir -p prog prog.before-quorate prog/lost+found; touch state.mounted; echo "$prog" | copy_data "$prog"';
  const refused = shell(line);
  expect(refused.status).toBe(1);
  expect(refused.stdout).toContain('which contains no data yet');
});

test('mail that Postfix has not passed on is found in its queue, and nothing in an empty one', () => {
  const find = `postconf() { echo "$prog"; }; export -f postconf; export prog; ${findUnsentCommand('smtp', 'debian-12')}`;
  expect(shell(`mkdir -p prog/deferred/A prog/active prog/pid && touch prog/pid/master.pid && ${find}`)).toEqual(
    expect.objectContaining({ status: 0, stdout: '' }),
  );
  expect(shell(`touch prog/deferred/A/ABC123 && ${find}`).stdout).toBe('deferred/A/ABC123\n');
  expect(findUnsentCommand('imap', 'debian-12')).toBeUndefined();
});

test('the owner of data is printed as numeric ids, with an additional group after a dot', () => {
  expect(shell('numeric_ids_of root; numeric_ids_of root:root; numeric_ids_of nobody-here').stdout).toBe('0\n0.0\n');
});

test('a second host with the same files needs no confirmation', () => {
  shell(`${BIND}; mkdir -p "vol/data$prog"; echo mail >"vol/data$prog/1."`);
  expect(shell(COPY)).toMatchObject({ status: 0, stdout: '' });
});

test.each([
  ['public files of root are copied without their owner', '', 0, '-a --no-preserve=ownership'],
  ['a private file of root is left to the administrator', 'secret', 1, 'Copy it to'],
])('with root squashing, %s', (_, found, status, text) => {
  const mocks = `is_root_squashed() { :; }; stat() { echo root; }; find() { echo ${found}; }; cp() { echo "$*"; command cp "$@"; }`;
  expect(shell(`${BIND}; ${mocks}; ${COPY}`)).toMatchObject({ status, stdout: expect.stringContaining(text) });
});

test('the test for root squashing leaves nothing behind where a new file cannot be opened', () => {
  const mocks = 'mktemp() { command mktemp "$@" && [ "$1" = -d ]; }; stat() { echo 65534; }';
  expect(shell(`${mocks}; mkdir vol; is_root_squashed "$vol/data"; ls -A vol`)).toMatchObject({
    status: 0,
    stdout: '',
  });
});

test.each([
  ['vol', 0],
  ['vol/data', 0],
  ['inward/data', 0],
  ['vol2', 1],
  ['vol2/data', 1],
  ['vol/outward', 1],
  ['vol/..', 1],
])('only whole names decide whether %s is on the mount vol, after links are followed', (path, status) => {
  const links = 'touch state.mounted; mkdir vol vol2; ln -s vol inward; ln -s ../vol2 vol/outward';
  expect(shell(`${links}; resolve_to_mount "$vol" <<<"$PWD/${path}"`)).toMatchObject({
    status,
    stdout: status === 0 ? '' : expect.stringContaining('does not resolve to a path under'),
  });
});

test.each([
  ['/var/mail', '/srv/data/mail\n'],
  ['/var/mail/new', '/srv/data/mail/new\n'],
  ['/var/mailman', ''],
  ['/var', ''],
])('only whole names decide whether %s is in the bind mount /var/mail', (path, stdout) => {
  const record = 'mkdir -p state/mail; echo /var/mail /srv/data/mail >state/mail/binds';
  expect(shell(`${record}; bound_to ${path}`)).toMatchObject({ status: stdout === '' ? 1 : 0, stdout });
});
