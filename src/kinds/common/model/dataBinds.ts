import type { TargetOs } from '../../../core/model/design.ts';
import { isPlainPath } from '../../../core/model/isPlainPath.ts';
import type { PathContext, SystemPath } from '../../../core/storage/offer.ts';
import { isBelow } from './dataMount.ts';
import { dataLabels, labelContext } from './dataLabels.ts';
import type { Mount, Service } from './elements/index.ts';
import { pathInside } from './pathInside.ts';
import { packagedDirectories } from './serviceData.ts';
import { TARGET_SYSTEMS } from './targetSystems.ts';

/** A mount that makes data on the design's storage appear in one of the service's own directories. */
export interface DataBind extends Required<Pick<SystemPath, 'device' | 'fstype' | 'options'>> {
  /** The mount point: "/var/lib/mysql". */
  readonly directory: string;
  /** The same data below the design's mount: "/srv/kolab/mysql/var/lib/mysql". */
  readonly source: string;
}

/** True if services reach their data through mounts, because SELinux does not let them follow symbolic links to it. */
export function usesBinds(targetOs: TargetOs): boolean {
  return TARGET_SYSTEMS[targetOs].hasSelinux;
}

/** True if the runbook moves the data of the service to this mount. */
export function isDataMoved(service: Service, mount: Mount): boolean {
  return mount.path !== '/' && isPlainPath(mount.path) && isPlainPath(service.dataPath);
}

/**
 * The mounts that a service needs on top of its data mount. A directory that overlaps with that mount gets none. Storage
 * without labels is mounted once more for each directory, because a bind mount cannot have a context of its own.
 */
export function dataBinds(service: Service, mount: Mount, paths: PathContext): readonly DataBind[] {
  const { targetOs } = paths.index.design;
  if (!usesBinds(targetOs) || !isDataMoved(service, mount)) return [];
  const storage = paths.systemPath(mount.sourceId, mount.serverId);
  const options = [...new Set([...(storage?.options ?? []), ...mount.options])].filter(Boolean);
  const hasContexts = dataLabels(service, mount, paths).by === 'context';
  return packagedDirectories(service, targetOs)
    .filter((directory) => !isBelow(directory, mount.path) && !isBelow(mount.path, directory))
    .map((directory): DataBind => {
      const source = `${service.dataPath}${directory}`;
      if (!hasContexts || storage?.fstype === undefined) {
        // With any other option, the Filesystem agent also remounts the filesystem.
        return { directory, source, device: source, fstype: 'none', options: ['bind'] };
      }
      // NFS mounts of one export otherwise share a superblock, which has only one context (nfs(5), sharecache).
      const separate = storage.fstype === 'glusterfs' ? [] : ['nosharecache'];
      return {
        directory,
        source,
        device: `${storage.device.replace(/\/$/, '')}/${pathInside(source, mount.path)}`,
        fstype: storage.fstype,
        options: [...new Set([...options, ...separate, labelContext(directory)])],
      };
    });
}
