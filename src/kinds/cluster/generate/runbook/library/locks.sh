# stop_unused_lock_daemon UNIT: Pacemaker adopts a daemon that systemd has started, so cluster filesystems may depend on the unit.
stop_unused_lock_daemon() {
  if ! systemctl is-active --quiet "$1"; then
    say "  $1 is not running as a systemd unit"
  elif { pgrep -x pacemakerd || dlm_tool ls | grep '^name ' || lvmlockctl --info | grep '^LS '; } >/dev/null 2>&1; then
    caution "$1 was started by systemd and may be in use, so it keeps running; after the next reboot only the cluster starts it"
  else
    systemctl stop "$1"
  fi
}

# inspect_dlm_helper: sets DLM_HELPER to the program with which DLM fences, and DLM_LIBRARY to the library that it then opens.
inspect_dlm_helper() {
  DLM_HELPER=$(command -v dlm_stonith) ||
    fail 'DLM cannot fence, because dlm_stonith is not installed. Install a DLM package that was built with Pacemaker support'
  DLM_LIBRARY=$(grep -aoE 'libstonithd\.so\.[0-9]+' "$DLM_HELPER" | sort -u) || DLM_LIBRARY=
}

# library_path NAME: running the helper would fence a node, so this only asks the dynamic loader (ld.so(8), LD_PRELOAD).
library_path() { { LD_PRELOAD=$1 ldd "$DLM_HELPER" 2>/dev/null || true; } | awk -v name="$1" '$1 == name && $3 ~ /^\// { print $3 }'; }

# link_dlm_library: the headers of Pacemaker 3.0.0 still name the library of 2.x. Both have the two functions that DLM calls.
link_dlm_library() {
  local installed link
  inspect_dlm_helper
  installed=$(library_path libstonithd.so.56)
  if [ "$DLM_LIBRARY" = libstonithd.so.26 ] && [ -z "$(library_path "$DLM_LIBRARY")" ] && [ -n "$installed" ]; then
    link=$(dirname "$installed")/$DLM_LIBRARY
    ln -sfn libstonithd.so.56 "$link"
    remember "$link"
    say "  $link"
  fi
}

# need_dlm_library REMEDY
need_dlm_library() {
  inspect_dlm_helper
  [ -z "$DLM_LIBRARY" ] || grep -qs stonith_api_kick "$(library_path "$DLM_LIBRARY")" ||
    fail "DLM cannot fence, because $DLM_HELPER cannot load $DLM_LIBRARY. Shared storage would hang after the loss of a node. $1"
}
