import { deployedTestCommand, recordDeployedCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { Filesystem } from '../../../model/elements/index.ts';
import { inodeShareOptions } from '../../../model/storage/inodeShareOptions.ts';

export interface NewFilesystem extends Pick<RunbookStep, 'phase' | 'stage' | 'hostIds' | 'run' | 'elementIds'> {
  /** The filesystem type, as blkid(8) and mkfs(8) name it. */
  readonly type: string;
  readonly device: string;
  /** The name that the CONFIRM environment variable must contain before the script creates this filesystem. */
  readonly name: string;
  /** The warning that the administrator must confirm. Default: all data on the device is destroyed. */
  readonly what?: string;
  /** The key that is recorded in the host's deployment state after creation, for devices that other hosts can use. */
  readonly thing?: string;
  /** For a disk that was to be empty: where it is mounted. A filesystem on it that is neither recorded nor mounted there is someone else's. */
  readonly ownMount?: string | undefined;
}

/**
 * The step that creates a filesystem. It is skipped if blkid(8), bypassing its cache, finds that type on the device. It stops unless the
 * device is empty, even when confirmed: since the preflight, a reboot may have given its name to another disk.
 */
export function formatStep({ type, device, name, what, thing, ownMount, run, ...step }: NewFilesystem): RunbookStep {
  const test = shellCommand('has_filesystem', device, type, ...(thing === undefined ? [] : [thing]));
  const isOwn = (point: string): string =>
    `{ ${deployedTestCommand(filesystemStateKey(device))} || ${shellCommand('findmnt', '-S', device, '-M', point)}; }`;
  return {
    ...step,
    title: `Create ${type} on ${device}`,
    done: ownMount === undefined ? test : `${test} &&\n${isOwn(ownMount)}`,
    run: `${shellCommand('need_empty', device)}\n${run}`,
    destroys: { name, what: what ?? `Destroys all data on ${device}` },
    check: thing === undefined ? test : `${test} && ${recordDeployedCommand(thing)}`,
  };
}

/** The state key of a filesystem. It depends only on the device, so it survives a change of name or type. */
export function filesystemStateKey(device: string): string {
  return `filesystem on ${device}`;
}

/** The mkfs command for ext4 or XFS. Undefined for cluster filesystems, which only a cluster can create and mount. */
export function mkfsLine(filesystem: Filesystem, device: string): string | undefined {
  const { fsType } = filesystem;
  if (fsType !== 'xfs' && fsType !== 'ext4') return undefined;
  return [`mkfs.${fsType}`, ...inodeShareOptions(filesystem), device].map(quoteShell).join(' ');
}
