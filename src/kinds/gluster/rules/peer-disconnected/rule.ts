import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'gluster/peer-disconnected',
  title: 'GlusterFS reports a disconnected or rejected peer',
  severity: 'warning',
  remedy:
    'Check that glusterd runs on the peer and is reachable on TCP port 24007. For a rejected peer, synchronize its volume configuration from another peer. Then import the files again, or waive this finding.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Troubleshooting CLI and glusterd' }],
  isObserved: true,
});
