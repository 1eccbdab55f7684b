import { setTimeout as sleep } from 'node:timers/promises';
import { PHASES } from '../../src/bundle/runbook/phases.ts';
import type { Guest } from '../hosts/guest.ts';
import { HEALTH_LEVELS, type HealthLevel } from '../plan/faultPlan.ts';
import { waitFor } from '../support/system.ts';
import { BUNDLE } from './runbook.ts';
import type { Check } from './stage.ts';

/** Emulated hosts need longer than the default limit of the check. */
const HEALTH = `QUORATE_HEALTH_SECONDS=20 ${BUNDLE}/runbook/${PHASES.verify.file} --health`;

/** Cleans up after a repair, as an administrator does. The services must have recovered without that. */
export async function cleanUpFailures(guests: readonly Guest[]): Promise<void> {
  const node = guests.find(({ isRunning, plan }) => isRunning && plan.isClusterNode);
  if (!node) return;
  await waitFor('the services to recover', 900, async () => {
    await sleep(5000);
    return /^(?:OK|WARNING) - (?!.*(?:offline|unclean))/.test((await node.attempt(HEALTH, { seconds: 60 })).stdout);
  });
  await node.run('crm_resource --cleanup');
}

/** Runs the health check on the running guests. The worst answer must be the expected one. Their lines follow as measurements. */
export async function healthChecks(
  guests: readonly Guest[],
  expected: HealthLevel,
  when = '',
): Promise<readonly Check[]> {
  const answers = await Promise.all(
    guests
      .filter(({ isRunning }) => isRunning)
      .map(async (guest) => {
        const { stdout } = await guest.attempt(`${HEALTH}; echo $?`, {
          seconds: 60,
        });
        const [line = '', status, rest] = stdout.split('\n');
        const level = HEALTH_LEVELS.findIndex(
          (name, at) => line.startsWith(`${name} - `) && status === String(at) && !rest,
        );
        return { name: guest.name, line: line || 'no answer', level: level === -1 ? HEALTH_LEVELS.length : level };
      }),
  );
  const worst = HEALTH_LEVELS[Math.max(...answers.map(({ level }) => level))];
  const observed = worst === expected ? worst : answers.map(({ line }) => line).join(' / ');
  return [
    { subject: `Health${when}`, expected, observed },
    ...answers.flatMap(({ name, line, level }) =>
      level === 0 ? [] : { subject: `Health of ${name}${when}`, observed: line },
    ),
  ];
}
