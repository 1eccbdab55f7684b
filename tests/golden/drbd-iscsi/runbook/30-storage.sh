#!/bin/bash
# Prepare storage on each host. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase iscsi-target-on-drbd 30-storage.sh alice bob
after 20-network-firewall.sh alice bob
begin_phase

if step 'Disable DRBD at boot (managed by the cluster)' alice bob; then
  if is_disabled drbd &>/dev/null; then skip; else apply systemctl disable drbd; fi
  is_dry_run || is_disabled drbd || fail_step
fi

if step 'Let DRBD reconnect after a link was down' alice bob; then
  apply sysctl -q -p /etc/sysctl.d/quorate-drbd.conf
fi

if step 'Create the DRBD metadata for lun0' alice bob; then
  if drbd_has_metadata lun0 &>/dev/null; then skip; elif apply; then
    confirm lun0 'Destroys all data on /dev/vg0/lun0'
    need_empty /dev/vg0/lun0
    drbdadm create-md --force lun0 </dev/null
  fi
  is_dry_run || drbd_has_metadata lun0 || fail_step
fi

if step 'Bring up lun0' alice bob; then
  if { drbd_is_up lun0 || was_deployed 'DRBD lun0'; } &>/dev/null; then skip; else apply drbdadm up lun0; fi
  is_dry_run || { drbd_is_up lun0 || was_deployed 'DRBD lun0'; } || fail_step
fi

if step 'Apply configuration changes to lun0' alice; then
  if drbd_is_adjusted lun0 &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely lun0 8.4 - \
        'Run crm_resource --ban --resource p_drbd_lun0-clone --node alice, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_lun0-clone --node alice and wait until its disk is UpToDate'
  fi
fi

if step 'Apply configuration changes to lun0' bob; then
  if drbd_is_adjusted lun0 &>/dev/null; then skip; elif apply; then
    drbd_adjust_safely lun0 8.4 - \
        'Run crm_resource --ban --resource p_drbd_lun0-clone --node bob, then run crm_resource --wait' \
        'run crm_resource --clear --resource p_drbd_lun0-clone --node bob and wait until its disk is UpToDate'
  fi
fi

end_phase
