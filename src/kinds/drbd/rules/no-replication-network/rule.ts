import { buildEdit } from '#core/edits/editBuilder.ts';
import { defineRule } from '#core/rules/rule.ts';
import { joinNetwork } from '#kinds/common/index.ts';
import { Resource, Replica } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/no-replication-network',
  title: 'No replication network',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Select a replication network for the resource.',
  sources: [{ title: 'drbd.conf(5), address' }],
  field: 'networkIds',
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource, { index }) {
    if (resource.networkIds.length > 0) return [];
    const edit = buildEdit(index.catalog, (builder) => {
      const serverIds = builder.index.by(Replica, 'resourceId', resource.id).map(({ serverId }) => serverId);
      builder.patch(resource, { networkIds: [joinNetwork(builder, 'replication', serverIds).id] });
    });
    const suggestions = [{ label: `Connect the replicas of ${resource.name} over a replication network`, edit }];
    return [{ message: `${resource.name} has no replication network.`, suggestions }];
  },
});
