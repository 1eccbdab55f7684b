import { expect, test } from 'vitest';
import { template } from '../rules/designs.ts';
import { scratchHost, type ShellResult } from '../support/scratchHost.ts';

const BOOT = '3600a098038303053453f463045727a6f';

/** Runs the check on a host with the design's LUN, a logical volume and the given device-mapper UUIDs. */
function preflight(uuids: readonly string[], ownFile?: string): ShellResult {
  const host = scratchHost(template('san')(), 'kolab1', '');
  const [, own] = /\((\w+)\) /.exec(host.steps('80-verify.sh', /paths/)) ?? [];
  [`mpath-${own}`, 'LVM-abc', ...uuids].forEach((uuid, at) => host.put(`sys/block/dm-${at}/dm/uuid`, `${uuid}\n`));
  if (ownFile !== undefined) host.put('etc/multipath/conf.d/boot.conf', ownFile);
  return host.run(host.movedSteps('00-preflight.sh', /other multipath/).replace('/sys/', 'sys/'));
}

test('the LUNs of the design pass', () => {
  expect(preflight([])).toMatchObject({ status: 0, output: expect.stringContaining('other multipath') });
});

test.each([
  ['no exception', undefined],
  ['only an alias', `multipaths {\n  multipath {\n    wwid ${BOOT}\n    alias boot\n  }\n}\n`],
  ['an exception in a comment', `blacklist_exceptions {\n  # wwid ${BOOT}\n}\n`],
])('a boot LUN with %s fails', (_, ownFile) => {
  const { status, output } = preflight([`mpath-${BOOT}`, `part1-mpath-${BOOT}`], ownFile);
  expect(output).toContain(`would blacklist these multipath devices: ${BOOT}.`);
  expect(status).toBe(1);
});

test.each([BOOT, `"${BOOT}"`, `"^${BOOT}$"`])('a boot LUN with the exception %s passes', (wwid) => {
  expect(preflight([`mpath-${BOOT}`], `blacklist_exceptions {\n  wwid ${wwid}\n}\n`).status).toBe(0);
});

test.each([
  ['no session', false, 'other', 0],
  ['a session under the name in the design', true, 'same', 0],
  ['a session under another name', true, 'other', 1],
])('the initiator name of a host with %s', (_, hasSession, current, status) => {
  const host = scratchHost(template('san')(), 'kolab1', '');
  host.put('hosts/kolab1/name', '# A comment\nInitiatorName=iqn.2001-04.com.example:same\n');
  host.put('name', `# A comment\nInitiatorName=iqn.2001-04.com.example:${current}\n`);
  if (hasSession) host.put('sys/class/iscsi_session/session1', '');
  const check = host
    .steps('00-preflight.sh', /initiator name/)
    .replace('/sys/', 'sys/')
    .replace('$HOST/etc/iscsi/initiatorname.iscsi', '$HOST/name')
    .replace('/etc/iscsi/initiatorname.iscsi', 'name');
  expect(host.run(`BUNDLE=$PWD\n${check}`).status).toBe(status);
});
