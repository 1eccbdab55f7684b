import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { TARGET_OS } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Server } from '../../../model/elements/index.ts';
import { systemFamily } from '../../../model/system/targetSystems.ts';
import { isEnabledCheck } from './isEnabledCheck.ts';

/** Free space for packages and their logs, in MiB. This exceeds what any design needs. */
const ROOM = 1024;

/** Checks the target OS and sets up time synchronization, on which logs, tickets and certificates depend. */
export function systemSteps(index: DesignIndex): readonly RunbookStep[] {
  const { targetOs } = index.design;
  const hostIds = index.all(Server).map(({ id }) => id);
  const clock = systemFamily(targetOs) === 'debian' ? 'chrony' : 'chronyd';
  const common = { hostIds, elementIds: [] };
  return [
    {
      ...common,
      phase: 'preflight',
      stage: 'target-os',
      title: `Check that the operating system is ${TARGET_OS[targetOs]}`,
      requires: `Install ${TARGET_OS[targetOs]}, and set the hostname (uname -n) to the one in the design.`,
      run: `need_system ${targetOs.replace(/-(?=\d)/, ' ')}`,
    },
    {
      ...common,
      phase: 'preflight',
      stage: 'free-space',
      title: 'Check free disk space for packages',
      requires: `Keep ${ROOM} MiB free in /usr and /var.`,
      run: `need_free_space ${ROOM}`,
    },
    {
      ...common,
      phase: 'preflight',
      stage: 'clock',
      title: 'Check time synchronization',
      requires: 'Make an NTP server reachable. The preflight only warns if the clock is not synchronized yet.',
      run: 'warn_of_free_clock',
    },
    {
      ...common,
      phase: 'preflight',
      stage: 'automatic-updates',
      title: 'Check for automatic updates',
      requires: 'Turn off automatic updates, and automatic restarts by needrestart.',
      run: 'need_manual_updates',
    },
    {
      ...common,
      phase: 'packages',
      stage: 'clock',
      title: 'Enable time synchronization (NTP)',
      done: isEnabledCheck(clock),
      run: `systemctl enable --now ${clock}`,
    },
    {
      ...common,
      phase: 'network',
      stage: 'clock',
      title: 'Check that the clock is synchronized',
      run: 'await_clock',
    },
  ];
}
