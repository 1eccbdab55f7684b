import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { Server } from '#kinds/common/index.ts';
import { Replica } from '../../model/elements.ts';

export const rule = defineFileRule({
  id: 'drbd/connections-incomplete',
  title: 'DRBD connections are incomplete',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Give each host a node-id, and connect each pair of hosts exactly once, for example with connection-mesh. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), connection' }],
  effectOf: ({ id }, { message }, { index }) => {
    const [, ...hosts] = / has no connection between (\S+) and (\S+)\.$/.exec(message) ?? [];
    const elementIds = index
      .by(Replica, 'resourceId', id)
      .flatMap((one) => (hosts.includes(index.find(Server, one.serverId)?.hostName ?? '') ? one.id : []));
    return elementIds.length === 2 ? { type: 'starts-disconnected', elementIds } : undefined;
  },
});
