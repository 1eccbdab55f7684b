#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase drbd-dual-primary-with-gfs2 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if on alice; then
  begin 'Check that data is connected on all 2 hosts'
  if {
    was_deployed 'DRBD data'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    wait_for 300 'drbdadm cstate data | grep -E '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\'' && ! drbdadm cstate data | grep -Ev '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\''' 'data to connect to its peers' ||
      fail 'data is not connected. On all hosts, check drbdadm status data, the firewall and the shared secret'
  fi
fi

if on alice; then
  begin 'Start the initial synchronization from alice for data'
  if {
    was_deployed 'DRBD data' || { disks=$(drbdadm dstate data) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm data 'Overwrites any data of data on bob with the data from alice'
    [ ! -e "$STATE/$DESIGN/filled-data" ] ||
      fail 'data has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep'
    ! drbdadm dstate data | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
      fail 'data has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md'
    drbdadm primary --force data
    : >"$STATE/$DESIGN/filled-data"
  fi
  {
    was_deployed 'DRBD data' || { disks=$(drbdadm dstate data) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } || fail 'step "Start the initial synchronization from alice for data" failed'
fi

if on alice; then
  begin 'Promote alice to primary for data'
  if {
    drbdadm role data | grep '^Primary' >/dev/null || was_deployed 'DRBD data'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm primary data
  fi
fi

if on alice; then
  begin 'Create gfs2 on /dev/drbd0'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = gfs2 ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm data 'Destroys all data on /dev/drbd0'
    CONFIRM=data "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = gfs2 ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }; } && remember_deployed 'filesystem on /dev/drbd0'
  } || fail 'step "Create gfs2 on /dev/drbd0" failed'
fi

if on alice; then
  begin 'Demote alice to secondary for data (the cluster promotes it from now on)'
  if {
    ! drbdadm role data | grep '^Primary' >/dev/null || was_deployed 'DRBD data'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm secondary data
  fi
fi

end_phase
