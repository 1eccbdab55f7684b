import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { managerOn } from '../../src/core/resources/managerOn.ts';
import { outOfService } from '../../src/kinds/drbd/generate/runbook/outOfService.ts';
import { Replica, Resource } from '../../src/kinds/drbd/index.ts';
import { primariesOf } from '../../src/kinds/drbd/simulation/primaries.ts';
import type { Guest } from '../hosts/guest.ts';
import { LabError, waitFor } from '../support/system.ts';
import { stateOf, type NextEvent } from './playEvents.ts';
import { awaitVerification } from './runbook.ts';
import { guestOf, type Lab } from './stage.ts';

/** Makes the standby of a single-primary DRBD 8.4 resource diverge, and follows 95-split-brain-recovery.md with it as the victim. */
export function splitBrainEvents(lab: Lab): readonly NextEvent[] {
  const { index, simulation, view } = stateOf(lab);
  const resource = index
    .all(Resource)
    .find(({ mode, generation }) => mode === 'single-primary' && generation === '8.4');
  if (!resource) throw new LabError('The fault split-brain requires a single-primary resource of DRBD 8.4.');
  const name = resource.resourceName;
  const [primaryId = ''] = primariesOf(resource, simulation);
  const survivor = guestOf(lab, primaryId);
  const victim = guestOf(
    lab,
    index.by(Replica, 'resourceId', resource.id).find(({ serverId }) => serverId !== primaryId)?.serverId ?? '',
  );
  const { leave, back } = outOfService(victim.name, name, managerOn(primaryId, view.managers)) ?? {};
  const firstBlock = `dd if="$(drbdadm sh-ll-dev ${name} | head -n 1)" bs=512 count=1 iflag=direct status=none`;
  const cause = async (): Promise<void> => {
    await survivor.run(`${leave} && crm_resource --wait`);
    // Fencing and the outdated disk prevent a split brain, so both have to be overridden.
    await victim.run(`set -e
drbdadm new-resource ${name}
drbdadm new-minor ${name}
drbdadm attach ${name}
drbdadm disk-options --fencing=dont-care ${name}
drbdadm primary --force ${name}
echo diverged | dd of="$(drbdadm sh-dev ${name} | head -n 1)" conv=fsync status=none
udevadm settle
drbdadm secondary ${name}
drbdadm adjust ${name}`);
    // The kernel logs this when the handler that mails root has returned.
    await until(victim, 'the split brain to be reported', "dmesg | grep 'drbdadm split-brain .* exit code'");
    await victim.run(await discardCommands(lab, name));
    await survivor.run(`[ "$(drbdadm cstate ${name} | head -n 1)" != StandAlone ] || drbdadm connect ${name}`);
    await until(victim, 'the resynchronization', `! drbdadm dstate ${name} | grep -vx UpToDate/UpToDate`);
    await survivor.run(`${back} && crm_resource --wait`);
    await awaitVerification(victim);
  };
  return [
    (before) => ({
      title: `Split brain of ${name}, and recovery of ${victim.name}`,
      outcomes: [before],
      cause,
      measure: async () => {
        const observed = (await victim.run(firstBlock)).includes('diverged') ? 'kept' : 'discarded';
        return [{ subject: 'The write of the victim', expected: 'discarded', observed }];
      },
    }),
  ];
}

function until(guest: Guest, what: string, test: string): Promise<void> {
  return waitFor(what, 600, async () => (await guest.attempt(`sleep 2; ${test}`, { seconds: 60 })).ok);
}

async function discardCommands({ folder }: Lab, name: string): Promise<string> {
  const page = await readFile(join(folder, 'bundle/runbook/95-split-brain-recovery.md'), 'utf8');
  const block = page.split(/```(?:sh)?/).find((part) => part.includes(`--discard-my-data ${name}\n`));
  if (block === undefined) throw new LabError(`The recovery page has no commands for ${name}.`);
  return `set -e${block}`;
}
