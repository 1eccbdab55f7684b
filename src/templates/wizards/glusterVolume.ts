import { removeElements } from '#core/edits/edit.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import type { ElementId } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { HOST_NAMES, Address } from '#kinds/common/index.ts';
import { Brick } from '#kinds/gluster/index.ts';
import type { Builder } from '../builder.ts';
import { diskSize, hostNames, subnet } from './parameters.ts';
import { addDataDisk, addServers, ensureNetwork, withSize } from './steps.ts';
import type { StorageType } from './storageType.ts';
import { defineWizard } from './wizard.ts';

/** The volume types that the wizard offers. Each has three bricks per set. */
const FORMS = {
  'make-replica-3': 'Replica 3',
  'add-arbiter': 'Replica 2 + arbiter',
  'make-2-plus-1': 'Dispersed 2 + 1',
};
const BRICKS_OF_A_SET = 3;

/** A pool of three servers with a volume whose sets have a brick on each of them. */
export const glusterVolume = defineWizard({
  id: 'gluster-volume',
  title: 'GlusterFS volume',
  summary: 'A pool of three servers, each with one brick from every set.',
  parameters: z.object({
    form: field(z.enum(['make-replica-3', 'add-arbiter', 'make-2-plus-1']).default('make-replica-3'), {
      label: 'Volume type',
      options: FORMS,
    }),
    sets: field(z.int().min(1).max(8).default(1), {
      label: 'Sets',
      help: 'The number of bricks per server. Files are distributed across the sets.',
    }),
    hostNames,
    size: diskSize,
    storageSubnet: subnet('Storage subnet', '10.10.1.0/24'),
  }),
  build: (builder, wanted) => {
    ensureNetwork(builder, 'storageSubnet', wanted.storageSubnet, BRICKS_OF_A_SET);
    const servers = addServers(builder, BRICKS_OF_A_SET, wanted.hostNames);
    addVolume(builder, servers, wanted);
  },
});

function addVolume(
  builder: Builder,
  servers: readonly ElementId[],
  wanted: { readonly form: keyof typeof FORMS; readonly sets: number; readonly size: number | undefined },
): ElementId {
  builder.drop('gluster-volume');
  const id = builder.newest('gluster-volume');
  for (let set = 0; set < wanted.sets; set += 1) {
    for (const [at, server] of servers.entries()) {
      const isThirdOfFirst = set === 0 && at === BRICKS_OF_A_SET - 1;
      const disk = addDataDisk(builder, server, wanted.size);
      if (isThirdOfFirst && wanted.form === 'add-arbiter') builder.act(id, `add-arbiter-${server}`);
      else builder.act(disk, `brick-${id}`);
      if (isThirdOfFirst && wanted.form === 'make-2-plus-1') builder.act(id, wanted.form);
    }
  }
  return id;
}

export const glusterStorage: StorageType = {
  id: 'glusterfs',
  title: 'GlusterFS',
  summary: 'A replica 3 volume on three further servers.',
  elementType: 'gluster-volume',
  needsCluster: false,
  fsType: () => undefined,
  add: (builder, { size }, poolId) => {
    if (poolId !== undefined) {
      // A further volume of a pool comes with a brick on a new disk of each peer.
      builder.drop('gluster-volume', poolId);
      const id = builder.newest('gluster-volume');
      for (const { backingId = '' } of builder.index.by(Brick, 'volumeId', id)) withSize(builder, backingId, size);
      return id;
    }
    const first = firstUnusedName(builder.index, (at) => `gluster${at + 1}`, HOST_NAMES);
    const servers = addServers(builder, BRICKS_OF_A_SET, [first]);
    // Storage servers have no use for the addresses that new servers get in the client networks.
    const unneeded = servers.flatMap((id) => builder.index.by(Address, 'serverId', id));
    builder.apply((design) =>
      removeElements(
        builder.index.catalog,
        design,
        unneeded.map(({ id }) => id),
      ),
    );
    return addVolume(builder, servers, { form: 'make-replica-3', sets: 1, size });
  },
};
