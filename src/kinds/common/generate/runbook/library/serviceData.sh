# need_initial_mount MOUNT
need_initial_mount() {
  mountpoint -q "$1" ||
    fail "nothing is mounted at $1 on this host, which provides the initial data. Check crm_mon -1. If it is mounted on another host, move it here, then run this script again"
}

# need_data_place SERVICE UNIT MOUNT TARGET [HOME]: reads the directories of a service from standard input, and exits unless they lead
# to the mount. With HOME, the host that copies the data, they must also exist there.
need_data_place() {
  local how="configure the service to use directories there, or make sure that the design lists them under Directories to move and run CONFIRM=$2 runbook/15-files.sh"
  if [ -z "${5:-}" ]; then
    resolve_to_mount "$3" || fail "$1 would not store its data in $4 on $3. To fix this, $how"
  else
    exist_on_mount "$3" ||
      fail "the data of $1 is not in $4 on $3. The scripts up to and including this one copy it there when they run on $5 with $3 mounted. If they have all run on $5, $how, then run the subsequent scripts"
  fi
}

# need_bound UNIT DIRECTORY...
need_bound() {
  local directory
  for directory in "${@:2}"; do
    are_bound "$directory" || fail "$directory is not prepared as a mount point. Run 15-files.sh again"
    ! systemctl is-active --quiet "$1" || mountpoint -q "$directory" ||
      fail "$1 is running, but nothing is mounted at $directory. Its data is written to the local disk"
  done
}

# need_source MOUNT DEVICE: exits if another device is mounted there.
need_source() {
  ! mountpoint -q "$1" || [ "$(mountpoint -d "$1")" = "$(mountpoint -x "$2")" ] ||
    fail "$1 is mounted from $(findmnt -n -o SOURCE -M "$1"), but the design mounts $2 there"
}

# processes_of UNIT|user:NAME
processes_of() {
  local group
  case $1 in
    user:*) pgrep -u "${1#user:}" || true ;;
    *)
      group=$(systemctl show --property=ControlGroup --value "$1")
      [ -z "$group" ] || find /sys/fs/cgroup{,/systemd}"$group" -name cgroup.procs -exec cat {} + 2>/dev/null || true
      ;;
  esac
}

# open_data_files PID...: prints the device number and the path of each file that is open for writing, except logs and transient files.
# The permissions of a link in /proc/PID/fd show how its file was opened (proc(5)).
open_data_files() {
  local pid folders=()
  for pid in "$@"; do folders+=("/proc/$pid/fd"); done
  awk 'FILENAME == ARGV[1] { device[$1] = $2; next } $1 in device { print device[$1] substr($0, length($1) + 1) }' \
    <(find -L "${folders[@]}" -maxdepth 1 -type f -printf '%p %D\n' 2>/dev/null) \
    <(find "${folders[@]}" -type l -perm -u=w -printf '%p %l\n' 2>/dev/null) |
    { grep -Ev '^[0-9]+ ([^/]|/(dev|proc|run|sys|tmp|var/(cache|log|tmp))/)|[._](err|lock|log|pid)$| \(deleted\)$' || true; } | sort -u
}

# need_open_files database|other UNIT|user:NAME MOUNTS DIRECTORY...: asks the kernel where a running service keeps its data. MOUNTS is its
# data mount, then the other mounts of the design on this host. No other file may be open for writing. Unless it is a database, the administrator can accept one.
need_open_files() {
  local pids mounts path device own designed='' found=0 strays=() problem
  mapfile -t pids < <(processes_of "$2")
  read -r -a mounts <<<"$3"
  if [ "${#pids[@]}" -eq 0 ] || { [[ $2 == user:* ]] && ! mountpoint -q "${mounts[0]}"; }; then
    say "  ${2#user:} is not running on this host"
    return 0
  fi
  mountpoint -q "${mounts[0]}" || fail "$2 is running, but nothing is mounted at ${mounts[0]}. Its data does not fail over"
  own=" $(stat -c %d "${mounts[0]}") "
  for path in "${@:4}"; do
    device=$(stat -L -c %d "$path")
    # With SELinux, network storage is mounted again for each directory.
    [[ $own == *" $device "* || $(stat -f -c %T "$path") =~ ^(nfs|fuse) ]] || fail "$path of $2 is not on ${mounts[0]}, so it does not fail over"
    own+="$device "
  done
  for path in "${mounts[@]:1}"; do ! mountpoint -q "$path" || designed+=" $(stat -c %d "$path") "; done
  while read -r device path; do
    if [[ $own == *" $device "* ]]; then
      found=$((found + 1))
    elif [[ $designed != *" $device "* ]]; then
      strays+=("$path")
      ! resolves_under "$path" "${mounts[0]}" || fail "$2 has opened $path on the local disk, below the mount. Stop it, and recover that data"
    fi
  done < <(open_data_files "${pids[@]}")
  say "  open data files on ${mounts[0]}: $found"
  for path in "${strays[@]}"; do
    problem="$2 writes to $path, which is not on ${mounts[0]} and does not fail over. List its directory under Directories to move in the design"
    [ "$1" != database ] || fail "$problem"
    need_consent "$(dirname "${path// /_}")" "$problem"
  done
}

# need_owner_ids USER[:GROUP] HOST...: exits if another host has other IDs for them. Without Pacemaker, only SSH can ask it.
need_owner_ids() {
  local own other peer
  own=$(numeric_ids_of "$1") || fail "the user $1 does not exist because its package is not installed"
  for peer in "${@:2}"; do
    if on "$peer"; then continue; fi
    if other=$(ssh -o BatchMode=yes -o ConnectTimeout=10 "$peer" bash 2>/dev/null <<<"$(declare -f numeric_ids_of); numeric_ids_of $1"); then
      [ "$other" = "$own" ] ||
        fail "$1 has the ID $other on $peer but $own on this host, so the service could not open its files after a failover (see usermod(8), groupmod(8))"
    else
      need_consent same-ids "root cannot log in to $peer with SSH to compare the ID of $1, which is $own here. With another ID there, the service could not open its files after a failover"
    fi
  done
}
