#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase iscsi-target-on-drbd 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if step 'Check that lun0 is connected on all 2 hosts' alice; then
  if was_deployed 'DRBD lun0' &>/dev/null; then skip; else apply drbd_await_peers lun0; fi
fi

if step 'Start the initial synchronization from alice for lun0' alice; then
  if { was_deployed 'DRBD lun0' || drbd_has_data lun0; } &>/dev/null; then skip; elif apply; then
    confirm lun0 'Overwrites any data of lun0 on bob with the data from alice'
    drbd_need_uninitialized lun0
    drbdadm primary --force lun0
    leave_marker filled-lun0
  fi
  is_dry_run || { was_deployed 'DRBD lun0' || drbd_has_data lun0; } || fail_step
fi

if step 'Promote alice to primary for lun0' alice; then
  if { drbd_is_primary lun0 || was_deployed 'DRBD lun0'; } &>/dev/null; then skip; else apply drbdadm primary lun0; fi
fi

if step 'Demote alice to secondary for lun0 (the cluster promotes it from now on)' alice; then
  if { ! drbd_is_primary lun0 || was_deployed 'DRBD lun0'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary lun0
  fi
fi

end_phase
