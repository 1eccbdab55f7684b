import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { DataPlace } from './dataPlaces.ts';

interface Write extends Pick<RunbookStep, 'title' | 'run'> {
  readonly stage: 'create-data' | 'copy-data';
  /** The file in the state folder that records the write. The mount itself may later be on another server. */
  readonly marker: string;
}

/**
 * A step that writes the initial data of a service to its mount. drbd-reactor and the switchover script start the service
 * together with the mount, so for them the step runs earlier and mounts the filesystem itself.
 */
export function writeOnce(
  { mount, hostId, mountedBy }: DataPlace,
  { paths }: ViewContext,
  { stage, title, marker, run }: Write,
): Omit<RunbookStep, 'hostIds' | 'elementIds'> {
  const point = quoteShell(mount.path);
  const file = `"$STATE/$DESIGN/${marker}"`;
  const common = { stage, title, done: `[ -e ${file} ]` };
  const record = `leave_marker ${quoteShell(marker)}`;
  if (mountedBy !== 'hand') {
    return { ...common, phase: 'clients', run: `need_initial_mount ${point}\n${run}\n${record}` };
  }
  const device = paths.systemPath(mount.sourceId, hostId)?.device ?? '';
  const why = `cannot mount ${device} on this host. If it is in use on another host, move ${mount.path} to this host (with drbd-reactorctl evict or the switchover script), then run this script again`;
  return {
    ...common,
    phase: 'shared-storage',
    run: `(
  if ! mountpoint -q ${point}; then
    mkdir -p ${point}
    mount ${quoteShell(device)} ${point} || fail ${quoteShell(why)}
    trap ${quoteShell(`umount ${point}`)} EXIT
  fi
  ${run.replaceAll('\n', '\n  ')}
)
${record}`,
  };
}
