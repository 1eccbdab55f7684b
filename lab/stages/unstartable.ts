import { setTimeout as sleep } from 'node:timers/promises';
import { placementOf } from '../../src/core/model/simulationState.ts';
import { shellCommand } from '../../src/formats/shell.ts';
import { afterEvent } from '../plan/faultPlan.ts';
import { progress, waitFor } from '../support/system.ts';
import { healthChecks } from './health.ts';
import { stateOf, type NextEvent } from './playEvents.ts';
import { guestOf, type Check, type Lab } from './stage.ts';

const WAIT_SECONDS = 600;

/**
 * Keeps the first service that fails over from starting on its standby server, and lets Pacemaker try it there. The warning
 * must last, and nothing may move, until the service is repaired and its failure is cleaned up.
 */
export function unstartableEvents(lab: Lab): readonly NextEvent[] {
  const resource = stateOf(lab).managed.find(
    ({ agent, form, serverIds }) => agent.standard === 'systemd' && form.type === 'member' && serverIds.length > 1,
  );
  if (resource?.form.type !== 'member' || !lab.guests.some(({ plan }) => plan.isClusterNode)) return [];
  const { id, title, serverIds, agent, form } = resource;
  const folder = `/run/systemd/system/${agent.type.replace(/\.service$/, '')}.service.d`;
  const dropIn = `${folder}/quorate-lab.conf`;
  const event: NextEvent = (before) => {
    const [activeId = ''] = placementOf(before.simulation, id).startedOn;
    const active = guestOf(lab, activeId);
    const standby = guestOf(lab, serverIds.find((one) => one !== activeId) ?? '');
    const ask = async (command: string): Promise<string> => (await active.attempt(command)).stdout.trim();
    const startTime = (): Promise<string> =>
      ask(shellCommand('systemctl', 'show', '--property', 'ActiveEnterTimestamp', '--value', agent.type));
    const failCount = shellCommand('crm_failcount', '--query', '--quiet', '--resource', id, '--node', standby.name);
    let checks: readonly Check[] = [];
    return {
      title: `Keep ${title} from starting on ${standby.name} for ${WAIT_SECONDS / 60} minutes`,
      outcomes: [before],
      cause: async () => {
        await standby.run(
          `${shellCommand('mkdir', '-p', folder)} && printf '[Service]\\nRestart=no\\nExecStartPre=/bin/false\\n' >${shellCommand(dropIn)} && systemctl daemon-reload`,
        );
        // Unlike standby mode, a move keeps the replica of the active server running.
        await active.run(shellCommand('crm_resource', '--move', '--resource', form.group, '--node', standby.name));
        await waitFor('the start to fail', 900, async () => (await ask(failCount)) === 'INFINITY');
        await active.run(shellCommand('crm_resource', '--clear', '--resource', form.group));
        await waitFor(`${title} to return`, 900, async () => {
          await sleep(5000);
          return (await ask(shellCommand('systemctl', 'is-active', agent.type))) === 'active';
        });
        const started = await startTime();
        progress(`    ${title} is back on ${active.name}. Waiting ${WAIT_SECONDS} s`);
        await sleep(WAIT_SECONDS * 1000);
        checks = [
          ...(await healthChecks(lab.guests, 'WARNING', ' before the repair')),
          { subject: `Fail count on ${standby.name}`, expected: 'INFINITY', observed: await ask(failCount) },
          { subject: `${title} runs on ${active.name} since`, expected: started, observed: await startTime() },
        ];
        await standby.run(`${shellCommand('rm', dropIn)} && systemctl daemon-reload`);
        await active.run('crm_resource --cleanup');
      },
      // The failed start is expected, as on a server that has failed.
      passesThrough: [afterEvent(before, { type: 'fail', elementId: standby.plan.id })],
      isOutageAllowed: true,
      measure: () => Promise.resolve(checks),
    };
  };
  return [event];
}
