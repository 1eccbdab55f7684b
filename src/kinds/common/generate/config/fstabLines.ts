import type { ConfigLine } from '#bundle/files/configFragment.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { quoteFstab } from '#formats/fstab/quoteFstab.ts';
import { isClusterMount, isFloating } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/index.ts';
import { isExternalAtBoot } from '../../simulation/externalStorage.ts';

/** The order of lines in etc/fstab: local disks before the mounts that depend on them. */
export const FSTAB_ORDER = { local: 10, mounts: 20, binds: 30 } as const;

/** True if the server mounts this mount at boot. The cluster manager handles all other mounts (Clusters from Scratch). */
export function isMountedAtBoot(mount: Mount, index: DesignIndex): boolean {
  return !isFloating(mount) && !isClusterMount(mount, index) && !isExternalAtBoot(mount);
}

/** True if the server mounts it at boot, and needs no cluster manager or administrator to activate its storage first. */
export function isMountedUnaided(mount: Mount, paths: PathContext): boolean {
  return isMountedAtBoot(mount, paths.index) && paths.needs(mount.sourceId).length === 0;
}

/** True if the storage of the mount is reached over a network. */
export function isRemoteMount(mount: Mount, paths: PathContext): boolean {
  const source = paths.systemPath(mount.sourceId, mount.serverId);
  return [...(source?.options ?? []), ...mount.options].includes('_netdev') || source?.device.startsWith('/') !== true;
}

/**
 * The fstab(5) lines of the server's boot-time mounts.
 * @throws ConfigProblem if a mount lacks a usable source or an absolute path.
 */
export function fstabLines(serverId: ElementId, index: DesignIndex, paths: PathContext): readonly ConfigLine[] {
  return index
    .by(Mount, 'serverId', serverId)
    .filter((mount) => isMountedAtBoot(mount, index))
    .map((mount) => fstabLine(mount, paths));
}

/**
 * The fstab(5) line of any mount.
 * @throws ConfigProblem if the mount lacks a usable source or an absolute path.
 */
export function fstabLine(mount: Mount, paths: PathContext): ConfigLine {
  const source = paths.systemPath(mount.sourceId, mount.serverId);
  if (!source?.fstype || source.device === '' || !mount.path.startsWith('/')) {
    throw new ConfigProblem(
      `${mount.name} has no source that is available on its server, or its path is not absolute.`,
      mount.id,
      'sourceId',
    );
  }
  // Storage that a cluster manager must activate first is not available at boot, so it gets noauto.
  const manual = paths.needs(mount.sourceId).length > 0 ? ['noauto'] : [];
  // Without nofail, a bad local disk ends the boot in emergency mode. The services that need the mount still require it.
  const optional = manual.length === 0 && !isRemoteMount(mount, paths) ? ['nofail'] : [];
  const options = [...new Set([...(source.options ?? []), ...mount.options, ...manual, ...optional])].filter(Boolean);
  const fields = [source.device, mount.path, source.fstype, options.join(',') || 'defaults'].map(quoteFstab);
  // Only ext4 is checked at boot. XFS recovers from its log, and network filesystems are checked on their server.
  const pass = source.fstype === 'ext4' && !options.includes('_netdev') ? 2 : 0;
  const elementIds = mount.sourceId === undefined ? [mount.id] : [mount.id, mount.sourceId];
  return { text: `${fields.join(' ')} 0 ${pass}`, elementIds };
}
