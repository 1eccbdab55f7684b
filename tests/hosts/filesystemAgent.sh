#!/bin/bash
# Stands in for the agent of filesystems: what it mounts is of memory, since the lab has no replicated device. Each host keeps
# what it holds until it is mounted there again.
directory=${OCF_RESKEY_directory:-}
kept=/var/tmp/kept-volume
case $1 in
  meta-data) exec /usr/lib/ocf/resource.d/heartbeat/Filesystem.real meta-data ;;
  start)
    mountpoint -q "$directory" && exit 0
    # Nothing is replicated, so the source exists only where the data was copied.
    if [ "${OCF_RESKEY_options:-}" = bind ]; then
      mkdir -p "$OCF_RESKEY_device" && exec mount --bind "$OCF_RESKEY_device" "$directory"
    fi
    mkdir -p "$directory" "$kept" && mount -t tmpfs data "$directory" && cp -a "$kept/." "$directory" || exit
    # The device gets the number of this filesystem, as if that were on it.
    number=$(mountpoint -d "$directory")
    rm -f "$OCF_RESKEY_device" && mknod "$OCF_RESKEY_device" b "${number%:*}" "${number#*:}"
    ;;
  stop)
    mountpoint -q "$directory" || exit 0
    [ "${OCF_RESKEY_options:-}" != bind ] || exec umount "$directory"
    rm -rf "$kept" && cp -a "$directory" "$kept" && umount "$directory"
    ;;
  # 7 is "not running" (resource agents).
  monitor) mountpoint -q "$directory" || exit 7 ;;
esac
