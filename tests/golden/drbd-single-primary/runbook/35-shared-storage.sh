#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-single-primary 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if step 'Check that kolab is connected on all 2 hosts' alice; then
  if was_deployed 'DRBD kolab' &>/dev/null; then skip; else apply drbd_await_peers kolab; fi
fi

if step 'Start the initial synchronization from alice for kolab' alice; then
  if { was_deployed 'DRBD kolab' || drbd_has_data kolab; } &>/dev/null; then skip; elif apply; then
    confirm kolab 'Overwrites any data of kolab on bob with the data from alice'
    drbd_need_uninitialized kolab
    drbdadm primary --force kolab
    leave_marker filled-kolab
  fi
  is_dry_run || { was_deployed 'DRBD kolab' || drbd_has_data kolab; } || fail_step
fi

if step 'Promote alice to primary for kolab' alice; then
  if { drbd_is_primary kolab || was_deployed 'DRBD kolab'; } &>/dev/null; then skip; elif apply; then
    drbdadm primary kolab
  fi
fi

if step 'Create xfs on /dev/drbd0' alice; then
  if has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' &>/dev/null; then skip; elif apply; then
    confirm kolab 'Destroys all data on /dev/drbd0'
    need_empty /dev/drbd0
    CONFIRM=kolab bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' && remember_deployed \
      'filesystem on /dev/drbd0'; } || fail_step
fi

if step 'Demote alice to secondary for kolab (the cluster promotes it from now on)' alice; then
  if { ! drbd_is_primary kolab || was_deployed 'DRBD kolab'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary kolab
  fi
fi

end_phase
