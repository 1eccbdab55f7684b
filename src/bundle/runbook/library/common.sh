# Functions shared by the runbook scripts. This file is sourced, not run.
# shellcheck shell=bash

# The scripts parse command output, so they require a fixed locale.
export LC_ALL=C

HOST=$(uname -n)
INVOKED_AS=$0
[ -x "$0" ] || INVOKED_AS="bash $0"
BUNDLE=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
SECRETS=${QUORATE_SECRETS:-/etc/quorate/secrets}
STATE=${QUORATE_STATE:-/var/lib/quorate}

say() { printf '%s\n' "$*"; }

fail() {
  printf '%s: %s\n' "$(basename "$0")" "$*" >&2
  exit 1
}

# on HOST...: succeeds if this host is one of the given hosts.
on() {
  local host
  for host in "$@"; do
    [ "$host" = "$HOST" ] && return 0
  done
  return 1
}

# start_phase DESIGN FILE HOST...: exits successfully on hosts to which the script does not apply.
start_phase() {
  DESIGN=$1
  PHASE=$2
  shift 2
  [ -d "$BUNDLE/hosts/$HOST" ] || fail "the hostname $HOST (uname -n) does not match any host in this bundle"
  if ! on "$@"; then
    say "$PHASE: nothing to do on $HOST."
    exit 0
  fi
  [ "$(id -u)" -eq 0 ] || fail 'run this script as root'
  [ -r "$BUNDLE/MANIFEST.sha256" ] || fail "$BUNDLE/MANIFEST.sha256 cannot be read: copy the whole bundle to this host"
  ! is_outdated ||
    fail "this bundle is outdated, because a plan has changed $HOST since it ran. Use the bundle of the plan's target instead"
}

# last_plan: prints the record of the change plan that was completed last. It names the design of its target.
last_plan() {
  local record last=''
  for record in "$STATE"/.plans/*/complete; do [ ! "$record" -nt "$last" ] || last=$record; done
  [ -n "$last" ] && cat "$last"
}

# is_outdated: succeeds if a plan has led from this bundle to another design.
is_outdated() {
  local record
  record=$(last_plan) && ! grep -qxF -e "${record%%$'\n'*}" "$BUNDLE/MANIFEST.sha256" &&
    grep -qxF -e "$(cd "$BUNDLE" && sha256sum MANIFEST.sha256)" "$STATE"/.plans/*/complete
}

# ended FILE: succeeds if that script has completed on this host with the current bundle.
ended() { { (cd "$BUNDLE" && sha256sum --status --check) <"$STATE/$DESIGN/$1"; } 2>/dev/null; }

# after FILE HOST...: on these hosts, requires that script to have completed with the current bundle.
after() {
  local before=$1
  shift
  if ! on "$@" || ended "$before"; then return 0; fi
  # A plan takes the place of the earlier scripts.
  if [ "$PHASE" = 80-verify.sh ] && last_plan >/dev/null; then return 0; fi
  if is_dry_run; then
    say "$before must run first with this bundle, and can change which of these steps are needed."
    return 0
  fi
  [ ! -e "$STATE/$DESIGN/$before" ] || fail "$before ran on $HOST with a different bundle. Run it again with this bundle"
  fail "run $before on $HOST first"
}

# begin_phase: called before the script changes the host. If this script or a later one completed with a different bundle,
# its marker is emptied so that it must run again. The empty marker still shows that it completed once.
begin_phase() {
  local mark
  if is_dry_run; then return 0; fi
  for mark in "$STATE/$DESIGN"/[0-9][0-9]-*.sh; do
    if [ ! -e "$mark" ] || [[ $(basename "$mark") < $PHASE ]] || ended "$(basename "$mark")"; then continue; fi
    : >"$mark"
  done
}

