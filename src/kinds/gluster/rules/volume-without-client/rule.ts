import { defineRule } from '#core/rules/rule.ts';
import { externalClientsOf, Mount } from '#kinds/common/index.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/volume-without-client',
  title: 'Volume has no clients',
  severity: 'warning',
  remedy: 'Mount the volume on a server, or enter its external clients.',
  sources: [{ title: 'gluster(8), auth.allow' }],
  field: 'externalClients',
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const clients = [volume.allow ?? [], index.by(Mount, 'sourceId', volume.id), externalClientsOf(volume, index)];
    if (volume.imported || index.by(Brick, 'volumeId', volume.id).length === 0 || clients.flat().length > 0) return [];
    const message = `${volume.name} has no clients, so only the servers of its pool can mount it.`;
    return [{ message, isMissingValue: true }];
  },
});
