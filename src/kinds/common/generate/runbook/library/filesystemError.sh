# filesystem_error DIRECTORY: prints why the filesystem that is mounted there has failed. It writes nothing, so a full one passes.
# XFS that has shut down fails stat, but ext4 only fsync. Others turn read-only while their mount stays writable.
filesystem_error() {
  local type mount options
  read -r type mount options < <(findmnt -rn -o FSTYPE,VFS-OPTIONS,FS-OPTIONS -M "$1" | tail -n 1) || return 0
  if [[ ,$mount, == *,rw,* && ,$options, =~ ,(emergency_)?ro, ]]; then
    echo 'Read-only file system'
    return 0
  fi
  { stat -- "$1" && if [[ $type == ext* ]]; then sync -- "$1"; else stat -f -- "$1"; fi; } 2>&1 >/dev/null |
    grep -Eo -m 1 'Input/output error|Stale file handle|Transport endpoint is not connected' || true
}
