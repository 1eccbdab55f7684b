# gluster_cli ARGUMENT...: runs gluster(8) without questions. A command is repeated while another one holds the volume's lock.
gluster_cli() {
  local output status attempt
  for attempt in 1 2 3 4 5; do
    status=0
    output=$(timeout 600 gluster --mode=script "$@" 2>&1 </dev/null) || status=$?
    [[ $status -ne 0 && $output =~ Another\ transaction|Locking\ failed ]] || break
    sleep "$attempt"
  done
  if [ "$status" -eq 0 ]; then say "$output"; else say "$output" >&2; fi
  return "$status"
}

# gluster_retry SECONDS COMMAND...: repeats a test until it succeeds. After the time limit, it prints the test's last output.
gluster_retry() {
  local end=$((SECONDS + $1)) output
  until output=$("${@:2}" 2>&1); do
    [ "$SECONDS" -lt "$end" ] || { say "$output"; return 1; }
    sleep 1
  done
}

# gluster_facts: turns the output of "gluster volume info" into facts. A brick is named by its place in its set, which stays
# the same when arbiters are added.
gluster_facts() {
  awk '
    { at = index($0, ": "); name = substr($0, 1, at - 1); value = substr($0, at + 2); sub(/[ \t]+$/, "", value) }
    !at { next }
    name == "Type" { is_dispersed = value ~ /Disperse/ }
    name == "Status" { print "status = " (value == "Started" ? "started" : "not started") }
    name == "Number of Bricks" {
      count = split(value, numbers, /[^0-9]+/)
      size = count == 1 ? 1 : numbers[count] / numbers[1]
      type = size == 1 ? "distribute" : (is_dispersed ? "disperse " : "replica ") size
      print "type = " type (count < 4 ? "" : (is_dispersed ? " redundancy " : " arbiter ") numbers[3])
    }
    name ~ /^Brick[0-9]+$/ {
      sub(/ \(arbiter\)$/, "", value)
      at = index(value, ":/")
      print "brick " (bricks % size + 1) " of set " (int(bricks / size) + 1) " = " substr(value, at + 1) " on " substr(value, 1, at - 1)
      bricks++
    }
    name ~ /^[a-z][^ ]*$/ {
      if (tolower(value) ~ /^(on|yes|true|enable)$/) value = "on"
      if (tolower(value) ~ /^(off|no|false|disable)$/) value = "off"
      if (name ~ /server-quorum-ratio$/) sub(/%$/, "", value)
      print name " = " value
    }'
}

# gluster_option VOLUME NAME: prints the value of an option that is set. NAME can lack its prefix, as in "volume set".
gluster_option() {
  gluster_cli volume info "$1" | NAME=$2 awk '
    { at = index($0, ": "); name = short = substr($0, 1, at - 1); sub(/^[^.]*\./, "", short) }
    at && (ENVIRON["NAME"] ~ /\./ ? name : short) == ENVIRON["NAME"] && !found++ { print substr($0, at + 2) }'
}

# gluster_has_option VOLUME NAME [VALUE]: succeeds if the option has that value or, without one, is not set.
gluster_has_option() {
  local live
  live=$(gluster_option "$1" "$2") || return 1
  [ "$(gluster_facts <<<"$2: $live")" = "$(gluster_facts <<<"$2: ${3:-}")" ]
}

# gluster_put_option VOLUME NAME [VALUE]: sets an option or, without a value, resets it.
gluster_put_option() {
  local scope=$1
  ! gluster_has_option "$@" || return 0
  [ "$2" != cluster.server-quorum-ratio ] || scope=all
  if [ -n "${3:-}" ]; then gluster_cli volume set "$scope" "$2" "$3"; else gluster_cli volume reset "$scope" "$2"; fi
}

# gluster_keep_option VOLUME NAME: saves the value for gluster_restore_option. A repeated step keeps the first one.
gluster_keep_option() {
  local old
  [ ! -e "$WORK/option-$2" ] || return 0
  old=$(gluster_option "$1" "$2") || fail "cannot read the options of $1"
  say "$old" >"$WORK/option-$2"
}

gluster_set_option() {
  gluster_keep_option "$1" "$2"
  gluster_put_option "$@"
}

