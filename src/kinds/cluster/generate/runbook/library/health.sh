# corosync_health VOTES WORD: WORD is how this version of Corosync reports a faulty link.
corosync_health() {
  local quorum votes
  quorum=$(corosync-quorumtool -s)
  votes=$(sed -n 's/^Total votes: *//p' <<<"$quorum")
  if [ -z "$votes" ]; then
    broken 'Corosync is not running'
  elif ! grep -Eq '^Quorate: +Yes' <<<"$quorum"; then
    broken "no quorum, with $votes of $1 votes"
  elif [ "$votes" -lt "$1" ]; then
    degraded "$votes of $1 votes"
  elif corosync-cfgtool -s | grep "$2" >/dev/null; then
    degraded 'a Corosync link is down'
  fi
}

# pacemaker_health ID:COPIES:PROMOTED...: compares the cluster with the number of nodes on which each resource should run and be promoted.
pacemaker_health() {
  local status
  if ! status=$(crm_mon -1 --inactive --failcounts --output-as=xml); then
    broken 'Pacemaker is not running'
    return 0
  fi
  { say "$status" && cibadmin --query --scope constraints; } | awk -v wanted="$*" '
    function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    function is(name) { return attribute(name) == "true" }
    function score(text) { return text == "INFINITY" ? 1000000 : text + 0 }
    function add(list, id) { return list (list == "" ? "" : ", ") id }
    /<cluster_options / && is("maintenance-mode") { print "1 the cluster is in maintenance mode" }
    /<node / { node = attribute("name") }
    /<node .* online="/ {
      state = is("unclean") ? "unclean" : !is("online") || is("pending") ? "offline" : is("standby") ? "in standby" : is("maintenance") ? "in maintenance mode" : ""
      if (state != "") print "1 " node " is " state
    }
    /<resource / {
      id = attribute("id"); sub(/:[0-9]+$/, "", id)
      works = is("active") && !is("failed")
      runs[id] += works
      promoted[id] += works && attribute("role") ~ /^(Promoted|Master)$/
      if (!works && attribute("resource_agent") ~ /^stonith:/) print "1 the fence device " id " is not running"
    }
    /<resource_history / && (count = score(attribute("fail-count"))) > 0 {
      if (count >= score(attribute("migration-threshold"))) print "1 " attribute("id") " is banned from " node " after failures"
      else print "1 " attribute("id") " has a fail count of " count " on " node
    }
    /<rsc_location / && attribute("id") ~ /^(cli-ban|drbd-fence-by-handler)-/ { print "1 the ban " attribute("id") " is in place" }
    END {
      count = split(wanted, resources, " ")
      for (at = 1; at <= count; at++) {
        split(resources[at], want, ":"); id = want[1]
        if (runs[id] == 0 || (want[3] > 0 && promoted[id] == 0)) down = add(down, id)
        else if (runs[id] < want[2] + 0 || promoted[id] < want[3] + 0) partial = add(partial, id)
      }
      if (down != "") print "2 not running: " down
      if (partial != "") print "1 on too few nodes: " partial
    }'
}
