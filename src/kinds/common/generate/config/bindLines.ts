import type { ConfigLine } from '../../../../bundle/files/configFragment.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import type { PathContext } from '../../../../core/storage/offer.ts';
import { quoteFstab } from '../../../../formats/fstab/quoteFstab.ts';
import { areBindsInFstab, dataBinds } from '../../model/dataBinds.ts';
import { candidateServersOf, dataMountOf } from '../../model/dataMount.ts';
import { Service } from '../../model/elements/index.ts';

/**
 * The fstab(5) lines of the service directories whose data is on a fixed mount. They are `noauto`, because their source does
 * not exist until the data is copied. The unit of the service requires them, or the switchover script mounts them.
 */
export function bindLines(serverId: ElementId, paths: PathContext): readonly ConfigLine[] {
  const { index } = paths;
  return index.all(Service).flatMap((service) => {
    const mount = candidateServersOf(service).includes(serverId) ? dataMountOf(service, serverId, index) : undefined;
    if (!mount || !areBindsInFstab(service, mount, index)) return [];
    const inherited = [...(paths.systemPath(mount.sourceId, serverId)?.options ?? []), ...mount.options];
    const network = inherited.filter((option) => option === '_netdev');
    return dataBinds(service, mount, paths).map(({ device, directory, fstype, options }) => {
      const fields = [device, directory, fstype, [...new Set([...options, ...network, 'noauto'])].join(',')];
      return { text: `${fields.map(quoteFstab).join(' ')} 0 0`, elementIds: [service.id, mount.id] };
    });
  });
}
