# The full drill runs on a machine outside the cluster, which outlives every node and keeps the list of acknowledged writes.

# How long the writes must go on after a takeover. DRBD notices the loss of a peer only after 10 s.
STABLE_SECONDS=${QUORATE_STABLE_SECONDS:-30}

# How long a node may take to boot, rejoin and resynchronize.
RETURN_SECONDS=${QUORATE_RETURN_SECONDS:-1800}

# log_in HOST COMMAND: the keepalives end a connection to a host that has lost its power.
log_in() {
  # shellcheck disable=SC2086 # QUORATE_SSH can have options.
  ${QUORATE_SSH:-ssh -o BatchMode=yes -o ConnectTimeout=20 -o ServerAliveInterval=10} "$1" "$2"
}

# remote HOST COMMAND...: runs a command or a function of this library on the host.
remote() { log_in "$1" bash <<<"set -euo pipefail; . $(printf %q "$DRILL_COPY/runbook/lib.sh"); $(printf '%q ' "${@:2}") </dev/null"; }

is_mount_point() { [[ $(</proc/self/mounts) == *" $1 "* ]]; }

# append_records MOUNT DIRECTORY USER NAME: appends a record every second while the filesystem is mounted, and prints it after fsync(2).
# It ends with the drill, or at the first output after its connection has closed.
append_records() {
  local count=0 prefix=$HOST-$$-$RANDOM
  while [ -d "$BUNDLE" ] && sleep 1; do
    count=$((count + 1))
    # The working directory keeps the filesystem from being unmounted between the test and the write.
    if is_mount_point "$1" && (cd "$1" && is_mount_point "$1" && umask 022 &&
      as_user "$3" dd of="$2/$4-$HOST" oflag=append conv=notrunc,fsync status=none <<<$'\n'"$prefix-$count"); then
      say "$prefix-$count"
    else
      say ''
    fi
  done
}

# stored_records MOUNT DIRECTORY USER NAME: prints the records of all hosts, from the storage and not from the page cache.
stored_records() {
  is_mount_point "$1" &&
    as_user "$3" timeout 120 find "$2/" -maxdepth 1 -name "$4-*" -exec dd if={} iflag=nocache count=0 status=none ';' -exec cat {} ';'
}

# remove_records MOUNT DIRECTORY USER NAME
remove_records() { ! is_mount_point "$1" || as_user "$3" timeout 60 find "$2/" -maxdepth 1 -name "$4-*" -delete; }

# drill_status NODE KNOWN_FAILURES ID...: prints "failed" with a new failed action, "waiting" with what is pending, or "moved" with the
# nodes that run the resources now. A failed start or monitor can follow from the lost node, and the verification reports it.
drill_status() {
  local failure
  if failure=$(failed_actions | grep -vxF -e "$2" | grep -E '^[^ ]+ [^ ]+ (stop|demote) '); then
    awk '{ print "failed", $1, "has failed on", $2; exit }' <<<"$failure"
    return 0
  fi
  crm_mon -1 --output-as=xml | awk -v node="$1" -v wanted="${*:3}" '
    function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    /<resource / {
      id = attribute("id"); sub(/:[0-9]+$/, "", id)
      runs = attribute("failed") == "false" && attribute("pending") ~ /^(Monitoring)?$/
      is_active = attribute("role") ~ /^(Started|Promoted|Master)$/
    }
    /<\/resource>/ || /<resource .*\/>/ { id = "" }
    id != "" && /<node / {
      if (attribute("name") == node) left = id
      else if (runs) { started[id]; if (is_active && index(" " wanted " ", " " id " ") && !seen[attribute("name")]++) nodes = nodes " " attribute("name") }
    }
    END {
      if (left != "") { print "waiting", left, "is still on", node; exit }
      for (at = split(wanted, ids); at > 0; at--) if (!(ids[at] in started)) missing = ids[at]
      print missing == "" ? "moved" nodes : "waiting " missing " is not running"
    }'
}

# result CHECK EXPECTED OBSERVED
result() {
  say "  $1: $3"
  DRILL_TABLE+="| $STEP_TITLE | $1 | $2 | $3 | ${4:-passed} |"$'\n'
}

# mismatch CHECK EXPECTED OBSERVED: ends the drill, because a second fault could stop the cluster.
mismatch() {
  result "$@" '**FAILED**'
  exit 1
}

# drill_step TITLE: fails in a dry run.
drill_step() {
  STEP_TITLE=$1 STEP_BEGAN=$SECONDS
  say "- $1"
  ! is_dry_run
}

