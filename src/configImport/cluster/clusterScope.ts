import type { PacemakerConfig } from '../../import/config/pacemaker/pacemakerConfig.ts';
import type { Cluster } from '../../kinds/cluster/index.ts';
import type { Server } from '../../kinds/common/index.ts';
import type { ImportContext } from '../context.ts';
import type { ImportedResource } from '../drbd/importedResource.ts';
import type { RemoteStorage } from '../mounts/remoteStorage.ts';
import type { Family, ResourceGraph } from './resourceGraph.ts';

/** What the import of one cluster's resources works with. */
export interface ClusterScope extends ImportContext {
  readonly cluster: Cluster;
  readonly servers: readonly Server[];
  readonly config: PacemakerConfig;
  readonly graph: ResourceGraph;
  /** The DRBD resources that each family of resources runs. */
  readonly drbd: Map<Family, ImportedResource[]>;
  readonly remote: RemoteStorage;
}