# require_same_design: exits immediately on a host that was deployed from a different design. Otherwise, every part of that
# deployment would be reported as a conflict.
require_same_design() {
  local folder old
  for folder in "$STATE"/*/; do
    old=$(basename "$folder")
    if [ "$old" = "$DESIGN" ] || { [ ! -e "$folder/15-files.sh" ] && [ ! -e "$folder/files" ]; }; then continue; fi
    fail "this host was deployed from the design $old. If the design was only renamed, run mv -T $STATE/$old $STATE/$DESIGN on all its hosts. If this is a different deployment, first remove $old by completing every step of runbook/99-teardown.md in its bundle. Until then, do not erase anything from the disks of this host"
  done
}

# end_phase: records that this script completed, and with which bundle, so that the next script can run.
end_phase() {
  if is_dry_run; then
    say "$PHASE: dry run, nothing was changed on $HOST."
    return 0
  fi
  [ "$PROBLEMS" -eq 0 ] || fail "$PROBLEMS of the checks failed. Fix the problems reported above, then run this script again"
  mkdir -p "$STATE/$DESIGN"
  (cd "$BUNDLE" && sha256sum MANIFEST.sha256) >"$STATE/$DESIGN/$PHASE"
  # Write the files to disk before a STONITH test cuts the power. A global sync could hang on a network mount.
  sync --file-system /etc "$STATE"
  say "$PHASE: done on $HOST."
}

# is_ours FILE: succeeds if 15-files.sh installed the file.
is_ours() { grep -qxsF -- "$1" "$STATE/$DESIGN/files"; }

# was_deployed THING: succeeds if any bundle has recorded the item as created or as managed by the cluster.
was_deployed() { grep -qxsF -- "$1" "$STATE/$DESIGN/deployed"; }

# remember_deployed THING
remember_deployed() {
  mkdir -p "$STATE/$DESIGN"
  was_deployed "$1" || printf '%s\n' "$1" >>"$STATE/$DESIGN/deployed"
}

# leave_marker NAME: records that a step has run on this host.
leave_marker() { mkdir -p "$STATE/$DESIGN" && : >"$STATE/$DESIGN/$1"; }

# is_blank DEVICE: succeeds if the device is readable and empty. blkid(8) does not distinguish empty from unreadable.
is_blank() {
  local rc=0
  head -c 1 "$1" >/dev/null 2>&1 || return 1
  blkid -p "$1" >/dev/null 2>&1 || rc=$?
  [ "$rc" -eq 2 ]
}

# need_empty DEVICE: exits unless the device is empty, which blkid(8) reports with exit status 2. It does not know the header of SBD.
need_empty() {
  local rc=0
  blkid -p "$1" || rc=$?
  [ "$rc" -ne 2 ] || cmp -s -n 8 "$1" - <<<SBD_SBD_ || return 0
  if [ "$(lsblk -nro NAME "$1" 2>/dev/null | wc -l)" -gt 1 ] || [ -n "$(lsblk -nro MOUNTPOINT "$1" 2>/dev/null)" ]; then
    fail "$1 is not empty and is in use on this host (see lsblk $1). Specify a different disk in the design"
  fi
  fail "$1 is not empty. Check its contents, which might belong to a stopped service or to another host. Erase it with wipefs only if the data is no longer needed"
}

# caution WORDS: prints a warning. The script continues.
caution() { say "  warning: $*"; }

# need_consent NAME PROBLEM...: exits unless the administrator accepts the problem with NAME in CONFIRM, now or in an earlier run.
need_consent() {
  was_deployed "accepted $1" || [[ " ${CONFIRM:-} " == *" $1 "* ]] || fail "${*:2}. To accept this instead, run: CONFIRM=$1 $INVOKED_AS"
  remember_deployed "accepted $1"
  say "  accepted with CONFIRM=$1: ${*:2}"
}

# confirm NAME EFFECT...: exits unless NAME is in CONFIRM, a space-separated list.
confirm() {
  case " ${CONFIRM:-} " in
    *" $1 "*) return 0 ;;
  esac
  fail "this step requires confirmation. Effect: ${*:2}. To proceed, run: CONFIRM=$1 $INVOKED_AS"
}

# secret NAME: prints the secret, or exits if it is missing on this host.
secret() {
  local value
  [ -s "$SECRETS/$1" ] || fail "$SECRETS/$1 is missing (see secrets/README.md)"
  value=$(<"$SECRETS/$1")
  case $value in
    *CHANGE_ME_* | *$'\n'*) fail "$SECRETS/$1 must be a single line and must not contain CHANGE_ME_" ;;
  esac
  printf '%s' "$value"
}

# filled FILE: prints the file with each CHANGE_ME_<name> placeholder replaced by its secret.
filled() {
  local text value
  [ -r "$1" ] || fail "$1 cannot be read: copy the whole bundle to this host"
  text=$(<"$1")
  while [[ $text =~ CHANGE_ME_([A-Za-z0-9_]+) ]]; do
    value=$(secret "${BASH_REMATCH[1]}") || exit 1
    case $1 in
      *.xml) value=$(as_xml "$value") ;;
      *) is_plain_word "$value" || fail "${BASH_REMATCH[1]} contains characters that are not allowed in $1" ;;
    esac
    text=${text/"${BASH_REMATCH[0]}"/"$value"}
  done
  printf '%s\n' "$text"
}

# as_xml WORD: escapes the word for use in an XML attribute.
as_xml() {
  local word=${1//'&'/'&amp;'}
  word=${word//'<'/'&lt;'}
  word=${word//'>'/'&gt;'}
  printf '%s' "${word//'"'/'&quot;'}"
}

# is_plain_word WORD: succeeds if the word needs no quoting in any configuration file or in the shell.
is_plain_word() {
  case $1 in
    *[!A-Za-z0-9._~@%+=:,/^-]*) return 1 ;;
  esac
}

# run_filled SCRIPT: runs a bundle script with its secrets filled in. They are not written to disk or visible in the process
# list. Standard input is /dev/null, so that no command can consume the rest of that script or of the calling script.
run_filled() {
  local text
  text=$(filled "$BUNDLE/$1") || exit 1
  bash <(printf '%s\n' "$text") </dev/null || fail "$1 failed"
}

# need_addresses IP...: exits unless all addresses are configured on this host.
need_addresses() {
  local ip
  for ip in "$@"; do
    ip -o address show to "$ip" | grep -q . || fail "$ip is not configured on $HOST"
  done
}

# need_reach ADDRESS: exits if there is no route to the address. A failed ping is only a warning.
need_reach() {
  local address
  address=$(first_address "$1") || address=
  [ -n "$address" ] || fail "cannot resolve $1"
  ip route get "$address" >/dev/null 2>&1 || fail "no route to $1. Check the network configuration of this host"
  ping -c 1 -W 2 "$address" >/dev/null 2>&1 ||
    caution "$1 does not respond to ping. Unless this is intended, check its cable, VLAN and firewall"
}

# neighbors_of IP...: prints the link-layer addresses that answer for these addresses. Sending a datagram makes the kernel ask,
# with ARP or neighbor discovery, which a firewall does not block as it may block ping.
neighbors_of() {
  local ip
  for ip in "$@"; do
    ip neighbor flush to "$ip" || continue
    echo >"/dev/udp/$ip/9" || true
  done 2>/dev/null
  for ip in "$@"; do
    while [[ $(ip neighbor show to "$ip") == *INCOMPLETE* ]]; do sleep 0.2; done
    ip neighbor show to "$ip" | sed -n 's/.* lladdr \([^ ]*\) .*/\1/p'
  done
}

