import { recordDeployed, wasDeployed } from '../../../../bundle/runbook/deployedState.ts';
import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import { quoteShell } from '../../../../formats/shell.ts';
import type { Filesystem } from '../../model/elements/index.ts';
import { inodeShareOptions } from '../../model/inodeShareOptions.ts';

/** A filesystem that the runbook makes, and how. */
export interface NewFilesystem extends Pick<RunbookStep, 'phase' | 'stage' | 'hostIds' | 'run' | 'elementIds'> {
  /** As blkid(8) and mkfs(8) name it. */
  readonly type: string;
  readonly device: string;
  /** The word that CONFIRM has to hold. */
  readonly name: string;
  /** What is destroyed if something is there already. Left out: what is on the device. */
  readonly what?: string;
  /** What hosts remember it by for good once it was made; for devices that other hosts may use. */
  readonly thing?: string;
}

/** The step that makes a filesystem. It is done where blkid(8) finds one of that type on the device itself, past its cache. */
export function formatStep({ type, device, name, what, thing, ...step }: NewFilesystem): RunbookStep {
  const isThere = `[ "$(blkid -p -s TYPE -o value ${quoteShell(device)})" = ${type} ]`;
  // Later the device may be in use on another host, where this one cannot see what is on it.
  const test =
    thing === undefined ? isThere : `${isThere} || { ${wasDeployed(thing)} && ! is_blank ${quoteShell(device)}; }`;
  return {
    ...step,
    title: `Create ${type} on ${device}`,
    done: test,
    destroys: { name, what: what ?? `Destroys all data on ${device}` },
    check: thing === undefined ? test : `{ ${test}; } && ${recordDeployed(thing)}`,
  };
}

/** What hosts remember a filesystem by: where it lies, whichever name and type a later design gives it. */
export function filesystemStateKey(device: string): string {
  return `filesystem on ${device}`;
}

/** The line of shell that makes ext4 or XFS; undefined for the other filesystems, which only a cluster can make and mount. */
export function mkfsLine(filesystem: Filesystem, device: string): string | undefined {
  const { fsType } = filesystem;
  if (fsType !== 'xfs' && fsType !== 'ext4') return undefined;
  return [`mkfs.${fsType}`, ...inodeShareOptions(filesystem), device].map(quoteShell).join(' ');
}
