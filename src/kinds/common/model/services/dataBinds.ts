import type { TargetOs } from '#core/model/design.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext, SystemPath } from '#core/storage/offer.ts';
import { isBelow, isClusterMount, isFloating } from '../storage/dataMount.ts';
import { dataLabels, labelContext } from './dataLabels.ts';
import type { Mount, Service } from '../elements/index.ts';
import { pathInside } from '../values/pathInside.ts';
import { packagedDirectories } from './serviceData.ts';
import { TARGET_SYSTEMS } from '../system/targetSystems.ts';
import { workloadOf } from '../presets/workload.ts';

/** A mount that makes data on the design's storage appear in one of the service's own directories. */
export interface DataBind extends Required<Pick<SystemPath, 'device' | 'fstype' | 'options'>> {
  /** The mount point: "/var/lib/mysql". */
  readonly directory: string;
  /** The same data below the design's mount: "/srv/kolab/mysql/var/lib/mysql". */
  readonly source: string;
}

/** True if the runbook moves the data of the service to this mount. */
export function isDataMoved(service: Service, mount: Mount): boolean {
  return mount.path !== '/' && isPlainPath(mount.path) && isPlainPath(service.dataPath);
}

/** True if a parameter of its agent leads the service to its data directory. */
export function namesItsData({ dataPath, parameters = [] }: Service): boolean {
  return dataPath !== '' && parameters.some(({ value }) => value === dataPath);
}

/** The directories of a service that get a bind mount: those that do not overlap its data mount. */
export function boundDirectories(service: Service, mount: Mount, targetOs: TargetOs): readonly string[] {
  const directories = isDataMoved(service, mount) ? packagedDirectories(service, targetOs) : [];
  return directories.filter((directory) => !isBelow(directory, mount.path) && !isBelow(mount.path, directory));
}

/**
 * The bind mounts that a service needs on top of its data mount. With SELinux, unlabeled storage is
 * instead mounted again for each directory, because a bind mount cannot have its own context.
 */
export function dataBinds(service: Service, mount: Mount, paths: PathContext): readonly DataBind[] {
  const { targetOs } = paths.index.design;
  if (!isDataMoved(service, mount)) return [];
  const storage = paths.systemPath(mount.sourceId, mount.serverId);
  const options = [...new Set([...(storage?.options ?? []), ...mount.options])].filter(Boolean);
  const hasContexts = TARGET_SYSTEMS[targetOs].hasSelinux && dataLabels(service, mount, paths).by === 'context';
  return boundDirectories(service, mount, targetOs).map((directory): DataBind => {
    const source = `${service.dataPath}${directory}`;
    if (!hasContexts || storage?.fstype === undefined) {
      // Use only `bind`: with any other option, the Filesystem agent also remounts the filesystem.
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

/** True if the bind mounts are fstab entries that the service's unit mounts. An OCF service has no unit, so it uses cluster resources. */
export function areBindsInFstab(service: Service, mount: Mount, index: DesignIndex): boolean {
  const hasAgent = workloadOf(service, index.design.targetOs).agent !== undefined;
  return !hasAgent && !isFloating(mount) && !isClusterMount(mount, index);
}

/** The mount as a resource of the Filesystem agent. */
export function bindResource({
  device,
  directory,
  fstype,
  options,
}: DataBind): Pick<ManagedResource, 'id' | 'agent' | 'parameters'> {
  return {
    id: `p_dir${directory.replaceAll(/\W/g, '_')}`,
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'Filesystem' },
    // With `force_unmount=true`, the agent could kill every process using the whole filesystem (ocf_heartbeat_Filesystem(7)).
    parameters: { device, directory, force_unmount: 'safe', fstype, options: options.join(',') },
  };
}