# begin_full_drill DESIGN NODES OTHER_HOST...
begin_full_drill() {
  local host report
  read -r -a DRILL_NODES <<<"$2"
  DRILL_HOSTS=("${DRILL_NODES[@]}" "${@:3}") DRILL_COPY=$STATE/$1/drill-$$ DRILL_TABLE='' STANDBY_NODE='' PLACES=() WRITERS=()
  drill_step 'Verify the deployment' || return 0
  ! on "${DRILL_NODES[@]}" || fail "the full drill fences $HOST too. Run it on a machine outside the cluster that can log in to all hosts"
  confirm full-drill "Moves all services, and fences $2 in turn. Clients are interrupted each time"
  DRILL_WORK=$(mktemp -d)
  trap end_full_drill EXIT
  trap 'exit 130' INT TERM HUP
  for host in "${DRILL_HOSTS[@]}"; do
    tar -C "$BUNDLE" -cf - MANIFEST.sha256 runbook "hosts/$host" |
      log_in "$host" "mkdir -p -m 700 '$DRILL_COPY' && tar -C '$DRILL_COPY' --no-same-owner -xmf - && sync -f '$DRILL_COPY'" ||
      fail "cannot copy the runbook to $host. Check that ${QUORATE_SSH:-ssh} $host logs in as root without a question"
    report=$(remote "$host" bash "$DRILL_COPY/runbook/80-verify.sh" 2>&1) || { say "$report" && mismatch "80-verify.sh on $host" succeeds fails; }
    result "80-verify.sh on $host" succeeds succeeds
  done
  ! remote "${DRILL_NODES[0]}" crm_mon -1 --output-as=xml | grep '<node .* standby="true"' || fail 'a node is in standby already'
}

# keep_writing NUMBER MOUNT DIRECTORY USER HOST...: starts a writer on each of the hosts.
keep_writing() {
  local host record
  drill_step "Start to write to $3" || return 0
  PLACES[$1]="$2 $3 $4 .quorate-drill-$$-$1" WRITERS[$1]=${*:5}
  : >"$DRILL_WORK/$1"
  for host in "${@:5}"; do
    while [ -d "$DRILL_WORK" ]; do
      at_place "$1" "$host" append_records | while read -r record && [ -d "$DRILL_WORK" ]; do
        [ -z "$record" ] || say "$SECONDS $host $record" >>"$DRILL_WORK/$1"
      done || true
      sleep 2
    done >/dev/null 2>&1 &
  done
  expect_writes "$SECONDS" "$1"
}

# at_place NUMBER HOST FUNCTION
at_place() {
  local place
  read -r -a place <<<"${PLACES[$1]}"
  remote "$2" "$3" "${place[@]}"
}

# has_written NUMBER TIME
has_written() { awk -v time="$2" '$1 > time { found = 1 } END { exit !found }' "$DRILL_WORK/$1"; }

