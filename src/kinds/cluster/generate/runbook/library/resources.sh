failed_actions() {
  { crm_mon -1 --output-as=xml || true; } | awk '
    function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    /<failure / { print attribute("op_key"), attribute("node"), attribute("task"), attribute("call"), attribute("last-rc-change") }'
}

# settle: waits until the cluster has no pending actions. A new failed action ends the script, except the first failed monitor of a
# resource, from which Pacemaker recovers. Earlier failures are left to the verification. crm_resource(8) exits with 124 on timeout.
settle() {
  local end=$((SECONDS + 900)) known monitors='' pending status action node task rest
  known=$(failed_actions)
  say '  waiting up to 900 s for the cluster to finish starting and moving resources'
  while :; do
    status=0
    pending=$(timeout 75 crm_resource --wait --timeout=15s 2>&1) || status=$?
    while read -r action node task rest; do
      if [ -z "$action" ] || grep -qxF -- "$action $node $task $rest" <<<"$known"; then continue; fi
      known+=$'\n'"$action $node $task $rest"
      if [ "$task" = monitor ] && [[ $monitors != *"<$action $node>"* ]]; then
        monitors+="<$action $node>"
        caution "$action failed on $node; the cluster is recovering the resource"
        continue
      fi
      crm_mon -1 -rf || true
      fail "$action failed on $node: read journalctl there, fix the cause, run crm_resource --cleanup, then run this script again"
    done <<<"$(failed_actions)"
    [ "$status" -ne 0 ] || return 0
    [ "$status" -eq 124 ] || fail "cannot wait for the cluster: $pending"
    if [ "$SECONDS" -ge "$end" ]; then
      caution 'the cluster still has pending actions after 900 s'
      return 0
    fi
    say "  still waiting, $((end - SECONDS)) s left"
    sed -n 's/^[[:space:]]*Action [0-9]*:[[:space:]]*/    /p' <<<"$pending"
  done
}

is_out_of_maintenance() { [ "$(crm_attribute --type crm_config --name maintenance-mode --query --quiet --default false)" = false ]; }

# is_held ID...: succeeds if the cluster keeps one of the resources stopped.
is_held() {
  local id
  for id in "$@"; do
    if crm_resource --resource "$id" --meta --get-parameter target-role 2>/dev/null | grep -x Stopped >/dev/null; then return 0; fi
  done
  return 1
}

# release ID...: without --force, the attributes of other group members are reported as duplicates.
release() {
  local id
  for id in "$@"; do crm_resource --resource "$id" --meta --delete-parameter target-role --force; done
}

REPORTED_MOVES=''

# placed ID ROLE HOMES ALLOWED MOVE [held]: checks that a resource runs, or is promoted, on as many nodes as designed, and only on
# allowed ones. After a failover, it warns once for all resources that moved together.
placed() {
  local id=$1 role=$2 homes=$3 allowed=$4 move=$5 found member here='' away='' missing=''
  found=$(crm_resource --resource "$id" --locate 2>/dev/null | sed -n 's/.* is running on: //p') || found=''
  [ "$role" = runs ] || found=$(grep -E ' (Promoted|Master) *$' <<<"$found") || found=''
  while read -r member _; do
    [ -n "$member" ] || continue
    case " $allowed " in
      *" $member "*) here+=" $member" ;;
      *) fail "$id $role on $member, which the design does not allow. Check crm_mon -1 -rf and any manually added constraints" ;;
    esac
    case " $homes " in *" $member "*) ;; *) away+=" $member" ;; esac
  done <<<"$found"
  for member in $homes; do
    case "$here " in *" $member "*) ;; *) missing+=" $member" ;; esac
  done
  if [ -z "$here" ] && is_held "$id"; then
    [ "${6:-}" != held ] || fail_as_held "$id"
    fail "$id has target-role=Stopped. Find out why it was stopped, then run crm_resource --resource $id --meta --delete-parameter target-role"
  fi
  [ -n "$here" ] || fail "$id $role on no node. Check crm_mon -1 -rf and journalctl -u pacemaker"
  [ "$(wc -w <<<"$here")" -ge "$(wc -w <<<"$homes")" ] ||
    fail "$id $role on$here but not on$missing. Check crm_mon -1 -rf and journalctl -u pacemaker"
  case "$REPORTED_MOVES" in *"<$move>"*) return 0 ;; esac
  [ -z "$away" ] || [ -z "$missing" ] || {
    REPORTED_MOVES+="<$move>"
    missing=${missing# }
    caution "$id $role on$away, but the design places it on $missing. To move it back, run crm_resource --resource $move --node ${missing%% *}, wait for the move, then run crm_resource --resource ${move%% *} --clear"
  }
}

# promoted_on ID
promoted_on() {
  { crm_resource --resource "$1" --locate 2>/dev/null || true; } | sed -nE 's/.* is running on: ([^ ]+) (Promoted|Master) *$/\1/p'
}

UNPROMOTED=''

# note_if_unpromoted ID
note_if_unpromoted() { [ -n "$(promoted_on "$1")" ] || UNPROMOTED+=" $1"; }

# promote_on ID NODE MOVED OPTION...: moves a resource that note_if_unpromoted has noted, by moving MOVED with these options. The wait
# covers the monitor interval, after which an agent reports its promotion score.
promote_on() {
  local id=$1 node=$2 moved=$3 found status=0
  found=$(promoted_on "$id")
  [[ "$UNPROMOTED " == *" $id "* && -n $found && $found != "$node" ]] || return 0
  say "  $id was promoted on $found, which was ready first. Moving it to $node"
  crm_resource --quiet --resource "$moved" "${@:4}" --node "$node"
  wait_for 300 "crm_resource --resource $id --locate | grep -E ' on: $node (Promoted|Master)'" "$id to be promoted on $node" || status=$?
  [ "$status" -ne 0 ] || (settle) || status=$?
  crm_resource --quiet --resource "$moved" --clear --node "$node"
  [ "$status" -eq 0 ] || fail "$id has not moved to $node. Check crm_mon -1 -rf"
}

need_idle_cluster() {
  local seen
  crm_mon -1
  stonith_admin --history '*' || true
  is_out_of_maintenance || fail 'the cluster is in maintenance mode. Run 60-resources.sh on the host listed for that script'
  seen=$(crm_mon -1 --output-as=xml)
  [[ $seen != *'mixed_version="true"'* ]] ||
    caution 'the nodes run different versions of Pacemaker, so an older one may not rejoin after a reboot. Complete the rolling update'
  ! grep -E '<failure |unclean="true"|blocked="true"' <<<"$seen" ||
    fail 'an action has failed or fencing is pending. Find the cause (journalctl -u pacemaker), fix it, then run crm_resource --cleanup'
}
