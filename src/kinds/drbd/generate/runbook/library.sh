# drbd_is_up RESOURCE: a resource that is up reports its disk states as local/peer (drbdadm(8), dstate).
drbd_is_up() { drbdadm dstate "$1" 2>/dev/null | grep / >/dev/null; }

# drbd_has_data RESOURCE: succeeds if all disks of the resource are attached and up to date on this host.
drbd_has_data() {
  local disks
  disks=$(drbdadm dstate "$1") && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"
}

# drbd_is_primary RESOURCE
drbd_is_primary() { drbdadm role "$1" | grep '^Primary' >/dev/null; }

# drbd_has_module GENERATION
drbd_has_module() { [[ $(modinfo -F version drbd 2>/dev/null) == "$1".* ]]; }

# drbd_load_module GENERATION: loads the module now, because the next script already stops the services and sets their data aside.
drbd_load_module() {
  drbd_has_module "$1" || return 1
  # A loaded module of another version stays until it is unloaded.
  [ ! -e /sys/module/drbd/version ] || [[ $(</sys/module/drbd/version) == "$1".* ]] || modprobe -r drbd || return 1
  modprobe drbd ||
    fail 'the kernel does not load the DRBD module. With Secure Boot, enroll the key that signs it (mokutil --import) and reboot'
}

