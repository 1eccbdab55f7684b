import type { ConfigFile } from '#bundle/files/configFragment.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { HostFact } from '#bundle/runbook/hostFact.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { sha256 } from '#formats/sha256.ts';
import { quoteShell } from '#formats/shell.ts';
import { filesystemStateKey } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { strToU8 } from 'fflate';
import { prepareScript } from '../config/prepareScript.ts';
import { brickStep, mountStep } from '../runbook/brickSteps.ts';
import type { NewBrick } from './layoutChange.ts';
import { command } from './command.ts';

/** Each new disk has its own script, because the script of the whole host would also mount the existing bricks. */
export function prepareScriptOf({ device }: NewBrick, host = '$HOST'): string {
  return `hosts/${host}/gluster-prepare-${sha256(strToU8(device)).slice(0, 8)}.sh`;
}

/** The empty directory or, if it replaces the mounted one, the formatted disk of a new brick. */
export function brickDirectory(path: string): HostFact {
  return { name: `brick ${path}` };
}

/** The steps that provide the empty directories of new bricks, and the scripts that they run. */
export function diskSteps(
  bricks: readonly NewBrick[],
  { after }: ChangeContext,
): { readonly steps: readonly ChangeStep[]; readonly files: readonly ConfigFile[] } {
  const onNewDisks = bricks.filter(({ site }) => site !== 'directory');
  const disks = [...groupBy(onNewDisks, ({ brick }) => brick.backingId).values()];
  return {
    steps: [...disks.flatMap(newDiskSteps), ...bricks.filter(({ site }) => site === 'directory').map(directoryStep)],
    files: disks.map((same) => ({
      path: prepareScriptOf(same[0], after.hostNames.get(same[0].brick.serverId)),
      executable: true,
      lines: prepareScript(same, same[0].brick.serverId),
    })),
  };
}

function newDiskSteps(bricks: readonly [NewBrick, ...NewBrick[]]): readonly ChangeStep[] {
  const [first] = bricks;
  const { brick, device, mountPoint, site } = first;
  const isSwap = site === 'swapped-disk';
  const script = prepareScriptOf(first);
  const format = brickStep(brick.serverId, first, script);
  const isFree = isSwap
    ? command('gluster_need_own_mount', mountPoint, brick.path)
    : command('gluster_need_mount_point', device, mountPoint);
  const steps: ChangeStep[] = [
    {
      phase: 'preflight',
      stage: 'disks',
      title: `Check that ${mountPoint} ${isSwap ? 'holds only the brick' : 'is unused'}`,
      impact: 'none',
      hostIds: [brick.serverId],
      commands: [isFree],
      check: isFree,
      undo: 'It changes nothing.',
      elementIds: [],
    },
    fromRunbook(
      {
        ...format,
        // The runbook accepts an existing filesystem of the right type, which here could hold someone else's data.
        done: `${deployedTestCommand(filesystemStateKey(device))} && { ${format.done}; }`,
        elementIds: brick.backingId === undefined ? [] : [brick.backingId],
      },
      'The filesystem is kept.',
    ),
  ];
  const provides = bricks.map((one) => brickDirectory(one.brick.path));
  if (isSwap) return steps.map((step) => ({ ...step, provides }));
  const mount = { ...mountStep(brick.serverId, bricks, script), title: `Mount ${device} on ${mountPoint}` };
  const undo = [
    command('gluster_need_unused', ...bricks.map(({ text }) => text)),
    command('gluster_unmount', mountPoint),
  ];
  return [...steps, { ...fromRunbook({ ...mount, elementIds: [] }, undo), provides }];
}

function directoryStep({ brick, mountPoint }: NewBrick): ChangeStep {
  const path = quoteShell(brick.path);
  const isOnDisk = command('gluster_need_on_mount', brick.path, mountPoint);
  return {
    phase: 'storage',
    stage: 'mount-bricks',
    title: `Create the directory ${brick.path}`,
    impact: 'none',
    hostIds: [brick.serverId],
    // "commit force" does not refuse a directory on the root filesystem.
    commands: [isOnDisk, `mkdir -p ${path}`],
    check: `[ -d ${path} ] && ${isOnDisk}`,
    provides: [brickDirectory(brick.path)],
    undo: 'The directory is kept.',
    elementIds: [],
  };
}
