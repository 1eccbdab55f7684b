ATTRIBUTE='function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }'

# read_cib AWK-ARGUMENT...: the last argument is the program.
read_cib() { awk "${@:1:$#-1}" "$ATTRIBUTE ${*: -1}" "$WORK/cib.xml"; }

# failures: prints the time, resource, node, operation and interval of each failure, the oldest first.
# A resource with a failure-timeout is left to Pacemaker.
failures() {
  read_cib '
    /<primitive / { primitive = attribute("id") }
    /<\/primitive>|<primitive .*\/>/ { primitive = "" }
    /<node_state / { node = attribute("uname") }
    /<nvpair / {
      name = attribute("name")
      if (name == "failure-timeout") expires[primitive] = 1
      if (sub(/^fail-count-/, "", name) && attribute("value") != "0") failed[name " " node] = 1
      else if (sub(/^last-failure-/, "", name)) times[name " " node] = attribute("value")
    }
    END {
      for (key in failed) {
        if (split(key, part, /[# ]/) != 3 || part[1] in expires || !match(part[2], /_[0-9]+$/)) continue
        print times[key] + 0, part[1], part[3], substr(part[2], 1, RSTART - 1), substr(part[2], RSTART + 1)
      }
    }' | sort -n
}

# actions FILE: prints the operation, resource and node of everything that Pacemaker would start, stop or fence.
actions() {
  CIB_shadow_dir=$WORK crm_simulate --quiet --run --xml-file "$1" --save-graph "$WORK/graph.xml" >/dev/null || return
  awk "$ATTRIBUTE"'
    /<(rsc_op|crm_event) / && attribute("operation") ~ /^(start|stop|promote|demote|migrate_to|stonith)$/ {
      id = attribute("operation_key"); sub("(:[0-9]+)?_" attribute("operation") "_0$", "", id)
      print attribute("operation"), id, attribute("on_node")
    }' "$WORK/graph.xml"
}

# is_idle: reads the state of the cluster, and succeeds if Pacemaker has nothing left to do.
is_idle() {
  local planned
  cibadmin --query >"$WORK/cib.xml" && planned=$(actions "$WORK/cib.xml") || exit
  [ -z "$planned$(read_cib '/<lrm_rsc_op / && attribute("op-status") == "-1" && attribute("interval") == "0"')" ]
}

# actions_after_cleanup ID NODE OPERATION_INTERVAL: before and after the probe that follows a cleanup. A clone that has
# started also sets its promotion score or link attribute, so the node gets those of its peers.
actions_after_cleanup() {
  local probed
  for probed in 0 1; do
    read_cib -v id="$1" -v node="$2" -v operation="$3" -v probed="$probed" '
      { lines[NR] = $0 }
      /<node_state / { current = attribute("uname") }
      current != "" && /<nvpair / && (attribute("name") == id || attribute("name") == "master-" id) {
        score = "<nvpair id=\"quorate-score\" name=\"" attribute("name") "\" value=\"" attribute("value") "\"/>"
      }
      current != node { next }
      /<nvpair / && attribute("name") == "fail-count-" id "#" operation { count = NR }
      /<lrm_resource / { resource = attribute("id") }
      /<lrm_rsc_op / && resource == id && (!probed || attribute("id") ~ /_last_failure_0$/) { lines[NR] = "" }
      END { lines[count] = score; for (at = 1; at <= NR; at++) print lines[at] }' >"$WORK/draft.xml" || return
    actions "$WORK/draft.xml" || return
  done
}

# starts_safely ID NODE: reads actions. They must start the resource on the node, and may interrupt only what is in MOVABLE.
starts_safely() {
  awk -v start="start $1 $2" -v movable=" ${MOVABLE[*]} " '
    $0 == start { starts = 1 }
    $1 != "start" && $1 != "promote" && !index(movable, " " $2 " ") { interrupts = 1 }
    END { exit !(starts && !interrupts) }'
}

# record_arrivals: notes when each storage unit first became active since the boot, so that a later remount excuses no
# failure. It must have held for 10 s, because a GlusterFS mount appears for a moment even if it fails.
# shellcheck disable=SC2015 # a unit is skipped if either test fails
record_arrivals() {
  local units unit since
  read -r -a units <<<"${STORAGE[*]-}"
  for unit in "${units[@]}"; do
    [ ! -s "$ARRIVALS/$unit" ] && systemctl is-active --quiet -- "$unit" || continue
    since=$(TZ=UTC systemctl show --property ActiveEnterTimestamp --value -- "$unit")
    [ -n "$since" ] && since=$(date --date "$since" +%s) || continue
    ((since + 10 > $(date +%s))) || echo "$since" >"$ARRIVALS/$unit"
  done
}

# lacked_storage ID TIME: succeeds if the resource has its remote storage on this node now, and did not have all of it yet at that time.
lacked_storage() {
  local units unit status=1
  read -r -a units <<<"${STORAGE[$1]-}"
  for unit in "${units[@]}"; do
    [ -s "$ARRIVALS/$unit" ] && systemctl is-active --quiet -- "$unit" || return
    (($2 >= $(<"$ARRIVALS/$unit"))) || status=0
  done
  return "$status"
}

# is_coordinator: only one node repeats starts, so that each is really tried.
is_coordinator() {
  [ "$(read_cib '/<cib / { dc = attribute("dc-uuid") } /<node_state / && attribute("id") == dc { print attribute("uname") }')" = "$NODE" ]
}

ARRIVALS=${RUNTIME_DIRECTORY:-/run/quorate-starts}
record_arrivals
WORK=$(mktemp -d)
trap 'rm -rf "$WORK"' EXIT
NODE=$(crm_node --name)
cibadmin --query >"$WORK/cib.xml"
failures >"$WORK/failures"

while read -r -u 3 time id node operation interval; do
  retry=false late=false
  if [ "$operation" = start ] && is_coordinator; then retry=true; fi
  if [ "$operation" != stop ] && [ "$node" = "$NODE" ] && lacked_storage "$id" "$time"; then late=true; fi
  $retry || $late || continue
  for ((tries = 0; ; tries++)); do
    ! is_idle || break
    ((tries < 24)) || exit 0
    sleep 5
  done
  [ -z "$(read_cib '/<nvpair / && attribute("name") == "maintenance-mode" && tolower(attribute("value")) ~ /^(true|on|yes|y|1)$/')" ] || exit 0
  failures | grep -Fx "$time $id $node $operation $interval" >/dev/null || continue
  planned=$(actions_after_cleanup "$id" "$node" "${operation}_$interval")
  if $retry && starts_safely "$id" "$node" <<<"$planned"; then
    message="Repeating the start of $id on $node."
  elif $late && [ -z "$planned" ]; then
    message="Clearing the failure of $id on $node, whose storage was not available yet."
  else
    continue
  fi
  # The prediction holds only for the state that it was made from.
  cibadmin --query | cmp -s - "$WORK/cib.xml" || continue
  echo "<5>$message"
  # Without --force, this would apply to the whole group.
  timeout 90 crm_resource --cleanup --quiet --force --resource "$id" --node "$node" --operation "$operation" --interval "${interval}ms"
  sleep 5
done 3<"$WORK/failures"