# need_free_address IP HOST...: exits if the address answers from a machine that is none of these hosts.
need_free_address() {
  local owner host own
  [ -z "$(ip -o address show to "$1")" ] || return 0
  owner=$(neighbors_of "$1")
  [ -n "$owner" ] || return 0
  mapfile -t own < <(for host in "${@:2}"; do cat "$BUNDLE/hosts/$host/addresses" 2>/dev/null || true; done)
  neighbors_of "${own[@]}" | grep -xF -- "$owner" >/dev/null ||
    fail "$1 is in use by the machine with the MAC address $owner. Enter a free virtual IP address in the design, or remove it from that machine"
}

# first_address NAME: prints the first address that the name resolves to.
first_address() { getent ahosts "$1" | awk 'NR == 1 { print $1 }'; }

# resolves_to NAME IP: succeeds if the name resolves to this address.
resolves_to() { [ "$(first_address "$1")" = "$(first_address "$2")" ]; }

# wait_for SECONDS COMMAND WHAT: retries a shell command until it succeeds, and fails on timeout. While waiting, it
# reports WHAT every 30 seconds.
wait_for() {
  local end=$((SECONDS + $1)) report=$SECONDS
  until (set +euo pipefail && eval "$2") >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || return 1
    if [ "$SECONDS" -ge "$report" ]; then
      say "  waiting up to $((end - SECONDS)) s for $3"
      report=$((SECONDS + 30))
    fi
    sleep 2
  done
}

