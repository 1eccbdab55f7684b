# missing_cyrus_programs COMMAND...: prints line number, name and program of each entry of SERVICES and DAEMON whose program is not
# installed. A program without a path is looked up beside imapd (cyrus.conf(5)). COMMAND lists the files of the package.
missing_cyrus_programs() {
  local imapd line name program
  imapd=$("$@" 2>/dev/null | grep -E '^/.*/lib[^/]*/.*/imapd$' | head -n 1) || true
  if [ -z "$imapd" ] || [ ! -e /etc/cyrus.conf ]; then return 0; fi
  awk '
    /^[ \t]*#/ { next }
    /^[ \t]*[A-Za-z]+[ \t]*[{]/ { checked = toupper($0) ~ /^[ \t]*(SERVICES|DAEMON)/ }
    checked && match($0, /[ \t]cmd="?[^" \t]+/) {
      program = substr($0, RSTART + 5, RLENGTH - 5)
      sub(/^"/, "", program)
      print NR, $1, program
    }' /etc/cyrus.conf |
    while read -r line name program; do
      case $program in /*) ;; *) program=$(dirname "$imapd")/$program ;; esac
      [ -x "$program" ] || say "$line $name $program"
    done
}

# disable_missing_cyrus_programs COMMAND...
disable_missing_cyrus_programs() {
  local missing line name program
  missing=$(missing_cyrus_programs "$@")
  cp -a --backup=numbered /etc/cyrus.conf /etc/cyrus.conf.before-quorate
  while read -r line name program; do
    sed -i --follow-symlinks "$line s/^/#/" /etc/cyrus.conf
    say "  disabled $name in /etc/cyrus.conf: $program is not installed"
  done <<<"$missing"
}

# need_cyrus_programs COMMAND...
need_cyrus_programs() {
  local listed
  listed=$(missing_cyrus_programs "$@" | awk '{ printf "%s%s (line %s, %s)", (NR > 1 ? ", " : ""), $2, $1, $3 }')
  [ -z "$listed" ] ||
    fail "Cyrus cannot start, because /etc/cyrus.conf enables services that are not installed: $listed. Install their packages or comment these lines out"
}

check_queue_sockets() {
  local queue file
  queue=$(postconf -h queue_directory)
  while read -r file; do
    need_consent queue-sockets "$file refers to a path in $queue, which fails over without that service. Use a socket under /run instead. If Postfix runs in a chroot, disable the chroot (postconf -F '*/*/chroot = n', postfix reload)"
  done < <(grep -rlsE --exclude-dir=postfix --exclude-dir=selinux --exclude-dir='apparmor*' --exclude='*.before-quorate' --exclude=postfix --exclude=postfix.conf -- "^[^#]*$queue/" /etc)
  if systemctl is-active --quiet rsyslog && [[ $(postconf -Fh '*/*/chroot') == *y* ]]; then
    caution "Postfix runs in a chroot and can lose its connection to syslog when $queue fails over. Disable the chroot (postconf -F '*/*/chroot = n', postfix reload)"
  fi
}

# below_mount DIRECTORY COMMAND...: runs the command in a mount namespace of its own, in which nothing is mounted on the directory.
below_mount() {
  # shellcheck disable=SC2016
  if mountpoint -q "$1"; then unshare --mount sh -c 'umount --lazy "$0" && exec "$@"' "$@"; else "${@:2}"; fi
}

# create_maildrop QUEUE: without this directory, postdrop(1) never returns, and neither does a cron job or DRBD handler that sends mail.
create_maildrop() {
  below_mount "$1" install -d -o postfix -g "$(postconf -h setgid_group)" -m 730 "$1/maildrop"
  if selinuxenabled 2>/dev/null; then below_mount "$1" restorecon "$1/maildrop"; fi
}

# check_maildrop QUEUE
check_maildrop() {
  local waiting
  waiting=$(below_mount "$1" find "$1/maildrop" -type f | wc -l) || fail 'local mail would hang while this host is a standby. Run 15-files.sh again'
  [ "$waiting" -eq 0 ] ||
    caution "$waiting local messages were sent while this host was a standby, and are not delivered. While it is one, read them with postcat $1/maildrop/*"
}

# need_absent CONSEQUENCE UNIT...: for a Kolab daemon that the design does not run on this host.
need_absent() {
  local unit
  for unit in "${@:2}"; do
    systemctl cat "$unit" >/dev/null 2>&1 || continue
    need_consent kolab-daemons "$unit is installed, but the design does not manage it. $1. In Quorate, choose Add the Kolab daemons in the menu of the IMAP service"
    return 0
  done
}
