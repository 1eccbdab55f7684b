require_peers() {
  local states
  states=$(drbdadm cstate "$1")
  # DRBD 8.4 also reports resynchronization as a connection state (drbdadm(8), cstate).
  grep -Evq '^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$' <<<"$states" || return 0
  echo "$1 is not connected to all peers. Make sure that they are powered off or secondary, then add --peer-is-down." >&2
  exit 1
}

if [[ " $* " == *' --dry-run '* && $1 =~ ^(start|stop)$ ]]; then
  echo 'would run:'
  exec sed -n "/^  $1)/,/;;/{//!p}" "$0"
fi
