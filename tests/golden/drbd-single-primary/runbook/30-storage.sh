#!/bin/bash
# Prepare storage on each host. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-single-primary 30-storage.sh alice bob
after 20-network-firewall.sh alice bob
begin_phase

if step 'Disable DRBD at boot (managed by the cluster)' alice bob; then
  if is_disabled drbd &>/dev/null; then skip; else apply systemctl disable drbd; fi
  is_dry_run || is_disabled drbd || fail_step
fi

if step 'Let DRBD reconnect after a link was down' alice bob; then
  apply sysctl -q -p /etc/sysctl.d/quorate-drbd.conf
fi

if step 'Create the DRBD metadata for kolab' alice bob; then
  if drbd_has_metadata kolab &>/dev/null; then skip; elif apply; then
    confirm kolab 'Destroys all data on /dev/vg0/kolab'
    need_empty /dev/vg0/kolab
    drbdadm create-md --force kolab </dev/null
  fi
  is_dry_run || drbd_has_metadata kolab || fail_step
fi

if step 'Bring up kolab' alice bob; then
  if { drbd_is_up kolab || was_deployed 'DRBD kolab'; } &>/dev/null; then skip; else apply drbdadm up kolab; fi
  is_dry_run || { drbd_is_up kolab || was_deployed 'DRBD kolab'; } || fail_step
fi

if step 'Apply configuration changes to kolab' alice; then
  if drbd_is_adjusted kolab &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely kolab 8.4 - \
        'Run crm_resource --ban --resource p_drbd_kolab-clone --node alice, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_kolab-clone --node alice and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to kolab' bob; then
  if drbd_is_adjusted kolab &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely kolab 8.4 - \
        'Run crm_resource --ban --resource p_drbd_kolab-clone --node bob, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_kolab-clone --node bob and wait until its disk is UpToDate'
  fi
fi

if step 'Create the mount point /srv/kolab and make it immutable' alice bob; then
  if { mountpoint -q /srv/kolab || lsattr -d /srv/kolab | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/kolab
    chattr +i /srv/kolab || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/kolab ] || fail_step
fi

end_phase
