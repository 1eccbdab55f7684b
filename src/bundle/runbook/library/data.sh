# directories_of COMMAND DEFAULT...: prints the directories that a shell command reports, one per line, parents first.
# Prints the defaults if the command reports none.
directories_of() {
  local told
  told=$(bash -c "$1" 2>/dev/null | grep '^/') || told=$(printf '%s\n' "${@:2}")
  printf '%s\n' "$told" | sed 's,/*$,,' | sort -u
}

# all_directories_of COMMAND DEFAULT...: like directories_of, but it always includes the defaults.
all_directories_of() { { directories_of "$@" && printf '%s\n' "${@:2}"; } | sort -u; }

# numeric_ids_of USER[:GROUP]: prints the UID and, if a group is given, a dot and its GID.
numeric_ids_of() {
  local user=${1%%:*} group=${1#*:} number
  number=$(id -u "$user") || return 1
  [ "$group" = "$1" ] || number=$number.$(getent group "$group" | cut -d: -f3)
  printf '%s\n' "$number"
}

# bound_to DIRECTORY: prints the source of the data if the directory is in a mount point that bind_data has recorded.
bound_to() {
  local point source record=$STATE/${DESIGN:-}/binds
  [ -e "$record" ] || return 1
  while read -r point source; do
    case $1 in "$point" | "$point"/*) printf '%s\n' "$source${1#"$point"}" && return 0 ;; esac
  done <"$record"
  return 1
}

# data_path_of DIRECTORY: prints the path that holds the data of the directory, through a mount or a symbolic link.
data_path_of() {
  if bound_to "$1" >/dev/null; then realpath -m "$(bound_to "$1")"; else realpath -m "$1"; fi
}

# resolves_under DIRECTORY MOUNT: succeeds if the directory resolves to the mount point or to a path under it.
resolves_under() {
  local mount
  mount=$(realpath -m "$2")
  case $(data_path_of "$1") in
    "$mount" | "$mount"/*) ;;
    *) return 1 ;;
  esac
}

# holds_data DIRECTORY: succeeds if the directory is not empty. An unreadable directory counts as not empty.
holds_data() {
  local held
  [ -e "$1" ] || return 1
  held=$(ls -A "$1" 2>/dev/null) || return 0
  grep -vxE '(lost[+]found)?' <<<"$held" >/dev/null
}

# is_hidden DIRECTORY MOUNT: succeeds if the directory contains local data that the mount would hide. Files that appear
# after the deployment are from package updates, and do not count.
is_hidden() {
  ! was_deployed "directory $1" && resolves_under "$1" "$2" && ! mountpoint -q "$2" && holds_data "$(data_path_of "$1")"
}

# resolve_to_mount MOUNT: reads directories from standard input, one per line. Succeeds if all of them resolve to paths under the mount
# point, mounted or not, and none contains data that the mount would hide.
resolve_to_mount() {
  local directory rc=0
  while read -r directory; do
    if ! resolves_under "$directory" "$1"; then
      say "  $directory does not resolve to a path under $1"
      rc=1
    elif is_hidden "$directory" "$1"; then
      say "  $directory contains data although nothing is mounted at $1"
      rc=1
    fi
  done
  return "$rc"
}

# exist_on_mount MOUNT: like resolve_to_mount, but if the filesystem is mounted, also requires the directories to exist on it.
exist_on_mount() {
  local directory rc=0
  while read -r directory; do
    resolve_to_mount "$1" <<<"$directory" || rc=1
    if ! resolves_under "$directory" "$1" || ! mountpoint -q "$1"; then
      continue
    elif [ ! -d "$(data_path_of "$directory")" ]; then
      say "  $directory does not exist although $1 is mounted"
      rc=1
    elif [ "$(stat -L -c %d "$(data_path_of "$directory")")" != "$(stat -c %d "$1")" ]; then
      say "  $directory is not on the filesystem mounted at $1"
      rc=1
    fi
  done
  return "$rc"
}

# set_aside DIRECTORY NAME: renames the directory, if it exists.
set_aside() {
  if [ ! -e "$1" ] && [ ! -L "$1" ]; then return 0; fi
  if [ -e "$2" ] || [ -L "$2" ]; then fail "$2 already exists from a previous run. Check its contents and move it elsewhere"; fi
  mv -T "$1" "$2" || fail "cannot rename $1"
  say "  renamed $1 to $2"
}

# is_root_squashed PATH: succeeds unless root can create a directory of its own in the nearest existing parent of the path.
is_root_squashed() {
  local parent=$1 probe owner
  until parent=$(dirname "$parent") && [ -d "$parent" ]; do :; done
  # In a sticky directory, fs.protected_regular would refuse to open a new file of the anonymous user, and leave it behind.
  probe=$(mktemp -d -p "$parent" 2>/dev/null) || return 0
  owner=$(stat -c %u "$probe")
  rmdir "$probe"
  [ "$owner" != "$EUID" ]
}

# copy_data MOUNT: copies the saved original of each directory from standard input to its source on the mount. Existing data
# there is kept, and requires confirmation if it differs. An interrupted copy starts over.
copy_data() {
  local directory old owner options copy part up mount copied=$STATE/$DESIGN/copied
  mount=$(realpath -m "$1")
  while read -r directory; do
    if ! resolves_under "$directory" "$1"; then continue; fi
    copy=$(data_path_of "$directory")
    if holds_data "$copy"; then
      [ ! -d "$directory.before-quorate" ] || grep -qxsF -- "$copy" "$copied" ||
        diff --recursive --brief --no-dereference "$directory.before-quorate/" "$copy" >/dev/null 2>&1 ||
        confirm "$directory" "The service uses the existing data in $copy. The data in $directory.before-quorate is not used"
      continue
    fi
    if [ ! -d "$directory.before-quorate" ] && [ -d "$copy" ] && [ "$copy" != "$mount" ]; then continue; fi
    { [ -d "$directory.before-quorate" ] && [ "$copy" != "$mount" ]; } ||
      fail "$directory resolves to $copy, which contains no data yet. Set up the service, or copy its data there"
    say "  copying $directory.before-quorate to $copy"
    # Another host might be copying to the same target. The first to finish succeeds, and the other fails.
    part=$copy.part-$HOST
    old=$(realpath "$directory.before-quorate")
    owner=root options=(-a)
    if is_root_squashed "$copy"; then
      owner=$(stat -c %U "$old")
      # The files of root then belong to the anonymous user, which is safe only for those that everyone may read anyway.
      if [ -z "$(find "$old" '(' ! -uid 0 -o ! -perm -o=r -o -perm /6000 -o ! -gid 0 -perm -g=w ')' -print -quit)" ]; then
        options+=(--no-preserve=ownership)
      elif [ "$owner" = root ]; then
        fail "root is squashed on $1, so a copy of $directory.before-quorate would lose its owners. Copy it to $copy on the storage system itself, then run this script again"
      fi
    fi
    {
      (umask 022 && runuser -u "$owner" -- mkdir -p "$(dirname "$copy")") &&
        runuser -u "$owner" -- rm -rf "$part" &&
        runuser -u "$owner" -- cp "${options[@]}" "$old" "$part" &&
        sync -f "$part" &&
        runuser -u "$owner" -- mv -T "$part" "$copy"
    } || fail "$owner could not copy $directory.before-quorate. Copy it to $copy on the storage system itself, then run this script again"
    mkdir -p "$STATE/$DESIGN"
    printf '%s\n' "$copy" >>"$copied"
    # A new filesystem has no SELinux labels that let services traverse it. Network storage does not store labels.
    if command -v selinuxenabled >/dev/null && selinuxenabled; then
      up=$copy
      until [ "$up" = "$mount" ] || [ "$up" = / ]; do
        up=$(dirname "$up")
        chcon --reference=/var/lib "$up" 2>/dev/null || true
      done
    fi
  done
}
