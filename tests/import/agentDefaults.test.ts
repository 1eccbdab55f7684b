// What pcs and crmsh look up in the installed agents. tests/integration/pacemaker/agentDefaults.test.ts asks the real pcs.
import { expect, test } from 'vitest';
import { bundleText } from '../field/inspect.ts';
import { editedFiles } from './editedFiles.ts';
import { completed, importedCluster, importFiles } from './runningCluster.ts';

const primitiveFrom = (command: string): string =>
  /<primitive id="extra"[^]*?(?:<\/primitive>|(?=<primitive))/.exec(
    bundleText(completed(importedCluster({ 'commands.txt': command })), /cib\.xml/),
  )![0];

test.each([
  ['pcs resource create extra controld clone', 'pacemaker', 'controld'],
  ['pcs resource create extra CONTROLD clone', 'pacemaker', 'controld'],
  ['pcs resource create extra ping host_list=192.0.2.254 clone', 'pacemaker', 'ping'],
  ['crm configure primitive extra ocf:controld', 'pacemaker', 'controld'],
  ['crm configure primitive extra Dummy', 'heartbeat', 'Dummy'],
  ['crm configure primitive extra ocf:pacemaker:Dummy', 'pacemaker', 'Dummy'],
])('the bundle of %s has the agent of %s', (command, provider, type) => {
  expect(primitiveFrom(command)).toContain(`provider="${provider}" type="${type}"`);
});

test('a provider that is only assumed is reported', () => {
  const { remarks } = importFiles(editedFiles({ 'commands.txt': 'pcs resource create extra SAPHana' }));
  expect(remarks).toContainEqual({
    place: 'commands.txt:1',
    message: expect.stringContaining('ocf:heartbeat was assumed'),
  });
});

test.each([
  ['pcs resource create extra systemd:cron', ['start 0s 100s', 'stop 0s 100s', 'monitor 60s 100s']],
  ['pcs resource create extra Dummy --no-default-ops', ['monitor 10s 20s']],
  ['pcs resource create extra ocf:own:agent op monitor timeout=7s', ['monitor 60s 7s']],
  ['pcs resource create extra ocf:own:agent', ['monitor 60s']],
  ['crm configure primitive extra Dummy', []],
])('the bundle of %s has the operations %j', (command, expected) => {
  const operations = primitiveFrom(command).matchAll(
    /<op id="\S+" name="(\w+)" interval="(\w+)"(?: timeout="(\w+)")?/g,
  );
  expect(Array.from(operations, (match) => match.slice(1).join(' ').trim())).toEqual(expected);
});

test.each([
  ['crm configure colocation extra -inf: g_db:started ms_data:SLAVE', 'rsc-role="Started" with-rsc-role="Slave"'],
  [
    'crm configure order extra inf: ms_data:Promote g_db:Start',
    'first-action="promote" then="g_db" then-action="start"',
  ],
  ['crm configure order extra inf: ms_data g_db symmetrical=no', 'symmetrical="false"'],
  ['crm configure location extra g_db rule mandatory: #uname eq oak', '<rule id="extra-rule" score="INFINITY">'],
  ['pcs constraint location ms_data rule role=master score=50 #uname eq oak', 'role="Master" score="50"'],
  ['pcs resource create extra Dummy op monitor role=started on-fail=Restart', 'role="Started" on-fail="restart"'],
])('the bundle of %s has the spelling of the schema', (command, expected) => {
  expect(bundleText(completed(importedCluster({ 'commands.txt': command })), /cib\.xml/)).toContain(expected);
});
