#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-dual-primary-with-gfs2 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if step 'Check that data is connected on all 2 hosts' alice; then
  if was_deployed 'DRBD data' &>/dev/null; then skip; else apply drbd_await_peers data; fi
fi

if step 'Start the initial synchronization from alice for data' alice; then
  if { was_deployed 'DRBD data' || drbd_has_data data; } &>/dev/null; then skip; elif apply; then
    confirm data 'Overwrites any data of data on bob with the data from alice'
    drbd_need_uninitialized data
    drbdadm primary --force data
    leave_marker filled-data
  fi
  is_dry_run || { was_deployed 'DRBD data' || drbd_has_data data; } || fail_step
fi

if step 'Promote alice to primary for data' alice; then
  if { drbd_is_primary data || was_deployed 'DRBD data'; } &>/dev/null; then skip; else apply drbdadm primary data; fi
fi

if step 'Create gfs2 on /dev/drbd0' alice; then
  if has_filesystem /dev/drbd0 gfs2 'filesystem on /dev/drbd0' &>/dev/null; then skip; elif apply; then
    confirm data 'Destroys all data on /dev/drbd0'
    need_empty /dev/drbd0
    CONFIRM=data bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/drbd0 gfs2 'filesystem on /dev/drbd0' && remember_deployed \
      'filesystem on /dev/drbd0'; } || fail_step
fi

if step 'Demote alice to secondary for data (the cluster promotes it from now on)' alice; then
  if { ! drbd_is_primary data || was_deployed 'DRBD data'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary data
  fi
fi

end_phase
