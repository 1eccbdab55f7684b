import type { PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Cluster } from '../../index.ts';
import type { Server } from '#kinds/common/index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ReplicatedResource } from '#kinds/common/import/config/storageProviders.ts';
import type { Family, ResourceGraph } from './resourceGraph.ts';

export interface ClusterScope extends ImportContext {
  readonly cluster: Cluster;
  readonly servers: readonly Server[];
  readonly config: PacemakerConfig;
  /** True if a status shows resources, other than fence devices, that `config` lacks. Its other gaps are then no mistakes. */
  readonly isExcerpt?: boolean;
  readonly graph: ResourceGraph;
  /** The DRBD resources that each family of resources runs. */
  readonly drbd: Map<Family, ReplicatedResource[]>;
}
