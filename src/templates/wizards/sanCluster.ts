import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { SanArray } from '#kinds/san/index.ts';
import { hostNames, serverCount, subnet } from './parameters.ts';
import { addClusterOf, addServers, ensureNetwork, withSize } from './steps.ts';
import type { StorageType } from './storageType.ts';
import { defineWizard } from './wizard.ts';

/** An array in two fabrics, and a cluster that reaches its LUNs over each of them. */
export const sanCluster = defineWizard({
  id: 'san-cluster',
  title: 'SAN with a cluster',
  summary: 'A dual-controller array connected over two fabrics. Each LUN is mounted by one cluster node at a time.',
  parameters: z.object({
    servers: serverCount(2, 8),
    hostNames,
    luns: field(z.int().min(1).max(8).default(1), { label: 'LUNs' }),
    clientSubnet: subnet('Client subnet', '192.0.2.0/24'),
    ringSubnet: subnet('Cluster subnet', '10.2.1.0/24'),
  }),
  build: (builder, wanted) => {
    ensureNetwork(builder, 'clientSubnet', wanted.clientSubnet, wanted.servers);
    ensureNetwork(builder, 'ringSubnet', wanted.ringSubnet, wanted.servers);
    const servers = addServers(builder, wanted.servers, wanted.hostNames);
    addClusterOf(builder, servers);
    const array = builder.drop('san-array');
    for (let count = 0; count < wanted.luns; count += 1) {
      const lun = builder.drop('lun', array);
      for (const server of servers) builder.link(server, lun);
    }
  },
});

export const sanStorage: StorageType = {
  id: 'san',
  title: 'SAN',
  summary: 'A LUN on a dual-controller array, over two fabrics.',
  elementType: 'lun',
  needsCluster: true,
  fsType: ({ isConcurrent }) => (isConcurrent ? 'gfs2' : 'xfs'),
  add: (builder, { size }, array = builder.index.all(SanArray)[0]?.id ?? builder.drop('san-array')) =>
    withSize(builder, builder.drop('lun', array), size),
};
