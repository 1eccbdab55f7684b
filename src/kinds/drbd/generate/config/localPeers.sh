# Usage: local-peers.sh ID[,ID...] HANDLER
# Hides the remote copies with these node IDs from a fence handler. While one is unreachable, the handler would wait 90 s
# for the cluster to fence it, and would not remove its constraint.
export REMOTE_IDS=${1//,/|}
for id in ${1//,/ }; do unset "DRBD_NODE_ID_$id"; done
drbdsetup() {
  command drbdsetup "$@" | sed -E "/ peer-node-id:($REMOTE_IDS) /d"
  return "${PIPESTATUS[0]}"
}
export -f drbdsetup
exec "$2"
