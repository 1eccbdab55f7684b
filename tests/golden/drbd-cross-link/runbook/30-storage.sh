#!/bin/bash
# Prepare storage on each host. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-cross-link 30-storage.sh alice bob
after 20-network-firewall.sh alice bob
begin_phase

if step 'Disable DRBD at boot (managed by the cluster)' alice bob; then
  if is_disabled drbd &>/dev/null; then skip; else apply systemctl disable drbd; fi
  is_dry_run || is_disabled drbd || fail_step
fi

if step 'Let DRBD reconnect after a link was down' alice bob; then
  apply sysctl -q -p /etc/sysctl.d/quorate-drbd.conf
fi

if step 'Create the DRBD metadata for imap' alice bob; then
  if drbd_has_metadata imap &>/dev/null; then skip; elif apply; then
    confirm imap 'Destroys all data on /dev/vg0/imap'
    need_empty /dev/vg0/imap
    drbdadm create-md --force imap </dev/null
  fi
  is_dry_run || drbd_has_metadata imap || fail_step
fi

if step 'Create the DRBD metadata for ldap' alice bob; then
  if drbd_has_metadata ldap &>/dev/null; then skip; elif apply; then
    confirm ldap 'Destroys all data on /dev/vg0/ldap'
    need_empty /dev/vg0/ldap
    drbdadm create-md --force ldap </dev/null
  fi
  is_dry_run || drbd_has_metadata ldap || fail_step
fi

if step 'Bring up imap' alice bob; then
  if { drbd_is_up imap || was_deployed 'DRBD imap'; } &>/dev/null; then skip; else apply drbdadm up imap; fi
  is_dry_run || { drbd_is_up imap || was_deployed 'DRBD imap'; } || fail_step
fi

if step 'Bring up ldap' alice bob; then
  if { drbd_is_up ldap || was_deployed 'DRBD ldap'; } &>/dev/null; then skip; else apply drbdadm up ldap; fi
  is_dry_run || { drbd_is_up ldap || was_deployed 'DRBD ldap'; } || fail_step
fi

if step 'Apply configuration changes to imap' bob; then
  if drbd_is_adjusted imap &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely imap 8.4 - \
        'Run crm_resource --ban --resource p_drbd_imap-clone --node bob, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_imap-clone --node bob and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to imap' alice; then
  if drbd_is_adjusted imap &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely imap 8.4 - \
        'Run crm_resource --ban --resource p_drbd_imap-clone --node alice, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_imap-clone --node alice and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to ldap' alice; then
  if drbd_is_adjusted ldap &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely ldap 8.4 - \
        'Run crm_resource --ban --resource p_drbd_ldap-clone --node alice, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_ldap-clone --node alice and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to ldap' bob; then
  if drbd_is_adjusted ldap &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely ldap 8.4 - \
        'Run crm_resource --ban --resource p_drbd_ldap-clone --node bob, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_ldap-clone --node bob and wait until its disk is UpToDate'
  fi
fi

if step 'Create the mount point /srv/imap and make it immutable' alice bob; then
  if { mountpoint -q /srv/imap || lsattr -d /srv/imap | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/imap
    chattr +i /srv/imap || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/imap ] || fail_step
fi

if step 'Create the mount point /srv/ldap and make it immutable' alice bob; then
  if { mountpoint -q /srv/ldap || lsattr -d /srv/ldap | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/ldap
    chattr +i /srv/ldap || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/ldap ] || fail_step
fi

end_phase
