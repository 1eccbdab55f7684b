#!/bin/bash
# Since 2.1.7, Pacemaker records the state of a node as a timestamp, or 0 if the node is down. The packaged fence handler
# knows only the earlier words, and would delay every failover by its timeout of 90 s. This wrapper translates them.
cibadmin() {
  command cibadmin "$@" | sed -E '/<node_state /{
    s/ in_ccm="0"/ in_ccm="false"/
    s/ in_ccm="[0-9]+"/ in_ccm="true"/
    s/ crmd="0"/ crmd="offline"/
    s/ crmd="[0-9]+"/ crmd="online"/
  }'
  return "${PIPESTATUS[0]}"
}
export -f cibadmin
exec /usr/lib/drbd/crm-fence-peer.9.sh "$@"