gluster_restore_option() { [ ! -e "$WORK/option-$2" ] || gluster_put_option "$1" "$2" "$(<"$WORK/option-$2")"; }

# gluster_change_bricks COMMAND VOLUME ARGUMENT...: runs add-brick or replace-brick. glusterd adds the peers to auth.allow for
# that time, and does not always restore the list (glusterfs issues 1391 and 2625).
gluster_change_bricks() {
  local status=0
  gluster_keep_option "$2" auth.allow
  gluster_cli volume "$@" || status=$?
  gluster_restore_option "$2" auth.allow
  return "$status"
}

# gluster_bricks VOLUME: prints the bricks of a volume, or of "all".
gluster_bricks() { gluster_cli volume info "$1" | awk '/^Brick[0-9]+: / { print $2 }'; }

# gluster_has_brick VOLUME BRICK
gluster_has_brick() {
  local bricks
  bricks=$(gluster_bricks "$1") || fail "cannot read the bricks of $1"
  grep -qxF -- "$2" <<<"$bricks"
}

# gluster_is_online VOLUME BRICK...: succeeds if the processes of these bricks run.
gluster_is_online() {
  local online brick status=0
  online=$(gluster_cli volume status "$1" detail | awk '$1 == "Brick" { brick = $NF } $1 == "Online" && $NF == "Y" { print brick }') || return 1
  for brick in "${@:2}"; do
    grep -qxF -- "$brick" <<<"$online" || { say "$brick is offline"; status=1; }
  done
  return "$status"
}

# gluster_peer_states: prints a line for each name of each other peer: the name, followed by the state.
gluster_peer_states() {
  gluster_cli peer status | awk '
    $1 == "Hostname:" { name = $2 }
    $1 == "State:" { state = substr($0, 8); print name, state }
    NF == 1 && state != "" { print $1, state }
    NF == 0 { state = "" }'
}

# gluster_are_connected [NAME...]: succeeds if all peers are connected, apart from those that have one of these names.
gluster_are_connected() {
  gluster_cli peer status | SKIPPED=" $* " awk -v RS= '
    $1 == "Hostname:" && !/State: Peer in Cluster \(Connected\)/ {
      for (i = 2; i <= NF; i++) if (index(ENVIRON["SKIPPED"], " " $i " ")) next
      print $2 " is not connected"
      failed = 1
    }
    END { exit failed }'
}

# gluster_is_peer NAME...: succeeds if the pool has another peer with one of these names, in whatever state.
gluster_is_peer() {
  local states
  states=$(gluster_peer_states) || fail 'cannot read the peers'
  cut -d ' ' -f 1 <<<"$states" | grep -xFf <(printf '%s\n' "$@") >/dev/null
}

gluster_is_detached() { ! gluster_is_peer "$@"; }

gluster_has_peer() { gluster_peer_states | grep -xF -- "$1 Peer in Cluster (Connected)" >/dev/null; }

# gluster_connected_peers [OPTION]: prints the peers to which this host, or the one in --remote-host, is connected.
gluster_connected_peers() {
  gluster_cli "$@" peer status | awk '$1 == "Hostname:" { name = $2 } $0 == "State: Peer in Cluster (Connected)" { print name }'
}

# gluster_peers_agree: succeeds if each connected peer has as many connections as this host. They connect to a new peer later.
gluster_peers_agree() {
  local peers peer
  peers=$(gluster_connected_peers) || return 1
  for peer in $peers; do
    [ "$(gluster_connected_peers "--remote-host=$peer" | wc -l)" -ge "$(wc -l <<<"$peers")" ] ||
      { say "$peer is not connected to all other peers"; return 1; }
  done
}

# gluster_probe NAME: adds a host to the pool, and records for gluster_detach that it was not a member.
gluster_probe() {
  gluster_has_peer "$1" || : >"$WORK/probed"
  gluster_cli peer probe "$1"
  gluster_retry 60 gluster_has_peer "$1" || fail "$1 has not joined the pool. Check gluster peer status"
  gluster_retry 60 gluster_peers_agree || fail "not all peers are connected to $1. Check gluster peer status on each of them"
}

# gluster_detach NAME BRICK_HOST: removes a host that gluster_probe has added, unless it has a brick.
gluster_detach() {
  if gluster_bricks all | cut -d / -f 1 | grep -xF -- "$2:" >/dev/null; then
    say "  $1 has a brick, and stays in the pool"
  elif [ -e "$WORK/probed" ] && gluster_is_peer "$1"; then
    gluster_cli peer detach "$1"
  fi
}

