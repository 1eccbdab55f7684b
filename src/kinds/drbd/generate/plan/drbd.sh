# drbdadm ARGUMENT...: drbdadm repeats a drbdsetup command that has failed, so the secret is removed from its error output.
drbdadm() {
  { command drbdadm "$@" 2>&1 >&3 3>&- | sed -E 's/(shared-secret[= ]).*/\1.../' >&2 && return "${PIPESTATUS[0]}"; } 3>&1
}

# drbd_file RESOURCE: prints the file that defines the resource.
drbd_file() {
  grep -lsE "^[[:space:]]*resource[[:space:]]+\"?${1//./\\.}\"?[[:space:]]*(\{|#|\$)" /etc/drbd.conf /etc/drbd.d/*.res /etc/drbd.d/*.conf | head -n 1 | grep . ||
    fail "$1 is not defined in /etc/drbd.conf or /etc/drbd.d"
}

# drbd_set RESOURCE SECTION OPTION [STATEMENT]: sets an option of the resource, or removes it. The rest of the file stays as it is.
drbd_set() {
  local file section
  file=$(drbd_file "$1") || exit 1
  # Earlier versions of DRBD had some options in other sections.
  for section in '' /net /disk /options /syncer; do
    [ "$section" = "/$2" ] || edit_block "$file" ';' "resource $1$section" "$3"
  done
  [[ $3 != resync-* ]] || edit_block "$file" ';' "resource $1/syncer" "${3#resync-}"
  edit_block "$file" ';' "resource $1/$2" "$3" "${4:-}"
}

# drbd_apply RESOURCE HARM GREP_ARGUMENT...: applies the staged files to the running resource. If grep selects one of the commands
# that drbdadm would run, the files are restored instead.
drbd_apply() {
  local changes
  install_staged
  drbdadm dstate "$1" 2>/dev/null | grep / >/dev/null || return 0
  changes=$(drbdadm -d adjust "$1")
  if grep "${@:3}" <<<"$changes" >/dev/null; then
    sed -E 's/(--shared-secret=).*/\1.../' <<<"$changes"
    restore_files
    fail "drbdadm adjust would $2 $1, so its configuration was restored"
  fi
  drbdadm adjust "$1"
}

# drbd_adjust RESOURCE: applies changed options, and nothing else.
drbd_adjust() {
  drbd_apply "$1" 'disconnect or detach' -Ev '^(drbdsetup(-84)? (net|disk|peer-device|resource)-options( |$)|$)'
}

