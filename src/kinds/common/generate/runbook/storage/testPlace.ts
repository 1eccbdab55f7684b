import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { candidateServersOf, dataMountOf } from '../../../model/storage/dataMount.ts';
import { type Mount } from '../../../model/elements/index.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** Where the runbook can write a test file on a mount, and as which user. */
export interface TestPlace {
  readonly mount: Mount;
  readonly directory: string;
  readonly user: string;
}

export function testPlaceOf(mount: Mount, paths: PathContext): TestPlace {
  const squashesRoot = paths.systemPath(mount.sourceId, mount.serverId)?.share?.squashesRoot;
  return (
    (squashesRoot ? servicePlace(mount, paths.index) : undefined) ?? { mount, directory: mount.path, user: 'root' }
  );
}

/** The data directory of a service on the mount, to which its user can write although root cannot. */
function servicePlace(mount: Mount, index: DesignIndex): TestPlace | undefined {
  return configuredServices(index)
    .filter(
      (one) => candidateServersOf(one).includes(mount.serverId) && dataMountOf(one, mount.serverId, index) === mount,
    )
    .map((one) => ({ mount, directory: one.dataPath, user: workloadOf(one, index.design.targetOs).user }))
    .find(({ directory, user }) => user !== 'root' && isPlainPath(directory));
}
