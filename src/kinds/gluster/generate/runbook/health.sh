# pool_health: glusterd answers this from its own state. "volume status" would ask the peers, and wait for a dead one.
pool_health() {
  local pool missing
  if ! pool=$(gluster --mode=script pool list); then
    degraded 'glusterd is not running'
    return 0
  fi
  missing=$(awk '$3 == "Disconnected" { print $2 }' <<<"$pool" | xargs)
  [ -z "$missing" ] || degraded "GlusterFS is disconnected from $missing"
}

# brick_health VOLUME DIRECTORY PID_FILE: the name of the last begins with the host. The index of a brick lists the files that other bricks lack.
brick_health() {
  local pid error pending
  pid=$(cat "/var/run/gluster/vols/$1/"*"$3")
  error=$(filesystem_error "$(findmnt -n -o TARGET -T "$2" | tail -n 1)")
  if [ -n "$error" ]; then
    degraded "the brick $2 has failed: $error"
  elif [ "$(ps -o comm= -p "${pid:-0}")" != glusterfsd ] || [ ! -d "$2/.glusterfs" ]; then
    degraded "the brick $2 is offline"
  else
    pending=$(find "$2/.glusterfs/indices/xattrop" -type f ! -name 'xattrop-*' -print -quit)
    [ -z "$pending" ] || degraded "files of the brick $2 are pending heal"
  fi
}

# client_health DIRECTORY: a mount lists its connections to the bricks in the virtual folder .meta.
client_health() {
  local states lost
  states=$(cat "$1"/.meta/graphs/active/*-client-*/private | grep '^connected = ')
  lost=$(grep -c '= 0' <<<"$states")
  [ "$lost" -eq 0 ] || degraded "$1 is disconnected from $lost of $(wc -l <<<"$states") bricks"
}
