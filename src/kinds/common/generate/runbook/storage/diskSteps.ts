import { recordSteps, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Disk, Filesystem, Mount } from '../../../model/elements/index.ts';
import { formatBytes } from '../../../model/values/formatBytes.ts';
import { isMountedAtBoot } from '../../config/fstabLines.ts';
import { LVM_FILE, rawDisks } from '../../config/lvmLocalConf.ts';
import { rebuildInitramfs } from '../servers/rebuildInitramfs.ts';
import { filesystemStateKey, formatStep, mkfsLine } from './formatStep.ts';

/**
 * Checks that data disks exist, are large enough and are empty, and creates the filesystems that are directly on them.
 */
export function diskSteps({ index }: Pick<ViewContext, 'index'>): readonly RunbookStep[] {
  const disks = index.all(Disk).filter(({ purpose, device }) => purpose === 'data' && isPlainPath(device));
  return [
    ...disks.map(lookStep),
    ...emptyDisks(disks),
    ...hidingSteps(index),
    ...disks.flatMap((disk) =>
      index.by(Filesystem, 'backingId', disk.id).flatMap((filesystem) => {
        const mount = index.by(Mount, 'sourceId', filesystem.id).find((one) => isMountedAtBoot(one, index));
        return mount ? stepsOf(disk, filesystem, mount) : [];
      }),
    ),
  ];
}

/** The initramfs can activate volume groups before the root filesystem is mounted. */
function hidingSteps(index: DesignIndex): readonly RunbookStep[] {
  return rawDisks(index).map(({ id, serverId }) => ({
    ...rebuildInitramfs([`/${LVM_FILE}`], index.design.targetOs),
    title: 'Rebuild the initramfs with the LVM filter',
    hostIds: [serverId],
    elementIds: [id],
  }));
}

function lookStep(disk: Disk): RunbookStep {
  const { id, serverId, device, size } = disk;
  const volume = /^\/dev\/([^/]+)\/([^/]+)$/.exec(device);
  const isVolume = volume !== null && !['disk', 'mapper', 'md'].includes(volume[1] ?? '');
  const least = size === undefined ? '' : ` with at least ${size} bytes (${formatBytes(size)})`;
  const hint = isVolume ? [`Create it first: lvcreate -n ${volume[2]} -L <size> ${volume[1]}`] : [];
  return {
    phase: 'preflight',
    stage: 'disks',
    title: `Check that ${device} exists${isToBeEmpty(disk) ? ' and is empty' : ''}`,
    requires: `Provide the ${isToBeEmpty(disk) ? 'empty ' : ''}${isVolume ? 'logical volume' : 'block device'} ${device}${least}.`,
    hostIds: [serverId],
    run: [
      shellCommand('need_disk', device, size ?? 0, ...hint),
      ...(isToBeEmpty(disk) ? [emptyTest(device)] : []),
    ].join('\n'),
    elementIds: [id],
  };
}

/** Records the disks that were found empty, before anything is written to them. */
function emptyDisks(disks: readonly Disk[]): readonly RunbookStep[] {
  const servers = [...new Set(disks.map(({ serverId }) => serverId))];
  return servers.flatMap((serverId) => {
    const own = disks.filter((disk) => disk.serverId === serverId && isToBeEmpty(disk));
    return recordSteps({
      phase: 'files',
      title: 'Record which disks were empty',
      hostIds: [serverId],
      things: own.map(({ device }) => diskThing(device)),
      elementIds: own.map(({ id }) => id),
    });
  });
}

export function isToBeEmpty({ content }: Disk): boolean {
  return content === undefined || content === 'empty';
}

function diskThing(device: string): string {
  return `disk ${device}`;
}

/** A shell check that the disk is empty. It is skipped on later runs, when the disk holds what the runbook created. */
function emptyTest(device: string): string {
  return `${deployedTestCommand(diskThing(device))} || need_empty ${quoteShell(device)}`;
}

function stepsOf(disk: Disk, filesystem: Filesystem, mount: Mount): RunbookStep[] {
  const { serverId, device } = disk;
  const run = mkfsLine(filesystem, device);
  if (run === undefined) return [];
  return [
    formatStep({
      phase: 'storage',
      stage: 'filesystem',
      hostIds: [serverId],
      type: filesystem.fsType,
      device,
      name: device,
      thing: filesystemStateKey(device),
      ownMount: isToBeEmpty(disk) ? mount.path : undefined,
      run,
      elementIds: [filesystem.id],
    }),
  ];
}