# drbd_rename RESOURCE OLD NEW: replaces a hostname or an address with its port in the statements that name hosts.
drbd_rename() {
  local file
  file=$(drbd_file "$1") || exit 1
  # shellcheck disable=SC2016
  RESOURCE=$1 OLD=$2 NEW=$3 stage_file "$file" awk -v ending=';' "$PARSE_BLOCKS"'
    function renamed(text,    word, result) {
      while (match(text, /[^ \t\r\n";{]+/)) {
        word = substr(text, RSTART, RLENGTH)
        result = result substr(text, 1, RSTART - 1) (word == ENVIRON["OLD"] && result != "" ? ENVIRON["NEW"] : word)
        text = substr(text, RSTART + RLENGTH)
      }
      return result text
    }
    END {
      parse()
      for (n = items; n > 0; n--) {
        for (top = n; up[top]; top = up[top]);
        if (words[top] != "resource " ENVIRON["RESOURCE"] || name_of(n) !~ /^(on|hosts?|address)$/) continue
        size = is_block[n] ? index(substr(source, from[n]), "{") : to[n] - from[n] + 1
        source = substr(source, 1, from[n] - 1) renamed(substr(source, from[n], size)) substr(source, from[n] + size)
      }
      printf "%s", source
    }'
}

# drbd_set_host RESOURCE HOST VOLUME NAME STATEMENT: sets a statement of one host. With a volume number, it applies to that
# volume, which has no section of its own if the resource has only the implicit one.
drbd_set_host() {
  local file blocks="resource $1/on $2"
  file=$(drbd_file "$1") || exit 1
  # shellcheck disable=SC2016
  if [ -n "$3" ] && RESOURCE=$1 awk -v ending=';' "$PARSE_BLOCKS"'
    END {
      parse()
      for (n = 1; n <= items; n++) { if (!up[n]) top = words[n]; if (top == "resource " ENVIRON["RESOURCE"] && name_of(n) == "volume") exit 0 }
      exit 1
    }' "$file"; then
    blocks+="/volume $3"
  fi
  edit_block "$file" ';' "$blocks" "$4" "$5"
}

# drbd_reconnect RESOURCE: applies a changed peer, but no change to a disk.
drbd_reconnect() {
  drbd_apply "$1" detach -E '^drbdsetup(-84)? (detach|down|del-minor|del-resource|secondary) '
}

# drbd_forget RESOURCE NODE_ID: frees the bitmap of a former peer, for a peer with another node ID (drbdsetup(8), forget-peer).
drbd_forget() {
  drbdsetup del-peer "$1" "$2" 2>/dev/null || true
  drbdsetup forget-peer "$1" "$2" || caution "the bitmap of the node $2 of $1 was not freed on $HOST"
}

# drbd_need_blank DEVICE...: exits unless each device is empty, or CONFIRM names it as HOST:DEVICE.
drbd_need_blank() {
  local device
  for device in "$@"; do
    head -c 1 "$device" >/dev/null || fail "$device cannot be read on $HOST. Install the new disk first"
    is_blank "$device" || confirm "$HOST:$device" "Destroys all data on $device of $HOST, which is not empty"
  done
}

# drbd_initialize RESOURCE/VOLUME DISK [METADATA_DEVICE]: creates new metadata. The disk is then Inconsistent and has no data
# generation, so DRBD can only synchronize to it. A disk that is still attached is given up only while a peer has the data.
drbd_initialize() {
  local started=$WORK/started-${1##*/}
  # The metadata of an interrupted attempt is not data.
  [ -e "$started" ] || drbd_need_blank "${@:2}"
  # For a resource that is down, drbdadm prints the state in the metadata, without a peer.
  case $(drbdadm dstate "$1" 2>/dev/null || true) in
    Diskless*) ;;
    */UpToDate*) drbdadm detach "$1" ;;
    */*) fail "$1 has a disk on $HOST and no connected peer that is up to date, so that disk may have the only copy" ;;
  esac
  : >"$started"
  wipefs --all --quiet "$2"
  drbdadm create-md --force "$1" </dev/null
}

# drbd_await RESOURCE: waits until this host has received the data from a peer.
drbd_await() {
  wait_for 300 "drbdadm dstate $1 | grep /UpToDate" "$1 to connect" ||
    fail "$1 is not connected to a peer that is up to date. Check drbdadm status $1, the firewall, and that the new disk is not smaller than the others"
  wait_for 3600 "drbdadm dstate $1 && ! drbdadm dstate $1 | grep -E '^(Inconsistent|Negotiating|Attaching|Outdated)'" "$1 to synchronize" ||
    fail "$1 is still synchronizing, which is normal for a large volume. Run this script again to go on waiting"
}

# drbd_unfence RESOURCE: removes the constraint of the fence handler (crm-fence-peer.sh), if there is one.
drbd_unfence() {
  local path="//rsc_location[@id=concat('drbd-fence-by-handler-$1-', @rsc)]"
  ! cibadmin --query --xpath "$path" >/dev/null 2>&1 || cibadmin --delete --xpath "$path"
}

# drbd_facts RESOURCE: reads a configuration. The facts are the resource's disks, addresses and options, with those of the common
# section. Options that have the default of DRBD are left out, and the stock fence handlers have one name.
drbd_facts() {
  awk -v ending=';' -v resource="$1" "$PARSE_BLOCKS"'
    function option(n,    name, value) {
      name = name_of(n); value = substr(words[n], length(name) + 2)
      if (name ~ /^no-(disk-(barrier|flushes|drain)|md-flushes|tcp-cork)$/) { name = substr(name, 4); value = "no" }
      if (value == "" && substr(source, from[n], to[n] - from[n]) !~ /"/) value = "yes"
      if (name == "rate" || name == "after") name = "resync-" name
      if (name == "outdate-peer") name = "fence-peer"
      if (name == "protocol") value = toupper(value)
      if (name ~ /-rate$/ && value ~ /^[0-9]+[kKmMgG]?$/) value = sprintf("%.0f", value * (value ~ /[mM]/ ? 1024 : value ~ /[gG]/ ? 1048576 : 1))
      if (value ~ /^[^ ]*\/crm-unfence-peer(\.9)?\.sh$/) { name = "unfence-peer"; value = "crm-unfence-peer" }
      if (value ~ /^[^ ]*\/crm-fence-peer(\.9)?\.sh$|^\/etc\/drbd\.d\/fence-peer\.sh$/) value = "crm-fence-peer"
      options[name] = value
    }
    function read_options(block,    n) {
      for (n = block + 1; n <= items; n++)
        if (!is_block[n] && (up[n] == block && name_of(n) == "protocol" || up[up[n]] == block && words[up[n]] ~ /^(net|disk|options|handlers|startup|syncer)$/)) option(n)
    }
    function is_in(n, block) { while (n > block) n = up[n]; return n == block }
    # A volume can be defined for the resource and for a host. Without a volume section, it has the number 0.
    function read_volumes(block, host,    n, volume, value) {
      for (n = block + 1; n <= items; n++) {
        if (is_block[n] || name_of(n) !~ /^(disk|device)$/) continue
        if (up[n] != block && !(up[up[n]] == block && name_of(up[n]) == "volume")) continue
        volume = up[n] == block ? 0 : value_of(up[n])
        value = value_of(n)
        if (name_of(n) == "device") sub(/^.*[^0-9]/, "", value)
        volumes[(name_of(n) == "disk" ? "disk" : "minor number") " of volume " volume " on " host] = value
      }
    }
    END {
      parse()
      for (i = 1; i <= items; i++) if (words[i] == "common" && !up[i]) read_options(i)
      for (i = 1; i <= items; i++) if (words[i] == "resource " resource && !up[i]) own = i
      if (!own) exit
      read_options(own)
      for (i = own + 1; i <= items; i++) {
        if (up[i] == own && name_of(i) == "on") {
          count = split(value_of(i), hosts, " ")
          for (h = 1; h <= count; h++) { read_volumes(own, hosts[h]); read_volumes(i, hosts[h]) }
        } else if (!is_block[i] && is_in(i, own) && words[i] ~ /(^| )address /) {
          count = split(words[i], parts, " ")
          print "address " parts[count] " = in use"
        }
      }
      for (name in volumes) print name " = " volumes[name]
      for (name in options)
        if ((name "=" options[name]) !~ /^(protocol=C|fencing=dont-care|after-sb-.pri=disconnect|allow-two-primaries=no|auto-promote=yes|quorum(-minimum-redundancy)?=off|on-no-quorum=suspend-io|on-no-data-accessible=io-error|.*-alg=)$/)
          print name " = " options[name]
    }'
}

# grow_filesystem DEVICE TYPE: grows the filesystem if this host has it mounted.
grow_filesystem() {
  local directory
  directory=$(findmnt -n -o TARGET -S "$1" | head -n 1) || return 0
  case $2 in
    xfs) xfs_growfs "$directory" >/dev/null ;;
    ext4) resize2fs "$1" ;;
    gfs2) gfs2_grow "$directory" ;;
  esac
}

# fills_device DEVICE: succeeds if the filesystem is not mounted here, or has at least nine tenths of the size of its device.
fills_device() {
  local size
  size=$(findmnt -n -b -o SIZE -S "$1" | head -n 1) || return 0
  # A journal takes up to 64 MiB of a small filesystem.
  [ $((size + 67108864)) -ge $(($(blockdev --getsize64 "$1") * 9 / 10)) ]
}
