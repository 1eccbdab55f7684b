# wait_for_locks SECONDS FIND-ARGUMENT...: waits until no other host locks any of the files found. On NFS and GlusterFS,
# flock(1) also conflicts with the fcntl(2) locks of other hosts. A server releases all locks of a dead host together, so a
# sample of the files is sufficient.
wait_for_locks() {
  local end=$((SECONDS + $1)) file
  while IFS= read -r -d '' file; do
    is_locked "$file" || continue
    echo "Waiting up to $((end - SECONDS)) s for another host's lock on $file to expire"
    while is_locked "$file"; do
      if [ "$SECONDS" -ge "$end" ]; then
        echo "$file is still locked. Check the lease time of the server, and that no other host runs this service" >&2
        return 1
      fi
      sleep 2
    done
    echo "The lock on $file was released"
  done < <(find -H "${@:2}" -print0 2>/dev/null | head -z -n 200)
}

# is_locked FILE: NFS grants an exclusive lock only on a file that is open for writing. Nothing is written.
is_locked() {
  local status=0
  [ -w "$1" ] || return 1
  flock --nonblock --conflict-exit-code 75 9 9<>"$1" || status=$?
  [ "$status" -eq 75 ]
}
