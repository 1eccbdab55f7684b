# drbd_health RESOURCE GENERATION PRIMARY [TIEBREAKER...]: PRIMARY is "needed" if a host should have that role.
drbd_health() {
  local status
  if [ "$2" = 9 ]; then status=$(drbdsetup status "$1" --verbose); else status=$(drbdadm cstate "$1" && drbdadm dstate "$1" && drbdadm role "$1"); fi
  if [ -z "$status" ] || [[ $status == *Unconfigured* ]]; then
    degraded "DRBD $1 is down"
  elif [ "$2" = 9 ]; then
    awk -v name="DRBD $1" -v primary="$3" -v peer="$HOST" -v diskless=" ${*:4} " '
      function value(key) { return match($0, " " key ":[^ ]*") ? substr($0, RSTART + length(key) + 2, RLENGTH - length(key) - 2) : "" }
      function report(text) { if (!seen[text]++) print text }
      / role:Primary/ { primary = "found" }
      / connection:/ { peer = $1; state = value("connection"); apart += state != "Connected" }
      / connection:/ && state != "Connected" { report("1 " name " is disconnected from " peer " (" state ")") }
      / quorum:no/ { report((primary == "found" ? 2 : 1) " " name " has no quorum") }
      / role:Primary/ && / suspended:/ && value("suspended") != "no" { report("2 " name " has suspended its writes") }
      / (peer-)?disk:/ && !index(diskless, " " peer " ") {
        disk = value("disk") value("peer-disk")
        if (disk != "UpToDate" && (state == "" || state == "Connected")) report("1 " name " is " disk " on " peer)
      }
      END { if (primary == "needed" && !apart) print "2 " name " has no primary" }' <<<"$status"
  elif grep -Evx 'Connected|Verify.|UpToDate/UpToDate|(Primary|Secondary)/.*' <<<"$status" >/dev/null; then
    degraded "DRBD $1 is not in sync ($(grep -Ev '^(Primary|Secondary)/' <<<"$status" | uniq | xargs))"
  elif [ "$3" = needed ] && [[ $status != *Primary* ]]; then
    broken "DRBD $1 has no primary"
  fi
}
