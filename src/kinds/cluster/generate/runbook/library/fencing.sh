# have_joined NODE...: succeeds if Pacemaker has completed their join. After a boot, a host is a Corosync member well before that.
have_joined() {
  local status node
  status=$(crm_mon -1 --output-as=xml) || return 1
  for node in "$@"; do
    grep "<node name=\"$node\" .* online=\"true\" .* pending=\"false\"" <<<"$status" >/dev/null || return 1
  done
}

# await_nodes SECONDS NODE...
await_nodes() {
  wait_for "$1" "have_joined ${*:2}" 'all nodes to join the cluster' ||
    fail 'not all nodes have joined the cluster. Check crm_mon -1 and corosync-cfgtool -s'
}

# await_fence_device ID: a node that has just booted registers its devices late, and until then a query fails.
await_fence_device() {
  wait_for 300 "stonith_admin --list-registered | grep -Fw $1" "Pacemaker to register the fence device $1" ||
    fail "Pacemaker has not registered $1 on this node. Check crm_mon -1 -rf and journalctl -u pacemaker"
}

# query_fence_device ID [SUSPECT]: SUSPECT is what to check if the device does not respond.
query_fence_device() {
  await_fence_device "$1"
  wait_for 90 "stonith_admin --query $1 --timeout 60" "fence device $1 to respond" || fail "$1 does not respond. Check ${2:-its address, username and password}"
}

# unfence NODE: Pacemaker unfences a node before it starts resources there, which maintenance mode delays.
unfence() { stonith_admin --unfence "$1" --timeout 120 || fail 'unfencing failed. Check journalctl -u pacemaker'; }

# fence NODE
fence() { stonith_admin --reboot "$1" --timeout 300 || fail "$1 was not fenced. Check journalctl -u pacemaker"; }

# join_count NODE
join_count() { corosync-cmapctl | grep -F ".members.$(crm_node --list | awk -v node="$1" '$2 == node { print $1 }').join_count "; }

# has_left NODE JOIN_COUNT: SBD reports success only after msgwait, and the node may have rebooted and rejoined by then.
has_left() {
  local now
  ! is_member "$1" || { [ -n "$2" ] && now=$(join_count "$1") && [ "$now" != "$2" ]; }
}

# test_power_fencing NODE
test_power_fencing() {
  local joins
  joins=$(join_count "$1") || true
  fence "$1"
  wait_for 120 "has_left $1 '$joins'" "$1 to leave the cluster" ||
    fail "$1 is still in the cluster, so the fence device did not power it off"
}

# test_storage_fencing NODE: a node that learns of its own fencing stops Pacemaker, but not Corosync (pacemaker-controld(7)).
test_storage_fencing() {
  unfence "$1"
  fence "$1"
  wait_for 120 "! have_joined $1" "$1 to leave the cluster" || fail "$1 is still in the cluster, so the fence device did not isolate it"
  say "  Storage fencing does not restart $1. Reboot it now, unless another device has."
}

# was_fenced NODE DIGEST: succeeds if this host has fenced the node with the devices that have this digest.
was_fenced() { [ "$(cat "$STATE/$DESIGN/fenced-$1")" = "$2" ]; }

# remember_fenced NODE DIGEST
remember_fenced() { say "$2" >"$STATE/$DESIGN/fenced-$1"; }

# await_reboot SECONDS NODE
await_reboot() {
  wait_for "$1" "have_joined $2" "$2 to boot and rejoin the cluster" ||
    fail "$2 did not rejoin the cluster. Check its console, and check that corosync and pacemaker are enabled at boot"
}

# is_fencing_proven NODE DIGEST: succeeds if any node has fenced it with these devices.
is_fencing_proven() { [ "$(crm_attribute --node "$1" --name fencing-proven --query --quiet 2>/dev/null)" = "$2" ]; }
