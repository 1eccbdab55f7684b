# mount_health DIRECTORY [optional]: an optional mount fails over, so it is checked only where it is mounted.
mount_health() {
  local error
  if ! findmnt -n -M "$1" >/dev/null; then
    [ -n "${2:-}" ] || broken "$1 is not mounted"
    return 0
  fi
  error=$(filesystem_error "$1")
  [ -z "$error" ] || broken "$1 has failed: $error"
}
