import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import type { DiskPlan, ReplicaPlan, ResourcePlan } from '../config/planResource.ts';

/**
 * The metadata of a disk has a fixed number of bitmap slots, and needs one for each peer with a disk (drbdmeta(8), create-md).
 * Before a resource gets more such peers, each of its hosts has a step that tests its metadata, and says how to recreate it.
 *
 * @throws ConfigProblem if the resource also leaves DRBD 8.4.
 */
export function slotSteps(
  before: ResourcePlan | undefined,
  after: ResourcePlan,
  { blankIds }: ChangeContext,
): readonly ChangeStep[] {
  const [old, now] = [before?.replicas ?? [], after.replicas].map((all) => all.filter(hasDisk));
  if (!before || !old || !now || now.length <= Math.max(2, old.length)) return [];
  const { name, resource } = after;
  if (before.resource.generation === '8.4')
    throw new ConfigProblem(
      `The DRBD 8.4 metadata of ${name} has one bitmap slot, also after its conversion, and a further copy needs DRBD 9 and ${now.length - 1} slots. Make two plans. First change only the DRBD version to 9, which converts the metadata. Then add the copy, which recreates it on one host at a time.`,
      resource.id,
      'generation',
    );
  const slots = now.length - 1;
  return old
    .filter(({ replica: { id, serverId } }) => !blankIds.has(serverId) && now.some((one) => one.replica.id === id))
    .map(({ host, replica, disks }) => ({
      ...manualStep('first', {
        title: `Make sure that the metadata of ${name} on ${host} has ${slots} bitmap slots`,
        explanation: `If the check passes, there is nothing to do. Otherwise ${host} would reject the new peer with "Not enough free bitmap slots", and needs new metadata and a full synchronization. Have a backup, and go on only while another replica is up to date. Each further slot takes 32 MiB per TiB of data, so first grow the device with the metadata by that much, rounded up. With internal metadata, the new disk must be as large as the grown ones. Move the services away from ${host} and put it in standby, which interrupts them. Bring it back after the synchronization, before you start on the next host.`,
        hostIds: [replica.serverId],
        manualCommands: [
          '# Only if the check fails:',
          `drbdadm down ${name}`,
          `drbdadm create-md --max-peers=${slots} ${name}`,
          `drbdadm up ${name}`,
          `drbdsetup wait-sync-resource ${name}`,
          `drbdadm status ${name}`,
        ],
        check: [...disks.map((disk) => slotTest(disk, slots)), `! drbdadm dstate ${name} | grep ^Inconsistent`].join(
          ' && ',
        ),
        elementIds: [],
      }),
      rank: -1,
    }));
}

function hasDisk({ replica }: ReplicaPlan): boolean {
  return replica.role !== 'tie-breaker';
}

/** dump-md only reads. It needs --force for a disk that is attached. */
function slotTest({ path, meta }: DiskPlan, slots: number): string {
  const [, device = meta, slot = 'flex-external'] = /^(\S+) \[(\d+)\]$/.exec(meta) ?? [];
  const place = meta === 'internal' ? [path, meta] : [device, slot];
  const dump = shellCommand('drbdmeta', '--force', '-', 'v09', ...place, 'dump-md');
  return `[ "$(${dump} 2>/dev/null | awk '$1 == "max-peers" { print $2 + 0; exit }')" -ge ${slots} ]`;
}
