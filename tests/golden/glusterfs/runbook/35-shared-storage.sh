#!/bin/bash
# Initialize shared storage. Run it as root on: gluster1.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase glusterfs 35-shared-storage.sh gluster1
after 30-storage.sh gluster1
begin_phase

if step 'Create the volume gv0' gluster1; then
  if {
    [ "$(timeout 60 gluster --mode=script pool list | grep -cw Connected)" -ge 2 ] &&
    info=$(timeout 60 gluster --mode=script volume info gv0) &&
    grep -qxF 'Status: Started' <<<"$info" &&
    grep -qxF 'Brick1: gluster1:/data/glusterfs/gv0/brick' <<<"$info" &&
    grep -qxF 'Brick2: gluster2:/data/glusterfs/gv0/brick' <<<"$info" &&
    grep -qxF 'cluster.quorum-type: auto' <<<"$info" &&
    grep -qxF 'network.ping-timeout: 20' <<<"$info" &&
    grep -qxF 'auth.allow: 10.10.1.31,10.10.1.32' <<<"$info"
  } &>/dev/null; then skip; elif apply; then
    bash "$BUNDLE"/gluster/setup-gv0.sh
  fi
  is_dry_run || {
    [ "$(timeout 60 gluster --mode=script pool list | grep -cw Connected)" -ge 2 ] &&
    info=$(timeout 60 gluster --mode=script volume info gv0) &&
    grep -qxF 'Status: Started' <<<"$info" &&
    grep -qxF 'Brick1: gluster1:/data/glusterfs/gv0/brick' <<<"$info" &&
    grep -qxF 'Brick2: gluster2:/data/glusterfs/gv0/brick' <<<"$info" &&
    grep -qxF 'cluster.quorum-type: auto' <<<"$info" &&
    grep -qxF 'network.ping-timeout: 20' <<<"$info" &&
    grep -qxF 'auth.allow: 10.10.1.31,10.10.1.32' <<<"$info"
  } || fail_step
fi

end_phase
