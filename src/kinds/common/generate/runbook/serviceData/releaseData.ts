import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { areBindsInFstab } from '../../../model/services/dataBinds.ts';
import { isBelow } from '../../../model/storage/dataMount.ts';
import { Server } from '../../../model/elements/index.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { isMountedAtBoot } from '../../config/fstabLines.ts';
import { boundDirectories } from './bindSteps.ts';
import { dataPlaces, type DataPlace } from './dataPlaces.ts';

/** What keeps the packages on one host away from data that another host is using. */
export interface DataRelease {
  /** The mount points through which a package would reach the data. */
  readonly directories: readonly string[];
  readonly commands: readonly string[];
}

/**
 * For each host that keeps the data of cluster services mounted while it is a standby. The mask lasts until the reboot, and keeps package
 * scripts from starting the services. Some scripts also work in the data directories, whose mounts outlast the unit that required them.
 * systemctl(1) takes a path as the name of its mount unit.
 */
export function dataReleases(context: ViewContext): ReadonlyMap<ElementId, DataRelease> {
  const { index } = context;
  const places = dataPlaces(context).filter(
    ({ mount, mountedBy }) => mountedBy === 'cluster' && isMountedAtBoot(mount, index),
  );
  const releases = [...groupBy(places, ({ hostId }) => hostId)].map(([hostId, own]) => {
    const units = own.flatMap(({ service }) => {
      const { daemon, companions } = workloadOf(service, index.design.targetOs);
      return daemon === undefined ? [] : [daemon, ...companions];
    });
    const directories = [...new Set(own.flatMap((place) => exposedDirectories(place, context)))].sort();
    const commands = [
      ...(units.length === 0 ? [] : [`systemctl mask --runtime ${[...new Set(units)].sort().join(' ')}`]),
      ...(directories.length === 0 ? [] : [`systemctl stop ${directories.map(quoteShell).join(' ')}`]),
    ];
    return [hostId, { directories, commands }] as const;
  });
  return new Map(releases.filter(([, { commands }]) => commands.length > 0));
}

/** The bind mounts that the cluster does not unmount, and the mount itself if it holds a directory of the package. */
function exposedDirectories(place: DataPlace, context: ViewContext): readonly string[] {
  const { service, mount } = place;
  const { directories } = workloadOf(service, context.index.design.targetOs);
  const isDirect = directories.some((directory) => isBelow(directory, mount.path) || isBelow(mount.path, directory));
  return [
    ...(areBindsInFstab(service, mount, context.index) ? boundDirectories(place, context) : []),
    ...(isDirect ? [mount.path] : []),
  ];
}

/** The rolling update section with the commands of `dataReleases`. */
export function releaseSections(context: ViewContext): readonly RunbookSection[] {
  const releases = [...dataReleases(context)];
  if (releases.length === 0) return [];
  const text = `## Services on storage that every host mounts

**On a standby host, a package can start one of these services or change its data directories, which can corrupt the data.** Exclude
their packages from automatic updates. After the host has left its cluster, mask the services until the reboot, and unmount their
directories. Do not update if a command fails.
`;
  const lines = releases.flatMap(([hostId, { commands }]) =>
    commands.flatMap((command) => linesOf(`    ${context.index.find(Server, hostId)?.hostName}# ${command}`, hostId)),
  );
  return [{ page: 'update', topic: 'services', lines: [...linesOf(text), ...lines] }];
}
