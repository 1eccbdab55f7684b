import { isA, type ElementId } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { Cluster } from '#kinds/cluster/index.ts';
import { freeDataDisks } from '#kinds/common/index.ts';
import { Resource } from '#kinds/drbd/index.ts';
import { BuildError, type Builder } from '../builder.ts';
import { diskSize, hostNames, serverCount, subnet } from './parameters.ts';
import { addClusterOf, addDataDisk, addServers, ensureNetwork } from './steps.ts';
import type { StorageType } from './storageType.ts';
import { defineWizard } from './wizard.ts';

/** A cluster whose members replicate their data disks to each other. */
export const drbdCluster = defineWizard({
  id: 'drbd-cluster',
  title: 'DRBD cluster',
  summary: 'A Pacemaker cluster with fencing and replicated disks. Each resource is mounted on its primary.',
  parameters: z.object({
    servers: serverCount(2, 4),
    hostNames,
    resources: field(z.int().min(1).max(4).default(1), {
      label: 'Resources',
      help: 'The number of replicated disks per server.',
    }),
    tieBreaker: field(z.boolean().default(false), {
      label: 'Tiebreaker',
      help: 'Adds a diskless server so that either of two servers can retain quorum if the other fails.',
    }),
    size: diskSize,
    clientSubnet: subnet('Client subnet', '192.0.2.0/24'),
    replicationSubnet: subnet('Replication subnet', '10.1.1.0/24'),
    ringSubnet: subnet('Cluster subnet', '10.2.1.0/24'),
  }),
  build: (builder, wanted) => {
    const needsThird = wanted.tieBreaker;
    if (needsThird && wanted.servers !== 2)
      throw new BuildError(`A tiebreaker is for two servers, but there are ${wanted.servers}.`, 'tieBreaker');
    const count = wanted.servers + (needsThird ? 1 : 0);
    ensureNetwork(builder, 'clientSubnet', wanted.clientSubnet, count);
    ensureNetwork(builder, 'replicationSubnet', wanted.replicationSubnet, count);
    ensureNetwork(builder, 'ringSubnet', wanted.ringSubnet, count);
    const all = addServers(builder, count, wanted.hostNames);
    const clusterId = addClusterOf(builder, all);
    const [third] = needsThird ? all.slice(-1) : [];
    const storing = all.filter((id) => id !== third);
    for (let made = 0; made < wanted.resources; made += 1) {
      const resource = replicate(
        builder,
        storing.map((id) => addDataDisk(builder, id, wanted.size)),
      );
      if (third !== undefined) builder.act(resource, `add-tie-breaker-${third}`);
      if (count > 2) addRingPath(builder, resource, clusterId);
      builder.act(resource, 'mount');
    }
  },
});

/** Adds the cluster's first ring as a second replication path. That needs DRBD 9, which is used with more than two servers. */
function addRingPath(builder: Builder, resourceId: ElementId, clusterId: ElementId): void {
  const { [resourceId]: resource, [clusterId]: cluster } = builder.design.elements;
  if (!isA(Resource, resource) || !isA(Cluster, cluster)) return;
  builder.set(resourceId, 'networkIds', [...new Set([...resource.networkIds, ...cluster.ringNetworkIds.slice(0, 1)])]);
}

function replicate(builder: Builder, [first = '', ...others]: readonly ElementId[]): ElementId {
  for (const disk of others) builder.link(first, disk);
  return builder.newest('drbd-resource');
}

export const singlePrimary: StorageType = {
  id: 'drbd-single-primary',
  title: 'DRBD single-primary',
  summary: 'Each server has a copy. One mounts it at a time.',
  elementType: 'drbd-volume',
  mode: 'single-primary',
  needsCluster: true,
  fsType: () => 'xfs',
  add: (builder, { serverIds, size }) => {
    const diskOn = (id: ElementId): ElementId =>
      freeDataDisks(builder.index, id).find((disk) => disk.size === size)?.id ?? addDataDisk(builder, id, size);
    replicate(builder, serverIds.map(diskOn));
    return builder.newest('drbd-volume');
  },
};

export const dualPrimary: StorageType = {
  ...singlePrimary,
  id: 'drbd-dual-primary',
  title: 'DRBD dual-primary',
  summary: 'Two servers have a copy. Both mount it, with GFS2.',
  mode: 'dual-primary',
  maxServers: 2,
  fsType: () => 'gfs2',
};
