import { removeElements } from '#core/edits/edit.ts';
import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { FloatingAddress } from '#kinds/common/index.ts';
import { Export, Filer, NfsServer } from '#kinds/nas/index.ts';
import { hostNames, serverCount, subnet } from './parameters.ts';
import { addClusterOf, addServers, ensureNetwork, withSize } from './steps.ts';
import type { StorageType } from './storageType.ts';
import { defineWizard } from './wizard.ts';

/** A filer with exports that all servers mount. */
export const nasClients = defineWizard({
  id: 'nas-clients',
  title: 'NAS with clients',
  summary: 'A filer with two NAS heads, and servers that mount its exports over NFS.',
  parameters: z.object({
    servers: serverCount(1, 8, 2),
    hostNames,
    exports: field(z.int().min(1).max(8).default(1), { label: 'Exports' }),
    cluster: field(z.boolean().default(true), {
      label: 'Create a cluster',
      help: 'Allows services to fail over between the servers.',
    }),
    clientSubnet: subnet('Client subnet', '192.0.2.0/24'),
    storageSubnet: subnet('Storage subnet', '10.10.1.0/24'),
  }),
  build: (builder, wanted) => {
    ensureNetwork(builder, 'clientSubnet', wanted.clientSubnet, wanted.servers);
    // The filer needs an address in the same network as its clients.
    ensureNetwork(builder, 'storageSubnet', wanted.storageSubnet, wanted.servers + 1);
    const servers = addServers(builder, wanted.servers, wanted.hostNames);
    if (wanted.cluster && servers.length > 1) addClusterOf(builder, servers);
    const filer = builder.drop('filer');
    for (let count = 0; count < wanted.exports; count += 1) {
      const share = builder.drop('export', filer);
      for (const server of servers) builder.move(share, server);
    }
  },
});

export const nasStorage: StorageType = {
  id: 'nas',
  title: 'NAS',
  summary: 'An NFS export of a filer with two heads.',
  elementType: 'export',
  needsCluster: false,
  fsType: () => undefined,
  add: (builder, { size }, filer = builder.index.all(Filer)[0]?.id ?? builder.drop('filer')) =>
    withSize(builder, builder.drop('export', filer), size),
  adoptExports: (builder, { size }, nfsServerId) => {
    const { index } = builder;
    const server = index.find(NfsServer, nfsServerId);
    const address =
      index.find(FloatingAddress, server?.addressId) ??
      index.by(FloatingAddress, 'followsId', server?.mountId ?? '')[0];
    const exports = index.by(Export, 'filerId', nfsServerId);
    const filerId = builder.drop('filer');
    // The exports shared one filesystem. Those without a size divide what the others leave.
    const unsized = exports.filter((one) => one.size === undefined);
    const rest = exports.reduce((left, one) => left - (one.size ?? 0), size ?? 0);
    const share = rest > 0 ? Math.ceil(rest / unsized.length) : undefined;
    for (const one of exports) builder.patch({ [one.id]: { filerId, size: one.size ?? share } });
    // The clients keep mounting from the same name and address.
    const valueOrigins = { ...server?.valueOrigins, ...address?.valueOrigins };
    if (server && address)
      builder.patch({
        [filerId]: { hostName: server.hostName, networkId: address.networkId, ip: address.ip, valueOrigins },
      });
    builder.apply((design) => removeElements(index.catalog, design, [nfsServerId, ...(address ? [address.id] : [])]));
    return filerId;
  },
};
