#!/bin/sh
# Prints the storage and cluster configuration of this host for Quorate. It changes nothing.
# Run it as root on each host, then import the files together:
#   sh quorate-collect.sh >"$(uname -n).txt"
# Common passwords are replaced here, and the import removes more. Read the output before you share it.
set -u
export LC_ALL=C
host=$(uname -n)

show() {
  for file in "$@"; do
    [ -f "$file" ] && [ -r "$file" ] && printf '==> %s:%s <==\n%s\n' "$host" "$file" "$(cat "$file")"
  done
}

run() {
  command -v "$1" >/dev/null && output=$(timeout 30 "$@" 2>/dev/null </dev/null) &&
    printf '==> %s:%s <==\n%s\n' "$host" "$*" "$output"
}

secret='[A-Za-z0-9_.-]*(pass|pwd|secret|community|token|cookie|(api|access|auth)_?key|hexadecimal_kg)[A-Za-z0-9_.-]*'
{
  show /etc/os-release /etc/hosts /etc/fstab /etc/exports /etc/exports.d/*.exports
  show /etc/drbd.conf /etc/drbd.d/global_common.conf /etc/drbd.d/*.res /var/lib/linstor.d/*.res
  show /etc/drbd-reactor.toml /etc/drbd-reactor.d/*.toml /etc/corosync/corosync.conf
  show /etc/sysconfig/sbd /etc/default/sbd
  show /etc/multipath.conf /etc/multipath/conf.d/*.conf /etc/iscsi/initiatorname.iscsi
  run cibadmin --query --scope configuration
  run gluster --mode=script volume info
  run multipath -ll
  run lsblk --json --bytes --output NAME,TYPE,SIZE,FSTYPE,UUID,LABEL,MOUNTPOINT
  run ip -o address
} | sed -E \
  -e 's/(shared-secret[[:space:]]+)("([^"\\]|\\.)*"|[^;[:space:]]+)/\1"REMOVED"/g' \
  -e "/<nvpair.* name=\"$secret\"/Is/ value=\"[^\"]*\"/ value=\"REMOVED\"/" \
  -e "s/($secret=)(\\\\\"[^\"]*\"|\"[^\"]*\"|'[^']*'|[^\"[:space:]]+)/\\1REMOVED/Ig" \
  -e 's/^([a-z.-]*password: ).*/\1REMOVED/'
