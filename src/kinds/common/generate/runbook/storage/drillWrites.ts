import type { DrillWrite } from '#bundle/runbook/deployment.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, isClusterMount, isFloating } from '../../../model/storage/dataMount.ts';
import { Mount } from '../../../model/elements/index.ts';
import { servicesIn } from '../../../model/services/servicesOn.ts';
import { testPlaceOf } from './testPlace.ts';

/** The writes of the drills: one to each writable mount that fails over, is shared, or holds the data of a service that fails over. */
export function drillWrites({ index, paths }: ViewContext): readonly DrillWrite[] {
  const matters = (mount: Mount): boolean =>
    isFloating(mount) ||
    isClusterMount(mount, index) ||
    servicesIn(mount, index).some(isFloating) ||
    isWritableShare(mount, paths);
  return index.all(Mount).flatMap((mount) => {
    const { id, sourceId: storageId, path: mountPoint, options } = mount;
    if (storageId === undefined || !isPlainPath(mountPoint) || options.includes('ro') || !matters(mount)) return [];
    const { directory, user } = testPlaceOf(mount, paths);
    return { mountPoint, directory, user, storageId, hostIds: candidateServersOf(mount), elementIds: [id] };
  });
}

function isWritableShare(mount: Mount, paths: ViewContext['paths']): boolean {
  const share = paths.systemPath(mount.sourceId, mount.serverId)?.share;
  return share !== undefined && (!share.squashesRoot || testPlaceOf(mount, paths).user !== 'root');
}
