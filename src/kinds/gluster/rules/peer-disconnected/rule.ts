import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { Brick, Peer } from '../../model/elements.ts';

export const rule = defineFileRule({
  id: 'gluster/peer-disconnected',
  title: 'GlusterFS reports a disconnected or rejected peer',
  severity: 'warning',
  effect: 'starts-down',
  remedy:
    'Check that glusterd runs on the peer and is reachable on TCP port 24007. For a rejected peer, synchronize its volume configuration from another peer. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Troubleshooting CLI and glusterd' }],
  isObserved: true,
  // Nothing shows that the bricks of a disconnected peer work.
  effectOf: ({ id }, { effect, message }, { index }) => {
    const bricks = message.includes(' is disconnected') ? index.by(Brick, 'serverId', id) : [];
    const elementIds = [...index.by(Peer, 'serverId', id), ...bricks].map((one) => one.id);
    return effect === null ? null : { type: 'starts-down', elementIds };
  },
});