# started_after_change PROGRAM FILE...: succeeds if the program is running and was started after the files were last modified.
started_after_change() {
  local pid started file
  pid=$(pgrep -o -x "$1") || return 1
  started=$(($(date +%s) - $(ps -o etimes= -p "$pid")))
  shift
  for file in "$@"; do
    [ "$started" -ge "$(stat -c %Y "$file")" ] || return 1
  done
}

# is_mounted DIRECTORY TYPE: succeeds if a filesystem of that type is mounted on the directory.
is_mounted() {
  [ "$(findmnt -n -o FSTYPE -M "$1" | tail -n 1)" = "$2" ]
}

# as_user USER COMMAND...
as_user() {
  if [ "$1" = root ]; then "${@:2}"; else runuser -u "$1" -- "${@:2}"; fi
}

# write_test_file FILE USER: writes the name of this host to the file.
write_test_file() { (umask 022 && as_user "$2" dd of="$1" conv=fsync status=none <<<"$HOST"); }

# read_test_file FILE USER WRITER: exits unless the storage, not the page cache, returns what that host wrote.
read_test_file() {
  as_user "$2" dd if="$1" iflag=nocache count=0 status=none || true
  [ "$(as_user "$2" cat "$1" | tr -d '\0')" != "$3" ] || return 0
  fail "$HOST does not read what $3 wrote to $1. Do not use this storage. A known cause is NFS 4.2 with NFS-Ganesha before 6.2: update the server, or use NFS 4.1"
}

# test_write DIRECTORY: writes a test file to the directory, reads it back and removes it.
test_write() {
  local file=$1/.quorate-$HOST
  write_test_file "$file" root && read_test_file "$file" root "$HOST" && rm -f "$file"
}

# write_for_peers DIRECTORY USER: leaves a file for read_from_peers.
write_for_peers() {
  write_test_file "$1/.quorate-from-$HOST" "$2" || need_consent untested-reads "$2 cannot write to $1, so the other hosts cannot test their reads. Check the permissions on the storage system"
}

# read_from_peers DIRECTORY USER HOST...: reads the files that the other hosts have left.
read_from_peers() {
  local peer
  for peer in "${@:3}"; do
    if on "$peer"; then continue; fi
    if as_user "$2" test -e "$1/.quorate-from-$peer"; then
      read_test_file "$1/.quorate-from-$peer" "$2" "$peer"
      say "  read the file of $peer"
    elif last_plan >/dev/null; then
      say "  $peer has left no file in $1, because a plan writes none"
    else
      need_consent untested-reads "$peer has left no file in $1. Complete the runbook there, and check that both hosts mount the same storage"
    fi
  done
}
