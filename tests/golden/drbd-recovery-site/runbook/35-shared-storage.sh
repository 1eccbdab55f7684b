#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-pair-with-a-recovery-site 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if step 'Check that pgdata is connected on all 3 hosts' alice; then
  if was_deployed 'DRBD pgdata' &>/dev/null; then skip; else apply drbd_await_peers pgdata; fi
fi

if step 'Start the initial synchronization from alice for pgdata' alice; then
  if { was_deployed 'DRBD pgdata' || drbd_has_data pgdata; } &>/dev/null; then skip; elif apply; then
    confirm pgdata 'Overwrites any data of pgdata on bob and charlie with the data from alice'
    drbd_need_uninitialized pgdata
    drbdadm primary --force pgdata
    leave_marker filled-pgdata
  fi
  is_dry_run || { was_deployed 'DRBD pgdata' || drbd_has_data pgdata; } || fail_step
fi

if step 'Promote alice to primary for pgdata' alice; then
  if { drbd_is_primary pgdata || was_deployed 'DRBD pgdata'; } &>/dev/null; then skip; elif apply; then
    drbdadm primary pgdata
  fi
fi

if step 'Create xfs on /dev/drbd0' alice; then
  if has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' &>/dev/null; then skip; elif apply; then
    confirm pgdata 'Destroys all data on /dev/drbd0'
    need_empty /dev/drbd0
    CONFIRM=pgdata bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' && remember_deployed \
      'filesystem on /dev/drbd0'; } || fail_step
fi

if step 'Demote alice to secondary for pgdata (the cluster promotes it from now on)' alice; then
  if { ! drbd_is_primary pgdata || was_deployed 'DRBD pgdata'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary pgdata
  fi
fi

end_phase