# gluster_is_healed VOLUME BRICK...: succeeds if no entry is pending heal in the sets of these bricks, and all their bricks answer.
gluster_is_healed() {
  local sets
  sets=$(gluster_cli volume info "$1" | awk '/^Number of Bricks: / { print $4 }') || return 1
  gluster_cli volume heal "$1" info | BRICKS=" ${*:2} " awk -v sets="$sets" '
    $1 == "Brick" { names[++count] = $2 }
    /^Number of entries: / { entries[count] = $4 }
    END {
      for (i = 1; i <= count; i++) {
        set[i] = int((i - 1) * sets / count)
        if (index(ENVIRON["BRICKS"], " " names[i] " ")) { wanted[set[i]]; found = 1 }
      }
      for (i = 1; i <= count; i++) {
        if (!(set[i] in wanted) || entries[i] == "0") continue
        print names[i] (entries[i] ~ /^[0-9]+$/ ? " has " entries[i] " entries pending heal" : " does not answer")
        failed = 1
      }
      exit failed || !found
    }'
}

# gluster_heal VOLUME BRICK...: like gluster_is_healed, but starts a heal when it fails. Otherwise the self-heal daemon can pause for
# cluster.heal-timeout, 10 minutes by default. Even a change of options can leave a file that was being written pending heal.
gluster_heal() {
  ! gluster_is_healed "$@" || return 0
  gluster_cli volume heal "$1" >/dev/null 2>&1 || true
  return 1
}

# gluster_wait_for_heal VOLUME BRICK...: waits up to an hour until the sets of these bricks are healed. Healing a directory adds its
# entries to a list that "heal info" may have read already, so one empty list is not enough.
gluster_wait_for_heal() {
  local end=$((SECONDS + 3600)) report=$((SECONDS + 10)) clean=0 output
  gluster_retry 60 gluster_is_online "$@" || fail "a brick has not started. Check gluster volume status $1"
  while [ "$clean" -lt 2 ]; do
    if output=$(gluster_heal "$@" 2>&1); then
      clean=$((clean + 1))
    else
      clean=0
      [ "$SECONDS" -lt "$end" ] || fail "$1 is not healed after an hour. Check gluster volume heal $1 info"
      [ "$SECONDS" -lt "$report" ] || { say "  waiting for the heal: ${output//$'\n'/, }"; report=$((SECONDS + 30)); }
    fi
    sleep 1
  done
}

# gluster_need_copies VOLUME BRICK OTHER...: exits unless the other bricks of the set can replace the data of this one.
gluster_need_copies() {
  gluster_retry 30 gluster_is_online "$1" "${@:3}" || fail "$2 is not replaced while another brick of its set is offline"
  if gluster_is_online "$1" "$2" >/dev/null; then
    gluster_retry 60 gluster_heal "$1" "$2" || fail "$2 is not replaced while its set has entries pending heal"
  else
    confirm "$1" "Replaces $2, which is offline. A write that only this brick has received is lost"
  fi
}

# gluster_need_only DIRECTORY MESSAGE [NAME...]: exits if the directory has an entry with another name.
gluster_need_only() {
  local entry
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    [ ! -e "$entry" ] || [[ " ${*:3} " == *" ${entry##*/} "* ]] || fail "$1 contains ${entry##*/}. $2"
  done
}

# gluster_need_new_brick DIRECTORY: exits unless the directory exists and has no files. "commit force" does not check that.
gluster_need_new_brick() {
  [ -d "$1" ] || fail "$1 does not exist. Check that its disk is mounted"
  gluster_need_only "$1" 'A new brick must be empty' .glusterfs lost+found
}

# gluster_is_mounted DEVICE DIRECTORY
gluster_is_mounted() { findmnt -rn -S "$1" -M "$2" >/dev/null; }

# gluster_need_mount_point DEVICE DIRECTORY: exits if mounting the device there would hide something.
gluster_need_mount_point() {
  ! gluster_is_mounted "$1" "$2" || return 0
  ! mountpoint -q "$2" || fail "another filesystem is mounted on $2. Choose a different brick directory"
  gluster_need_only "$2" 'Mounting the disk would hide it. Choose a different brick directory'
}

