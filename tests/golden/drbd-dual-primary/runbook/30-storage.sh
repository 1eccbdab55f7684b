#!/bin/bash
# Prepare storage on each host. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-dual-primary-with-gfs2 30-storage.sh alice bob
after 20-network-firewall.sh alice bob
begin_phase

if step 'Disable DRBD at boot (managed by the cluster)' alice bob; then
  if is_disabled drbd &>/dev/null; then skip; else apply systemctl disable drbd; fi
  is_dry_run || is_disabled drbd || fail_step
fi

if step 'Let DRBD reconnect after a link was down' alice bob; then
  apply sysctl -q -p /etc/sysctl.d/quorate-drbd.conf
fi

if step 'Create the DRBD metadata for data' alice bob; then
  if drbd_has_metadata data &>/dev/null; then skip; elif apply; then
    confirm data 'Destroys all data on /dev/vg0/data'
    need_empty /dev/vg0/data
    drbdadm create-md --force data </dev/null
  fi
  is_dry_run || drbd_has_metadata data || fail_step
fi

if step 'Bring up data' alice bob; then
  if { drbd_is_up data || was_deployed 'DRBD data'; } &>/dev/null; then skip; else apply drbdadm up data; fi
  is_dry_run || { drbd_is_up data || was_deployed 'DRBD data'; } || fail_step
fi

if step 'Apply configuration changes to data' alice; then
  if drbd_is_adjusted data &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely data 8.4 - \
        'Run crm_resource --ban --resource p_drbd_data-clone --node alice, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_data-clone --node alice and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to data' bob; then
  if drbd_is_adjusted data &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely data 8.4 - \
        'Run crm_resource --ban --resource p_drbd_data-clone --node bob, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_data-clone --node bob and wait until its disk is UpToDate'
  fi
fi

if step 'Create the mount point /srv/data and make it immutable' alice bob; then
  if { mountpoint -q /srv/data || lsattr -d /srv/data | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/data
    chattr +i /srv/data || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/data ] || fail_step
fi

end_phase
