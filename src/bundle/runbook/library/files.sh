# back_up_original FILE: backs up the original file on the first run.
back_up_original() {
  if [ -e "$1" ] && [ ! -e "$1.before-quorate" ]; then cp -a "$1" "$1.before-quorate"; fi
}

# remember FILE: records that the bundle manages the file.
remember() {
  mkdir -p "$STATE/$DESIGN"
  is_ours "$1" || printf '%s\n' "$1" >>"$STATE/$DESIGN/files"
}

# is_installed FILE: succeeds if the file has the content that the bundle gives it.
is_installed() { (filled "$BUNDLE/hosts/$HOST$1") 2>/dev/null | cmp -s - "$1"; }

reload_units() { is_dry_run || [ ! -d /run/systemd/system ] || systemctl daemon-reload; }

# write_if_changed FILE TEXT
write_if_changed() { cmp -s - "$1" <<<"$2" || (umask 022 && mkdir -p "$(dirname "$1")" && say "$2" >"$1"); }

# put_file FILE MODE: replaces the entire file with the version from the bundle.
put_file() {
  local source=$BUNDLE/hosts/$HOST$1 new
  if is_dry_run; then
    if is_installed "$1"; then say "  $1 is up to date"; else say "  would install hosts/$HOST$1 as $1"; fi
    return 0
  fi
  new=$(umask 077 && mktemp)
  (filled "$source") >"$new" || {
    rm -f "$new"
    exit 1
  }
  if ! cmp -s "$new" "$1"; then
    back_up_original "$1"
    install -D -m "$2" "$new" "$1"
    say "  $1"
  fi
  remember "$1"
  rm -f "$new"
}

# put_lines FILE: writes the lines from the bundle to a marked block and keeps the rest of the file.
put_lines() {
  local source=$BUNDLE/hosts/$HOST$1 new start='# BEGIN Quorate' end='# END Quorate'
  [ -r "$source" ] || fail "$source cannot be read: copy the whole bundle to this host"
  if is_dry_run; then
    say "  would make sure that $1 has the lines of hosts/$HOST$1"
    return 0
  fi
  new=$(mktemp)
  if [ -e "$1" ]; then
    awk -v start="$start" -v end="$end" '$0 == start { skip = 1 } !skip { print } $0 == end { skip = 0 }' "$1" >"$new"
  fi
  {
    printf '%s\n' "$start"
    # A line that exists outside the block is not repeated, however its fields are spaced.
    awk '{ line = $0; $1 = $1 } FILENAME == ARGV[1] { known[$0]; next } !NF || !($0 in known) { print line }' "$new" "$source"
    printf '%s\n' "$end"
  } >"$new.block"
  cat "$new.block" >>"$new"
  if ! cmp -s "$new" "$1"; then
    back_up_original "$1"
    install -D -m 644 "$new" "$1"
    say "  $1"
  fi
  rm -f "$new" "$new.block"
}
