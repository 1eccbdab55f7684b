#!/bin/bash
# Initialize shared storage. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-cross-link 35-shared-storage.sh alice bob
after 30-storage.sh alice bob
begin_phase

if step 'Check that imap is connected on all 2 hosts' bob; then
  if was_deployed 'DRBD imap' &>/dev/null; then skip; else apply drbd_await_peers imap; fi
fi

if step 'Check that ldap is connected on all 2 hosts' alice; then
  if was_deployed 'DRBD ldap' &>/dev/null; then skip; else apply drbd_await_peers ldap; fi
fi

if step 'Start the initial synchronization from alice for ldap' alice; then
  if { was_deployed 'DRBD ldap' || drbd_has_data ldap; } &>/dev/null; then skip; elif apply; then
    confirm ldap 'Overwrites any data of ldap on bob with the data from alice'
    drbd_need_uninitialized ldap
    drbdadm primary --force ldap
    leave_marker filled-ldap
  fi
  is_dry_run || { was_deployed 'DRBD ldap' || drbd_has_data ldap; } || fail_step
fi

if step 'Start the initial synchronization from bob for imap' bob; then
  if { was_deployed 'DRBD imap' || drbd_has_data imap; } &>/dev/null; then skip; elif apply; then
    confirm imap 'Overwrites any data of imap on alice with the data from bob'
    drbd_need_uninitialized imap
    drbdadm primary --force imap
    leave_marker filled-imap
  fi
  is_dry_run || { was_deployed 'DRBD imap' || drbd_has_data imap; } || fail_step
fi

if step 'Promote alice to primary for ldap' alice; then
  if { drbd_is_primary ldap || was_deployed 'DRBD ldap'; } &>/dev/null; then skip; else apply drbdadm primary ldap; fi
fi

if step 'Promote bob to primary for imap' bob; then
  if { drbd_is_primary imap || was_deployed 'DRBD imap'; } &>/dev/null; then skip; else apply drbdadm primary imap; fi
fi

if step 'Create xfs on /dev/drbd0' alice; then
  if has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' &>/dev/null; then skip; elif apply; then
    confirm ldap 'Destroys all data on /dev/drbd0'
    need_empty /dev/drbd0
    CONFIRM=ldap bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/drbd0 xfs 'filesystem on /dev/drbd0' && remember_deployed \
      'filesystem on /dev/drbd0'; } || fail_step
fi

if step 'Create xfs on /dev/drbd1' bob; then
  if has_filesystem /dev/drbd1 xfs 'filesystem on /dev/drbd1' &>/dev/null; then skip; elif apply; then
    confirm imap 'Destroys all data on /dev/drbd1'
    need_empty /dev/drbd1
    CONFIRM=imap bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/drbd1 xfs 'filesystem on /dev/drbd1' && remember_deployed \
      'filesystem on /dev/drbd1'; } || fail_step
fi

if step 'Demote alice to secondary for ldap (the cluster promotes it from now on)' alice; then
  if { ! drbd_is_primary ldap || was_deployed 'DRBD ldap'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary ldap
  fi
fi

if step 'Demote bob to secondary for imap (the cluster promotes it from now on)' bob; then
  if { ! drbd_is_primary imap || was_deployed 'DRBD imap'; } &>/dev/null; then skip; elif apply; then
    drbdadm secondary imap
  fi
fi

end_phase
