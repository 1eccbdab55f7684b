import { expect, test } from 'vitest';
import { readPhases } from './failoverPhases.ts';

const JOURNAL = [
  '103.0 bob corosync[159]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)',
  '106.5 bob corosync[159]:   [TOTEM ] A new membership (2.1f) was formed. Members left: 1',
  '121.5 bob pacemaker-controld[195]:  notice: Peer alice was terminated (reboot) by bob',
  '125.0 bob pacemaker-controld[195]:  notice: Result of promote operation for p_drbd_pgdata on bob: ok',
  '129.0 bob pacemaker-controld[195]:  notice: Result of start operation for p_fs_pgdata on bob: ok',
  '131.0 bob pacemaker-controld[195]:  notice: Result of start operation for p_ip_pgdata on bob: ok',
  '140.0 bob pacemaker-controld[195]:  notice: Result of start operation for p_postgresql on bob: ok',
];

test('each phase runs from the end of the previous one to its last log message', () => {
  expect(Object.fromEntries(readPhases(JOURNAL.join('\n'), 100))).toEqual({
    detection: 3,
    membership: 3.5,
    fencing: 15,
    promotion: 3.5,
    mount: 4,
    start: 11,
  });
});

test('a phase without a log message is left out, and its time counts for the next one', () => {
  const phases = readPhases(JOURNAL.filter((line) => !line.includes('promote')).join('\n'), 100);
  expect([phases.has('promotion'), phases.get('mount')]).toEqual([false, 7.5]);
});