# drbd_need_unused RESOURCE MINOR...: exits if an existing resource has the name or one of the minor numbers.
drbd_need_unused() {
  local file minor files=(/etc/drbd.conf /etc/drbd.d/*.res)
  local away='Choose a different name or minor number in the design. Only if the data of the existing resource is no longer needed, run drbdadm down on all its hosts and remove its configuration file'
  file=$(grep -lEs "^[[:space:]]*resource[[:space:]]+\"?${1//./\\.}\"?([[:space:]{]|\$)" "${files[@]}" | head -n 1) || true
  [ -z "$file" ] || fail "a resource named $1 already exists in $file. $away"
  for minor in "${@:2}"; do
    file=$(grep -lEs "minor[[:space:]]+$minor;|/dev/drbd$minor;" "${files[@]}" | head -n 1) || true
    [ -z "$file" ] || fail "minor number $minor is already used in $file. $away"
    [ ! -e "/sys/block/drbd$minor" ] || [ "$(cat "/sys/block/drbd$minor/size")" -eq 0 ] || fail "/dev/drbd$minor is in use. $away"
  done
}

# drbd_has_metadata RESOURCE: after a crash, dump-md only reports that the activity log must be applied, which drbdadm up does.
drbd_has_metadata() {
  local said
  drbd_is_up "$1" || said=$(drbdadm dump-md "$1" </dev/null 2>&1 >/dev/null) || [[ $said == *apply-al* ]]
}

# drbd_has_node_id RESOURCE ID: the dry run of adjust does not report a change of the host's own node ID.
drbd_has_node_id() { drbdsetup show "$1" | awk -v id="$2;" '$1 == "node-id" && !seen++ { wrong = $2 != id } END { exit wrong }'; }

# drbd_is_adjusted RESOURCE [NODE_ID]: succeeds unless the resource runs with another configuration. Only DRBD 9 has node IDs.
drbd_is_adjusted() {
  local changes
  drbd_is_up "$1" || return 0
  { [ -z "${2:-}" ] || drbd_has_node_id "$1" "$2"; } && changes=$(drbdadm -d adjust "$1") && [ -z "$changes" ]
}

# drbd_roles RESOURCE GENERATION: prints the role of this host, then those of its peers, one per line.
drbd_roles() {
  if [ "$2" = 9 ]; then drbdsetup status "$1" | sed -nE 's/.* role:([A-Za-z]+).*/\1/p'; else drbdadm role "$1" | head -n 1 | tr / '\n'; fi
}

# drbd_adjust_safely RESOURCE GENERATION NODE_ID LEAVE BACK: reviews the dry run of adjust, as drbdadm(8) recommends, and rejects changes
# that would detach a disk or disconnect two primaries. LEAVE and BACK say how to take this host out of service and return it.
# It stays out until its peers have the same options, because it cannot reconnect earlier.
drbd_adjust_safely() {
  local changes roles
  # A new peer must be diskless, because the metadata slots are fixed at creation (drbdmeta(8), create-md).
  local harmless='(net|disk|peer-device|resource)-options|(dis)?connect|(new|del)-path|del-peer|new-peer .*--bitmap=no'
  local downtime='Either revert the design and generate a new bundle, or schedule downtime: stop everything that uses the resource, run drbdadm down on all its hosts, and create new metadata for each new disk, changed node ID or new host with a disk (drbdadm(8), create-md). Those replicas then require a full synchronization'
  [ "$2" != 9 ] || drbd_has_node_id "$1" "$3" ||
    fail "$1 is running on this host with a node ID other than $3, and its metadata depends on that ID. $downtime"
  ! drbdadm cstate "$1" | grep -x StandAlone >/dev/null ||
    fail "$1 was disconnected manually or by a split brain, and applying the changes would reconnect it. See 95-split-brain-recovery.md"
  changes=$(drbdadm -d adjust "$1")
  sed -E 's/(--shared-secret=).*/\1.../' <<<"$changes"
  ! grep -Ev "^drbdsetup(-84)? ($harmless)( |\$)" <<<"$changes" >/dev/null ||
    fail "some of these changes cannot be applied while $1 is running. $downtime"
  if grep -E '^drbdsetup(-84)? (disconnect|del-path|del-peer)( |$)' <<<"$changes" >/dev/null; then
    roles=$(drbd_roles "$1" "$2")
    [[ $roles != Primary*Primary* ]] ||
      fail "$1 is primary on this host and on another host. Disconnecting them now would either fence one of them or fail. Take this host out of service first: 1. $4. 2. Run this script again here, then on the other hosts of $1. 3. Only then, because this host has missed the writes made in the meantime, $5"
    confirm "$1" "Disconnects $1 until this script has also run on its other hosts. No data is replicated during that time"
  fi
  drbdadm adjust "$1"
}

# drbd_is_connected RESOURCE: DRBD 8.4 also reports a resynchronization as the state of the connection (drbdadm(8), cstate).
drbd_is_connected() {
  local states
  states=$(drbdadm cstate "$1") && ! grep -Evx 'Connected|(WFBitMap|Sync|PausedSync|Verify).*' <<<"$states"
}

# drbd_await_peers RESOURCE
drbd_await_peers() {
  wait_for 300 "drbd_is_connected $1" "$1 to connect to its peers" ||
    fail "$1 is not connected. On all hosts, check drbdadm status $1, the firewall and the shared secret"
}

# drbd_need_uninitialized RESOURCE: a second initial synchronization would make outdated data authoritative, even with confirmation.
drbd_need_uninitialized() {
  [ ! -e "$STATE/$DESIGN/filled-$1" ] ||
    fail "$1 has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep"
  ! drbdadm dstate "$1" | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
    fail "$1 has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md"
}

# drbd_is_syncing RESOURCE GENERATION: a tiebreaker sees only that a peer's disk is inconsistent (drbdsetup(8), status).
drbd_is_syncing() {
  local states='(PausedSync|Sync|WFBitMap|Verify)[A-Za-z]*'
  if [ "$2" = 9 ]; then
    drbdsetup status "$1" | grep -E "replication:$states|peer-disk:Inconsistent"
  else
    drbdadm cstate "$1" | grep -Ex "$states"
  fi
}

# drbd_await_sync RESOURCE GENERATION SECONDS [REMARK]
drbd_await_sync() {
  local watch='cat /proc/drbd'
  [ "$2" != 9 ] || watch="drbdsetup status $1 --verbose --statistics"
  drbdadm status "$1" || cat /proc/drbd
  wait_for "$3" "! drbd_is_syncing $1 $2" "$1 to finish synchronizing" && return 0
  drbd_is_syncing "$1" "$2" || true
  fail "synchronization or verification of $1 is still in progress, which is normal${4:+ ($4)}. Monitor it with $watch, and run this script again when it has finished"
}

# drbd_is_in_sync RESOURCE: for DRBD 8.4.
drbd_is_in_sync() {
  local states
  states=$(drbdadm cstate "$1" && drbdadm dstate "$1") && ! grep -Evx 'Connected|UpToDate/UpToDate' <<<"$states"
}

# drbd_need_primary RESOURCE GENERATION
drbd_need_primary() {
  [[ $(drbd_roles "$1" "$2") == *Primary* ]] ||
    fail "no host is primary for $1, so nothing that uses it runs. Read the journal of the cluster manager, or start it with the switchover script"
}

# is_at_least VERSION MINIMUM
is_at_least() { printf '%s\n' "$2" "$1" | sort --version-sort --check=quiet; }

# drbd_version DRBD_KERNEL|DRBDADM: prints the version of the loaded module or of the tools.
drbd_version() { drbdadm --version | sed -n "s/^$1_VERSION=//p"; }

# drbd_need_versions MODULE TOOLS: exits unless both have at least these versions, and the module has the same major version.
drbd_need_versions() {
  local module tools
  module=$(drbd_version DRBD_KERNEL) tools=$(drbd_version DRBDADM)
  # Older tools print only a code for the version of the module.
  [ -n "$module" ] || module=$(sed -n 's/^version: \([^ ]*\).*/\1/p' /proc/drbd)
  say "  DRBD $module, drbd-utils $tools"
  { [ "${module%%.*}" = "${1%%.*}" ] && is_at_least "$module" "$1"; } ||
    fail "the loaded DRBD module has version $module, but the design requires $1 or a later ${1%%.*}.x"
  is_at_least "$tools" "$2" || fail "drbd-utils has version $tools, but the design requires $2 or later"
}

# drbd_need_fence_handler RESOURCE: exits if the handler is missing, or cannot read the state of a node from this Pacemaker.
drbd_need_fence_handler() {
  local handler
  handler=$(drbdadm dump "$1" | awk '$1 == "fence-peer" { gsub(/[";]/, ""); print $2 ~ /local-peers/ ? $4 : $2 }')
  [ -x "$handler" ] || fail "the fence-peer handler of $1, ${handler:-which is not configured}, cannot be run. Install the Pacemaker scripts of drbd-utils"
  [[ $handler != */crm-fence-peer* ]] || is_at_least "$(drbd_version DRBDADM)" 9.28 ||
    ! cibadmin --query --scope status | grep ' in_ccm="[0-9]' >/dev/null ||
    fail "$handler cannot read the state of a node from this version of Pacemaker, so a failover would time out. Install drbd-utils 9.28 or later"
}

# drbd_need_metadata_device DEVICE: exits unless the device is empty or holds nothing but DRBD metadata.
drbd_need_metadata_device() { [ "$(blkid -p -s TYPE -o value "$1")" = drbd ] || need_empty "$1"; }