# gluster_need_on_mount DIRECTORY MOUNT_POINT: exits unless the directory is, or would be created, on the filesystem that is mounted there.
gluster_need_on_mount() {
  local existing=$1 found
  until [ -e "$existing" ]; do existing=$(dirname "$existing"); done
  found=$(findmnt -n -o TARGET -T "$existing" | tail -n 1)
  [ "$found" = "$(readlink -m "$2")" ] ||
    fail "$1 is on the filesystem at $found, but the plan expects $2. Check that its disk is mounted, or collect the configuration and plan again"
}

# gluster_need_own_mount MOUNT_POINT BRICK: exits unless another disk can take the mount point without hiding anything but the brick.
# A failed disk may no longer be mounted.
gluster_need_own_mount() {
  local inner directory=$2
  inner=$({ findmnt -rn -o TARGET; findmnt -rn --fstab -o TARGET || true; } | BELOW=$1/ awk 'index($0, ENVIRON["BELOW"]) == 1 && !found++')
  [ -z "$inner" ] || fail "$inner is a mount point inside $1. Collect the configuration and plan again"
  mountpoint -q "$1" || gluster_need_only "$2" "It is not on a disk that is mounted on $1. Collect the configuration and plan again"
  while [ "$directory" != "$1" ]; do
    gluster_need_only "${directory%/*}" 'It would become unavailable with the old disk' "${directory##*/}" lost+found
    directory=${directory%/*}
  done
}

# gluster_keep_brick VOLUME BRICK MOUNT_POINT: records for gluster_undo_reset whether the brick is mounted and online.
gluster_keep_brick() {
  ! mountpoint -q "$3" || : >"$WORK/was-mounted"
  ! gluster_is_online "$1" "$2" >/dev/null || : >"$WORK/was-online"
}

# gluster_undo_reset VOLUME BRICK NEW_DEVICE MOUNT_POINT: puts the old disk back, unless the new one has become the brick.
gluster_undo_reset() {
  if [ -e "$WORK/committed" ] || { gluster_is_mounted "$3" "$4" && gluster_is_online "$1" "$2" >/dev/null; }; then
    say "  not undone: the old disk of $2 misses all later writes. To go back, plan another replacement with an empty disk."
    return 0
  fi
  ! gluster_is_mounted "$3" "$4" || gluster_unmount "$4"
  restore_files
  [ ! -d /run/systemd/system ] || systemctl daemon-reload
  [ ! -e "$WORK/was-mounted" ] || mountpoint -q "$4" || mount "$4" || fail "cannot mount the old disk on $4"
  [ -e "$WORK/was-online" ] || return 0
  gluster_is_online "$1" "$2" >/dev/null || gluster_cli volume start "$1" force
  gluster_wait_for_heal "$1" "$2"
}

# gluster_need_space OLD NEW: exits unless the filesystem of the directory NEW has room for a copy of the directory OLD.
gluster_need_space() {
  local used free
  used=$(du -skx "$1" 2>/dev/null | cut -f 1) || true
  free=$(df -Pk "$2" | awk 'NR == 2 { print $4 }')
  [ "${used:-0}" -lt "$free" ] || fail "$2 has $free KiB free, but $1 holds $used KiB"
}

# gluster_unmount DIRECTORY: a brick process keeps its filesystem busy for a moment after it is told to stop.
gluster_unmount() { ! findmnt -M "$1" >/dev/null || gluster_retry 30 umount "$1" || fail "cannot unmount $1"; }

# gluster_need_unused BRICK...: stops an undo that would take the mount, the host names and the ports from a brick in use.
gluster_need_unused() {
  local brick
  for brick in "$@"; do
    ! gluster_has_brick all "$brick" || fail "$brick is in use, so this step and the earlier ones must stay in place"
  done
}

# gluster_brick_ports: prints the range from which the bricks of this host take their ports.
gluster_brick_ports() {
  { cat /etc/glusterfs/glusterd.vol 2>/dev/null || true; } | awk 'BEGIN { value["base-port"] = 49152; value["max-port"] = 60999 }
    $1 == "option" { value[$2] = $3 } END { print value["base-port"] "-" value["max-port"] }'
}
