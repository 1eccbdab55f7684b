import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { printSize } from '#core/model/size.ts';
import { quoteShell } from '#formats/shell.ts';
import { Disk, Filesystem, volumeGroupOn } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { drbdDevice } from '../../model/drbdDevice.ts';
import type { Volume } from '../../model/elements.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { serversOf, withDisk } from '../runbook/resourceHosts.ts';
import type { Repair } from './findRepair.ts';

const NO_UNDO = 'Storage is never shrunk.';

/** How long the check waits for the added space to synchronize, in seconds. */
const SYNC_WAIT = 3_600;

/**
 * Grows a volume while it is in use: its backing devices, then DRBD, then the filesystem (DRBD user's guide, Growing online).
 * DRBD has the size of its smallest backing device.
 */
export function growSteps(volume: Volume, plan: ResourcePlan, { before, after }: ChangeContext): readonly ChangeStep[] {
  const disks = withDisk(plan).flatMap(
    ({ replica }) =>
      after.index.find(Disk, replica.disks.find(({ volumeId }) => volumeId === volume.id)?.backingId) ?? [],
  );
  const entered = disks.filter(
    ({ id, size }) => size !== undefined && before.index.get(id) && before.index.find(Disk, id)?.size === undefined,
  );
  if (entered.length > 0) return entered.map(unknownSizeStep);
  const oldSize = ({ id, size }: Disk): number => before.index.find(Disk, id)?.size ?? size ?? 0;
  const backing = disks.flatMap((disk) => ((disk.size ?? 0) > oldSize(disk) ? backingStep(disk, disk.size ?? 0) : []));
  const size = Math.min(...disks.map((disk) => disk.size ?? 0));
  if (backing.length === 0 || disks.length < withDisk(plan).length || size <= Math.min(...disks.map(oldSize)))
    return backing;
  const { name, resource } = plan;
  const hostIds = serversOf(withDisk(plan));
  const device = drbdDevice(volume);
  // The bitmap of each peer takes 1/32768 of the device, and the rest of the metadata less than 2 MiB.
  const leastSectors = Math.floor((size * (1 - (plan.replicas.length * 2) / 32_768) - 2 * 1_024 ** 2) / 512);
  const isGrown = `[ "$(cat /sys/class/block/drbd${volume.minor}/size)" -ge ${leastSectors} ]`;
  const isInSync = `${isGrown} && ! drbdadm dstate ${name} | grep Inconsistent`;
  const common = {
    phase: 'storage',
    stage: 'drbd-resize',
    impact: 'none',
    undo: NO_UNDO,
    elementIds: [resource.id, volume.id],
  } as const;
  const resize: ChangeStep = {
    ...common,
    rank: 1,
    title: `Grow ${device} of ${name} to the size of its backing devices`,
    impact: 'degraded',
    explanation: 'A replica is inconsistent until the added space is synchronized, and cannot take over in that time.',
    hostIds: hostIds.slice(0, 1),
    commands: [`drbdadm resize ${name}/${volume.number}`],
    check: `wait_for ${SYNC_WAIT} ${quoteShell(isInSync)} 'the added space to synchronize'`,
  };
  const group: ChangeStep = {
    ...common,
    rank: 2,
    title: `Grow the physical volume ${device}`,
    explanation: 'This is done on the primary. The logical volumes keep their sizes.',
    hostIds,
    done: `! drbdadm role ${name} | grep '^Primary'`,
    commands: [`pvresize ${device}`],
    check: `! drbdadm role ${name} | grep '^Primary' >/dev/null || pvs ${device} >/dev/null`,
  };
  const filesystems = after.index.by(Filesystem, 'backingId', volume.id).map(({ id, fsType }): ChangeStep => {
    const step = { title: `Grow the ${fsType} filesystem on ${device}`, hostIds, elementIds: [id] };
    if (fsType === 'ocfs2')
      return manualStep('last', { ...step, explanation: `Run tunefs.ocfs2 -S ${device} on one node.` });
    const explanation = 'This is done on the host that has it mounted.';
    return {
      ...common,
      ...step,
      rank: 2,
      explanation,
      commands: [`grow_filesystem ${device} ${fsType}`],
      check: `fills_device ${device}`,
    };
  });
  return [...backing, resize, ...(volumeGroupOn(volume) === '' ? filesystems : [group])];
}

/** The growth of a volume after a replacement, if a disk that keeps its data grows too. */
export function laterGrowth(volume: Volume, { plan, diskIds }: Repair, context: ChangeContext): readonly ChangeStep[] {
  const steps = growSteps(volume, plan, context).filter(({ elementIds: [id = ''] }) => !diskIds.includes(id));
  if (!steps.some(({ rank }) => rank === 1) || steps[0]?.rank === 1) return [];
  const step = manualStep('last', {
    title: `Grow ${drbdDevice(volume)} of ${plan.name} by hand`,
    explanation: `The script does not grow a volume in the same plan as a replacement. ${steps.map(({ title }) => `${title}.`).join(' ')} Resize DRBD and the layers above it on the primary.`,
    hostIds: serversOf(withDisk(plan)),
    elementIds: steps.flatMap(({ elementIds }) => elementIds).filter((id) => context.after.index.find(Disk, id)),
  });
  return [{ ...step, manualCommands: steps.flatMap(({ commands }) => commands) }];
}

/** Growth cannot be undone, so a size that may only describe the disk does not cause it. */
function unknownSizeStep({ id, serverId, device, size = 0 }: Disk): ChangeStep {
  return manualStep('last', {
    title: `Check that ${device} has ${printSize(size)}`,
    explanation:
      'Its current size is unknown, so the plan does not grow it. To grow it, enter its size in the current state, or collect the configuration with the script, which records the size. Then plan again.',
    hostIds: [serverId],
    elementIds: [id],
  });
}

function backingStep({ id, serverId, device }: Disk, size: number): ChangeStep {
  const word = quoteShell(device);
  const check = `[ "$(blockdev --getsize64 ${word})" -ge ${size} ]`;
  const step = { title: `Grow ${device} to ${printSize(size)}`, hostIds: [serverId], check, elementIds: [id] };
  if (!/^\/dev\/(?!disk\/|md\/)[^/]+\/[^/]+$/.test(device))
    return manualStep('first', {
      ...step,
      explanation:
        'It is not a logical volume, so enlarge it where it is provided, and let the host read its new size.',
    });
  return {
    ...step,
    phase: 'storage',
    stage: 'drbd-resize',
    impact: 'none',
    done: check,
    commands: [`lvextend --size ${Math.ceil(size / 1_024)}k ${word}`],
    undo: NO_UNDO,
  };
}
