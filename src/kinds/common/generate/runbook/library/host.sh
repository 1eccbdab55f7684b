# need_system ID VERSION: tests os-release(5). RHEL and its rebuilds, with the ID el, share a platform ID.
need_system() {
  if [ "$1" = el ]; then
    grep -Eq "^PLATFORM_ID=\"?platform:el$2\"?$" /etc/os-release
  else
    grep -Eq "^ID=\"?$1\"?$" /etc/os-release && grep -Eq "^VERSION_ID=\"?${2//./[.]}([.].*)?\"?$" /etc/os-release
  fi || fail 'this host does not run the target OS'
}

# need_free_space MIB
need_free_space() {
  local directory free
  for directory in /usr /var; do
    free=$(df --output=avail -B 1M "$directory" | tail -n 1)
    [ "$free" -ge "$1" ] || fail "$directory has $free MiB free, but packages and logs require $1 MiB"
  done
}

is_clock_synchronized() { [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" = yes ]; }

warn_of_free_clock() {
  is_clock_synchronized ||
    caution 'the clock is not synchronized with an NTP server yet. 10-packages.sh installs chrony, and 20-network-firewall.sh waits for synchronization'
}

await_clock() {
  wait_for 120 is_clock_synchronized 'the clock to synchronize' || fail 'the clock is not synchronized with an NTP server. Check chronyc sources'
}

# automatic_updaters: prints the timers that install updates (unattended-upgrade(8), dnf-automatic(8), os-update(8)).
automatic_updaters() {
  local timer timers=(dnf-automatic-install os-update)
  if command -v unattended-upgrade >/dev/null && [[ $(apt-config shell days APT::Periodic::Unattended-Upgrade) == "days='"[!0\']* ]]; then
    timers+=(apt-daily-upgrade)
  fi
  if grep -Eiqs '^apply_updates *= *(yes|true|on|1)' /etc/dnf/automatic.conf; then timers+=(dnf-automatic dnf5-automatic); fi
  for timer in "${timers[@]}"; do is_disabled "$timer.timer" || say "$timer.timer"; done
}

need_manual_updates() {
  local timer
  for timer in $(automatic_updaters); do
    need_consent automatic-updates "$timer installs updates, which can restart the cluster or its services on all hosts at once. Run systemctl disable --now $timer, and follow 91-rolling-update.md"
  done
  ! command -v needrestart >/dev/null || grep -Erqs "^[^#]*nrconf\{restart\} *= *.[li]" /etc/needrestart ||
    need_consent automatic-updates "needrestart may restart services after any package installation. Write \$nrconf{restart} = 'l'; to /etc/needrestart/conf.d/cluster.conf"
}

# need_disk DEVICE BYTES [REMEDY]
need_disk() {
  [ -b "$1" ] || fail "$1 is not a block device${3:+. $3}"
  [ "$2" -eq 0 ] || [ "$(blockdev --getsize64 "$1")" -ge "$2" ] || fail "$1 is smaller than the $2 bytes specified in the design"
}

# has_filesystem DEVICE TYPE [THING]: on a later run, the device might be in use on another host and unreadable here, so the record
# of THING also counts.
has_filesystem() {
  [ "$(blkid -p -s TYPE -o value "$1")" = "$2" ] || { [ -n "${3:-}" ] && was_deployed "$3" && ! is_blank "$1"; }
}

# Awk code that splits the names on a loopback line into this host's (with or without a domain) and the others.
# shellcheck disable=SC2016
LOOPBACK_NAMES='{ mine = others = "" }
/^(127\.|::1[ \t])/ {
  line = $0
  sub(/#.*/, "", line)
  count = split(line, name)
  for (i = 2; i <= count; i++) {
    if (name[i] == host || index(name[i], host ".") == 1 || index(host, name[i] ".") == 1) mine = mine " " name[i]
    else others = others " " name[i]
  }
}'

has_loopback_hostname() { awk -v host="$HOST" "$LOOPBACK_NAMES"' mine != "" { found = 1 } END { exit !found }' /etc/hosts; }

# remove_loopback_hostname FILE: moves the names to the address that this host has in the file. They keep their order, because
# hostname -f returns the first name on the first matching line.
remove_loopback_hostname() {
  local address hosts
  back_up_original /etc/hosts
  address=$(awk -v host="$HOST" '$2 == host { print $1; exit }' "$1")
  hosts=$(awk -v host="$HOST" -v address="$address" "$LOOPBACK_NAMES"' {
    if (mine == "") { print; next }
    if (mine != " " host && !said[mine]++) print address mine
    if (others != "") print $1 others
  }' /etc/hosts)
  say "$hosts" >/etc/hosts
}
