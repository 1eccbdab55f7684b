import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { Resource } from '../../model/elements.ts';

export const FENCE_WRAPPER = 'etc/drbd.d/fence-peer.sh';

export function stockFenceHandler({ generation }: Resource): string {
  return `/usr/lib/drbd/crm-fence-peer${generation === '9' ? '.9' : ''}.sh`;
}

/** The wrapper script for the fence-peer handler, used on a target OS with `hasSlowFenceHandler`. */
export function fenceWrapper(resource: Resource): readonly ConfigLine[] {
  return linesOf(`#!/bin/bash
# Since 2.1.7, Pacemaker records the state of a node as a timestamp, or 0 if the node is down. The packaged fence handler
# knows only the earlier words, and would delay every failover by its timeout of 90 s. This wrapper translates them.
cibadmin() {
  command cibadmin "$@" | sed -E '/<node_state /{
    s/ in_ccm="0"/ in_ccm="false"/
    s/ in_ccm="[0-9]+"/ in_ccm="true"/
    s/ crmd="0"/ crmd="offline"/
    s/ crmd="[0-9]+"/ crmd="online"/
  }'
  return "\${PIPESTATUS[0]}"
}
export -f cibadmin
exec ${stockFenceHandler(resource)} "$@"`);
}

export const LOCAL_PEERS = 'etc/drbd.d/local-peers.sh';

/** The script through which a resource with remote copies calls its fence handlers. */
export function localPeersScript(): readonly ConfigLine[] {
  return linesOf(`#!/bin/bash
# Usage: local-peers.sh ID[,ID...] HANDLER
# Hides the remote copies with these node IDs from a fence handler. While one is unreachable, the handler would wait 90 s
# for the cluster to fence it, and would not remove its constraint.
export REMOTE_IDS=\${1//,/|}
for id in \${1//,/ }; do unset "DRBD_NODE_ID_$id"; done
drbdsetup() {
  command drbdsetup "$@" | sed -E "/ peer-node-id:($REMOTE_IDS) /d"
  return "\${PIPESTATUS[0]}"
}
export -f drbdsetup
exec "$2"`);
}
