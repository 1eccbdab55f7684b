#!/bin/bash
# Takes over from the production site on this host, or hands back. See runbook/93-site-takeover.md.
set -euo pipefail
resources=(pgdata)
production_hosts=(alice bob)
production_addresses=(192.0.2.31 10.1.1.31 10.2.1.31 192.0.2.32 10.1.1.32 10.2.1.32)

start_services() {
  mountpoint -q /srv/pgdata || { mkdir -p /srv/pgdata && mount -t xfs /dev/drbd0 /srv/pgdata; }
  mountpoint -q /var/lib/postgresql/17/main || { mkdir -p /var/lib/postgresql/17/main && mount -t none -o bind /srv/pgdata/postgresql/var/lib/postgresql/17/main /var/lib/postgresql/17/main; }
  systemctl start postgresql@17-main
}

stop_services() {
  systemctl stop postgresql@17-main
  ! mountpoint -q /var/lib/postgresql/17/main || umount /var/lib/postgresql/17/main
  ! mountpoint -q /srv/pgdata || umount /srv/pgdata
}

refuse() {
  echo "$1" >&2
  exit 1
}

check_takeover() {
  local resource host address status
  for resource in "${resources[@]}"; do
    status=$(drbdsetup status "$resource") || refuse "$resource is not up. Run drbdadm up $resource."
    for host in "${production_hosts[@]}"; do
      ! grep -F " $host role:" <<<"$status" || refuse "A production host is still connected to $resource."
    done
    ! grep -E '(^| )disk:' <<<"$status" | grep -Ev 'disk:(UpToDate|Consistent|Outdated)' ||
      refuse "The copy of $resource is incomplete or has no disk. Recover production, or restore a backup."
  done
  for address in "${production_addresses[@]}"; do
    ! ping -q -c 1 -w 2 "$address" >/dev/null 2>&1 || refuse "Production still answers at $address. Power it off."
  done
}

promote() {
  local resource
  for resource in "${resources[@]}"; do
    # Production must not reconnect before it has discarded its own changes.
    drbdadm disconnect "$resource"
    # A copy that had fallen behind is outdated.
    drbdadm primary "$resource" || drbdadm primary --force "$resource"
  done
}

case "$*" in
  'start --production-is-off')
    check_takeover
    promote
    start_services
    ;;
  start)
    check_takeover
    refuse 'Production does not answer, but only the link may be down. Confirm that its hosts are powered off, then add --production-is-off.'
    ;;
  stop)
    stop_services
    drbdadm secondary "${resources[@]}"
    ;;
  *)
    echo "Usage: $0 start [--production-is-off] | stop" >&2
    exit 2
    ;;
esac
