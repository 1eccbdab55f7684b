#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase drbd-single-primary 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if on alice; then
  begin 'Check that kolab is connected on all 2 hosts'
  if {
    was_deployed 'DRBD kolab'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    wait_for 300 'drbdadm cstate kolab | grep -E '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\'' && ! drbdadm cstate kolab | grep -Ev '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\''' 'kolab to connect to its peers' ||
      fail 'kolab is not connected. On all hosts, check drbdadm status kolab, the firewall and the shared secret'
  fi
fi

if on alice; then
  begin 'Start the initial synchronization from alice for kolab'
  if {
    was_deployed 'DRBD kolab' || { disks=$(drbdadm dstate kolab) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm kolab 'Overwrites any data of kolab on bob with the data from alice'
    [ ! -e "$STATE/$DESIGN/filled-kolab" ] ||
      fail 'kolab has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep'
    ! drbdadm dstate kolab | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
      fail 'kolab has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md'
    drbdadm primary --force kolab
    : >"$STATE/$DESIGN/filled-kolab"
  fi
  {
    was_deployed 'DRBD kolab' || { disks=$(drbdadm dstate kolab) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } || fail 'step "Start the initial synchronization from alice for kolab" failed'
fi

if on alice; then
  begin 'Promote alice to primary for kolab'
  if {
    drbdadm role kolab | grep '^Primary' >/dev/null || was_deployed 'DRBD kolab'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm primary kolab
  fi
fi

if on alice; then
  begin 'Create xfs on /dev/drbd0'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm kolab 'Destroys all data on /dev/drbd0'
    CONFIRM=kolab "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }; } && remember_deployed 'filesystem on /dev/drbd0'
  } || fail 'step "Create xfs on /dev/drbd0" failed'
fi

if on alice; then
  begin 'Demote alice to secondary for kolab (the cluster promotes it from now on)'
  if {
    ! drbdadm role kolab | grep '^Primary' >/dev/null || was_deployed 'DRBD kolab'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm secondary kolab
  fi
fi

end_phase
