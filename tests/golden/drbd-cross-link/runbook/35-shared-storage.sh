#!/bin/bash
# Initialize shared storage. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase drbd-cross-link 35-shared-storage.sh alice bob
after 30-storage.sh alice bob
begin_phase

if on bob; then
  begin 'Check that imap is connected on all 2 hosts'
  if {
    was_deployed 'DRBD imap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    wait_for 300 'drbdadm cstate imap | grep -E '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\'' && ! drbdadm cstate imap | grep -Ev '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\''' 'imap to connect to its peers' ||
      fail 'imap is not connected. On all hosts, check drbdadm status imap, the firewall and the shared secret'
  fi
fi

if on alice; then
  begin 'Check that ldap is connected on all 2 hosts'
  if {
    was_deployed 'DRBD ldap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    wait_for 300 'drbdadm cstate ldap | grep -E '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\'' && ! drbdadm cstate ldap | grep -Ev '\''^(Connected|(WFBitMap|Sync|PausedSync|Verify).*)$'\''' 'ldap to connect to its peers' ||
      fail 'ldap is not connected. On all hosts, check drbdadm status ldap, the firewall and the shared secret'
  fi
fi

if on alice; then
  begin 'Start the initial synchronization from alice for ldap'
  if {
    was_deployed 'DRBD ldap' || { disks=$(drbdadm dstate ldap) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm ldap 'Overwrites any data of ldap on bob with the data from alice'
    [ ! -e "$STATE/$DESIGN/filled-ldap" ] ||
      fail 'ldap has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep'
    ! drbdadm dstate ldap | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
      fail 'ldap has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md'
    drbdadm primary --force ldap
    : >"$STATE/$DESIGN/filled-ldap"
  fi
  {
    was_deployed 'DRBD ldap' || { disks=$(drbdadm dstate ldap) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } || fail 'step "Start the initial synchronization from alice for ldap" failed'
fi

if on bob; then
  begin 'Start the initial synchronization from bob for imap'
  if {
    was_deployed 'DRBD imap' || { disks=$(drbdadm dstate imap) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm imap 'Overwrites any data of imap on alice with the data from bob'
    [ ! -e "$STATE/$DESIGN/filled-imap" ] ||
      fail 'imap has already been initialized. Read 95-split-brain-recovery.md before you decide which data to keep'
    ! drbdadm dstate imap | grep -v '^UpToDate/' | grep -E 'UpToDate|Outdated|Consistent' ||
      fail 'imap has already been initialized. Wait for it to connect and resynchronize, or see 95-split-brain-recovery.md'
    drbdadm primary --force imap
    : >"$STATE/$DESIGN/filled-imap"
  fi
  {
    was_deployed 'DRBD imap' || { disks=$(drbdadm dstate imap) && [ -n "$disks" ] && ! grep -v '^UpToDate/' <<<"$disks"; }
  } || fail 'step "Start the initial synchronization from bob for imap" failed'
fi

if on alice; then
  begin 'Promote alice to primary for ldap'
  if {
    drbdadm role ldap | grep '^Primary' >/dev/null || was_deployed 'DRBD ldap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm primary ldap
  fi
fi

if on bob; then
  begin 'Promote bob to primary for imap'
  if {
    drbdadm role imap | grep '^Primary' >/dev/null || was_deployed 'DRBD imap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm primary imap
  fi
fi

if on alice; then
  begin 'Create xfs on /dev/drbd0'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm ldap 'Destroys all data on /dev/drbd0'
    CONFIRM=ldap "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/drbd0)" = xfs ] || { was_deployed 'filesystem on /dev/drbd0' && ! is_blank /dev/drbd0; }; } && remember_deployed 'filesystem on /dev/drbd0'
  } || fail 'step "Create xfs on /dev/drbd0" failed'
fi

if on bob; then
  begin 'Create xfs on /dev/drbd1'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/drbd1)" = xfs ] || { was_deployed 'filesystem on /dev/drbd1' && ! is_blank /dev/drbd1; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm imap 'Destroys all data on /dev/drbd1'
    CONFIRM=imap "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/drbd1)" = xfs ] || { was_deployed 'filesystem on /dev/drbd1' && ! is_blank /dev/drbd1; }; } && remember_deployed 'filesystem on /dev/drbd1'
  } || fail 'step "Create xfs on /dev/drbd1" failed'
fi

if on alice; then
  begin 'Demote alice to secondary for ldap (the cluster promotes it from now on)'
  if {
    ! drbdadm role ldap | grep '^Primary' >/dev/null || was_deployed 'DRBD ldap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm secondary ldap
  fi
fi

if on bob; then
  begin 'Demote bob to secondary for imap (the cluster promotes it from now on)'
  if {
    ! drbdadm role imap | grep '^Primary' >/dev/null || was_deployed 'DRBD imap'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    drbdadm secondary imap
  fi
fi

end_phase
