#!/bin/bash
# Initialize shared storage. Run it as root on: alice.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase postgresql-on-drbd 35-shared-storage.sh alice
after 30-storage.sh alice
begin_phase

if on alice; then
  begin 'Check that pgdata is connected on all 2 hosts'
  if {
    was_deployed 'DRBD pgdata'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    wait_for 300 'drbdadm cstate pgdata | grep -E '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\'' && ! drbdadm cstate pgdata | grep -Ev '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\''' 'pgdata to connect to its peers' ||
      fail 'pgdata is not connected. On all hosts, check drbdadm status pgdata, the firewall and the shared secret'
  fi
fi

if on alice; then
  begin 'Start the initial synchronization from alice for pgdata'
  if {
    was_deployed 'DRBD pgdata' || { disks=$(drbdadm dstate pgdata) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm pgdata 'Overwrites any data of pgdata on bob with the data from alice'
    [ ! -e "$STATE/$DESIGN/filled-pgdata" ] ||
      fail 'pgdata has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep'
    ! drbdadm dstate pgdata | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
      fail 'pgdata has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md'
    drbdadm primary --force pgdata
    : >"$STATE/$DESIGN/filled-pgdata"
  fi
  {
    was_deployed 'DRBD pgdata' || { disks=$(drbdadm dstate pgdata) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } || fail 'step "Start the initial synchronization from alice for pgdata" failed'
fi

if on alice; then
  begin 'Promote alice to primary for pgdata'
  if {
    drbdadm role pgdata | grep '^Primary' >/dev/null || was_deployed 'DRBD pgdata'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm primary pgdata
  fi
fi

if on alice; then
  begin 'Create xfs on /dev/drbd0'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm pgdata 'Destroys all data on /dev/drbd0'
    CONFIRM=pgdata "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }; } && remember_deployed 'filesystem on /dev/drbd0'
  } || fail 'step "Create xfs on /dev/drbd0" failed'
fi

if on alice; then
  begin 'Demote alice to secondary for pgdata (the cluster promotes it from now on)'
  if {
    ! drbdadm role pgdata | grep '^Primary' >/dev/null || was_deployed 'DRBD pgdata'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm secondary pgdata
  fi
fi

end_phase
