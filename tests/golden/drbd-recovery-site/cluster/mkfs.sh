#!/bin/sh
# Creates the filesystems of the cluster. Existing data is never overwritten. If it is no longer needed, wipe the device first.
# The runbook runs it on one server that has write access to the devices: CONFIRM=pgdata sh mkfs.sh
set -eu

format() {
  name=$1
  shift
  for device; do :; done
  # blkid exits with status 2 for an empty device.
  rc=0
  found=$(blkid -p -o export "$device") || rc=$?
  if echo "$found" | grep -qx "TYPE=${1#mkfs.}"; then
    echo "Skipped: $device already contains ${1#mkfs.}"
  elif [ "$rc" -ne 2 ]; then
    echo "$device is not empty; no filesystem was created" >&2
    exit 1
  else
    case " ${CONFIRM:-} " in
      *" $name "*) "$@" ;;
      *) echo "Skipped: $*  (set CONFIRM=$name to run it)" ;;
    esac
  fi
}

format pgdata mkfs.xfs /dev/drbd0
