# How long a write may block after a takeover, in seconds.
WRITE_SECONDS=${QUORATE_WRITE_SECONDS:-300}

# The number of directories that passed test_drill_write.
WRITTEN=0

# Nodes other than this one that took over resources.
ELSEWHERE=''

# read_drill_options ARGUMENT...: sets TARGET to a node, --check, --full or nothing.
read_drill_options() {
  local option
  TARGET=''
  for option in "$@"; do
    if [ "$option" = --dry-run ]; then
      read_options "$option"
    else
      [[ -z $TARGET && $option =~ ^([^-].*|--check|--full)?$ ]] || fail 'specify one node, --check, --full, or nothing'
      TARGET=$option
    fi
  done
  INVOKED_AS+=${TARGET:+ $TARGET}
}

# started_on ID: prints the nodes on which Pacemaker has completed the start of a resource.
started_on() {
  crm_mon -1 --output-as=xml | awk -v id="$1" '
    /<resource / { wanted = index($0, " id=\"" id "\"") && / role="Started"/ && / failed="false"/ && (!/ pending=/ || / pending="Monitoring"/) }
    /<\/resource>/ || /<resource .*\/>/ { wanted = 0 }
    wanted && match($0, /<node name="[^"]*/) { print substr($0, RSTART + 12, RLENGTH - 12) }'
}

# choose_target ID...: sets TARGET to the node to fence, and MOVING to those of the resources that it runs.
choose_target() {
  local id node
  MOVING=()
  for id in "$@"; do
    node=$(started_on "$id")
    if [ -z "$node" ] || on "$node"; then continue; fi
    TARGET=${TARGET:-$node}
    [ "$node" != "$TARGET" ] || MOVING+=("$id")
  done
  [ -n "$TARGET" ] || fail "no other node runs a resource that $HOST can take over. Run this script on a standby node"
  ! on "$TARGET" || fail 'a node cannot fence itself. Run this script on a node that stays up'
  [ "${#MOVING[@]}" -gt 0 ] || fail "$TARGET runs no resource that $HOST can take over. Check crm_mon -1"
}

# fence_target power|storage: fences TARGET with that kind of device, after confirmation and verification.
fence_target() {
  local report effect=Power-cycles
  [ "$1" = power ] || effect='Revokes the storage access of'
  confirm "$TARGET" "$effect $TARGET while its services run. Clients are interrupted, and data that has not reached the storage is lost"
  say '  running 80-verify.sh first'
  report=$(bash "$BUNDLE/runbook/80-verify.sh" 2>&1) || {
    say "$report"
    fail 'nothing was fenced, because 80-verify.sh fails on this node. A takeover could fail too'
  }
  say "  fencing $TARGET"
  fence "$TARGET"
  [ "$1" = power ] || say "  Storage fencing does not restart $TARGET, which may still hold its addresses. Reboot it now, unless another device has."
}

# await_takeover SECONDS: waits until each resource in MOVING has started on another node than TARGET.
await_takeover() {
  local id node began=$SECONDS
  for id in "${MOVING[@]}"; do
    wait_for $((began + $1 - SECONDS)) "started_on $id | grep -vxF $TARGET" "$id to start on another node" || {
      crm_mon -1 -rf || true
      fail "$id has not started on another node than $TARGET within $1 s. The deployment does not fail over: read journalctl -u pacemaker"
    }
    node=$(started_on "$id")
    say "  $id runs on $node"
    if ! on "$node" && [[ "$ELSEWHERE " != *" $node "* ]]; then ELSEWHERE+=" $node"; fi
  done
  say "  all resources had started $((SECONDS - began)) s after the fencing"
}

# test_drill_write MOUNT DIRECTORY USER: writes a file and reads it back, if the filesystem is mounted on this host. A write that waits for
# a lock manager or a server cannot be interrupted, so it runs in the background.
test_drill_write() {
  local file=$2/.quorate-drill-$HOST writer end=$((SECONDS + WRITE_SECONDS))
  if ! findmnt -n -M "$1" >/dev/null; then
    say "  $1 is not mounted on this host"
    return 0
  fi
  (write_test_file "$file" "$3" && read_test_file "$file" "$3" "$HOST" && as_user "$3" rm "$file") >/dev/null 2>&1 &
  writer=$!
  while kill -0 "$writer" 2>/dev/null; do
    [ "$SECONDS" -lt "$end" ] || fail "a write to $2 has blocked for $WRITE_SECONDS s. Read dmesg and journalctl"
    sleep 1
  done
  wait "$writer" || fail "$3 cannot write a file to $2 and read it back. Read dmesg and journalctl"
  say "  wrote a file and read it back"
  WRITTEN=$((WRITTEN + 1))
}

# need_active ID UNIT: exits if Pacemaker has started the resource on this host, but its unit has stopped since. The next monitor would
# notice that only later.
need_active() {
  started_on "$1" | grep -xF "$HOST" >/dev/null || return 0
  systemctl is-active --quiet "$2" || fail "$2 has started on $HOST, but is no longer running. Read journalctl -u $2"
}

# need_no_failures: exits if Pacemaker lists a resource as failed, or has restarted one after a failed monitor.
need_no_failures() {
  local status
  status=$(crm_mon -1 --output-as=xml)
  ! grep -E '<resource .* failed="true"|<failure .* task="monitor"' <<<"$status" ||
    fail 'a resource has failed after its start. Check crm_mon -1 -rf and journalctl -u pacemaker'
}

# end_drill: states what the drill has shown.
end_drill() {
  if is_dry_run; then return 0; fi
  [ -z "$ELSEWHERE" ] || caution "resources moved to$ELSEWHERE. To test the writes there, run $PHASE --check on each of these nodes"
  if [ "$WRITTEN" -gt 0 ]; then
    say "$PHASE: $HOST writes to its storage."
  else
    caution "no write was tested, because $HOST has mounted no filesystem of the design. Test the writes from a client"
  fi
}