# expect_writes TIME NUMBER...: requires a write after that time, and reads back all that were acknowledged.
expect_writes() {
  local number directory host pause count lost
  for number in "${@:2}"; do
    read -r _ directory _ <<<"${PLACES[$number]}"
    wait_for $(($1 - SECONDS + WRITE_SECONDS)) "has_written $number $1" "a write to $directory" ||
      mismatch "Writes to $directory" continue "none for $WRITE_SECONDS s"
    cp "$DRILL_WORK/$number" "$DRILL_WORK/acknowledged"
    read -r host pause count < <(awk -v last="$STEP_BEGAN" '$1 > last { if ($1 - last > pause) pause = $1 - last; last = $1 }
      { host = $2 } END { print host, pause + 0, NR }' "$DRILL_WORK/acknowledged")
    result "Writes to $directory" continue "continue, longest pause $pause s"
    at_place "$number" "$host" stored_records >"$DRILL_WORK/stored" || mismatch "Records in $directory" 'none lost' "unreadable on $host"
    lost=$(awk 'FILENAME == ARGV[1] { stored[$0]; next } !($3 in stored) { lost++ } END { print lost + 0 }' "$DRILL_WORK"/{stored,acknowledged})
    [ "$lost" -eq 0 ] || mismatch "Records in $directory" 'none lost' "$lost of $count lost"
    result "Records in $directory" 'none lost' "0 of $count lost, read on $host"
  done
}

# boot_ids [NODE]: prints the name and the boot ID of each node but this one.
boot_ids() {
  local node
  for node in "${DRILL_NODES[@]}"; do
    [ "$node" = "${1:-}" ] || say "$node $(remote "$node" cat /proc/sys/kernel/random/boot_id 2>/dev/null)"
  done
}

# expect_no_reboot BOOT_IDS [NODE]
expect_no_reboot() {
  local rebooted
  rebooted=$(boot_ids "${2:-}" | grep -vxF -e "$1" | cut -d ' ' -f 1 | xargs) || true
  [ -z "$rebooted" ] || mismatch 'Unplanned reboots' none "$rebooted"
  result 'Unplanned reboots' none none
}

# expect_takeover NODE PEER SECONDS KNOWN_FAILURES ID...
expect_takeover() {
  local state detail end=$((SECONDS + $3)) expected="run without $1"
  [ $# -gt 4 ] || expected=stop
  while :; do
    read -r state detail < <(remote "$2" drill_status "$1" "${@:4}" || say "waiting $2 does not answer")
    [ "$state" != moved ] || break
    { [ "$state" = waiting ] && [ "$SECONDS" -lt "$end" ]; } || mismatch Resources "$expected" "$detail"
    sleep 5
  done
  result Resources "$expected" "run on ${detail:-no node}, seen after $((SECONDS - STEP_BEGAN)) s"
}

# set_standby NODE PEER
set_standby() {
  STANDBY_NODE=$1 STANDBY_PEER=$2
  remote "$2" crm_attribute --node "$1" --name standby --update on
}

end_standby() { remote "$STANDBY_PEER" crm_attribute --node "$STANDBY_NODE" --name standby --delete >/dev/null && STANDBY_NODE=''; }

# is_back NODE PEER
is_back() {
  remote "$2" have_joined "$1" && remote "$2" crm_resource --wait --timeout=120s &&
    remote "$1" bash "$DRILL_COPY/runbook/80-verify.sh" >"$DRILL_WORK/report" 2>&1
}

# drill_node standby|power|storage NODE PEER SECONDS WRITES ID...: puts the node in standby, or fences it with that kind of device.
# The simulation expects the resources, and the writes with the numbers in WRITES, to go on without the node.
drill_node() {
  local fenced=$2 title="Fence $2" boots known
  [ "$1" != standby ] || fenced='' title="Put $2 in standby"
  drill_step "$title" || return 0
  boots=$(boot_ids) known=$(remote "$3" failed_actions)
  STEP_BEGAN=$SECONDS
  [ -z "$fenced" ] || remote "$3" fence "$2" || mismatch Fencing succeeds fails
  # A fenced node stays in standby too. Its quick return would hide that the others cannot do without it.
  set_standby "$2" "$3"
  [ "$1" != storage ] || say "  Storage fencing does not restart $2, which may still hold its addresses. Reboot it now, unless another device has."
  expect_takeover "$2" "$3" "$4" "$known" "${@:6}"
  # shellcheck disable=SC2086 # A list of numbers.
  expect_writes $((SECONDS + STABLE_SECONDS)) $5
  expect_no_reboot "$boots" "$fenced"

  drill_step "Return $2"
  end_standby
  : >"$DRILL_WORK/report"
  wait_for "$RETURN_SECONDS" "is_back $2 $3" "$2 to rejoin and pass 80-verify.sh" ||
    { cat "$DRILL_WORK/report" && mismatch "80-verify.sh on $2" succeeds "still fails after $RETURN_SECONDS s"; }
  result "80-verify.sh on $2" succeeds "succeeds after $((SECONDS - STEP_BEGAN)) s"
  [ -z "$fenced" ] || [[ $boots != *"$(remote "$2" cat /proc/sys/kernel/random/boot_id)"* ]] || mismatch "Reboot of $2" yes no
  expect_writes "$SECONDS" "${!PLACES[@]}"
}

# end_full_drill: runs on any exit. After a failure, the records stay for inspection.
end_full_drill() {
  local status=$? number host
  set +e
  [ -z "$STANDBY_NODE" ] || end_standby || caution "$STANDBY_NODE may still be in standby. Run crm_standby --node $STANDBY_NODE --delete"
  rm -rf "$DRILL_WORK"
  if [ "$status" -eq 0 ]; then
    wait
    for number in "${!PLACES[@]}"; do
      for host in ${WRITERS[$number]}; do at_place "$number" "$host" remove_records; done
    done
  fi
  for host in "${DRILL_HOSTS[@]}"; do log_in "$host" "rm -rf '$DRILL_COPY'" </dev/null 2>/dev/null; done
  printf '\nFull failover drill of %s, %s\n\n' "${DRILL_NODES[*]}" "$(date -u '+%F %R UTC')"
  printf '| Step | Check | Expected | Observed | Result |\n|---|---|---|---|---|\n%s\n' "$DRILL_TABLE"
  [ "$status" -eq 0 ] || fail "the full drill has failed in the step \"$STEP_TITLE\". Read crm_mon -1 -rf and the journals of the nodes"
  [ "${#PLACES[@]}" -gt 0 ] || say 'No write was tested, because the design has no filesystem for one. Test the writes from a client.'
  say 'The full drill has passed.'
}
