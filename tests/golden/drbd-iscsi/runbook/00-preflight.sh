#!/bin/bash
# Preflight checks. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase iscsi-target-on-drbd 00-preflight.sh alice bob
require_same_design

if step 'Check that the operating system is Debian 13' alice bob; then check need_system debian 13; fi

if step 'Check free disk space for packages' alice bob; then check need_free_space 1024; fi

if step 'Check time synchronization' alice bob; then check warn_of_free_clock; fi

if step 'Check for automatic updates' alice bob; then check need_manual_updates; fi

if step 'Check the IP addresses of alice' alice; then check need_addresses 192.0.2.31 10.1.1.31 10.2.1.31; fi

if step 'Check the IP addresses of bob' bob; then check need_addresses 192.0.2.32 10.1.1.32 10.2.1.32; fi

if step 'Check that the required packages are available' alice bob; then
  check need_packages '' '' chrony corosync drbd-utils fence-agents ipmitool pacemaker pcs psmisc resource-agents \
      targetcli-fb
fi

if step 'Check that /dev/vg0/lun0 exists and is empty' alice bob && check; then (
  set -e
  need_disk /dev/vg0/lun0 536870912000 'Create it first: lvcreate -n lun0 -L <size> vg0'
  was_deployed 'disk /dev/vg0/lun0' || need_empty /dev/vg0/lun0
); noted $?; fi

if step 'Check that this host is in no cluster other than iscsi' alice bob && check; then (
  set -e
  if is_ours /etc/corosync/corosync.conf &>/dev/null; then skip; else
    need_no_other_cluster iscsi p_drbd_lun0 p_iscsi_target p_iscsi_target_lun0 p_ip_iscsi_target fence_alice fence_bob
  fi
); noted $?; fi

if step 'Check that fence_alice at 10.3.1.31 is reachable' bob; then check need_reach 10.3.1.31; fi

if step 'Check that fence_bob at 10.3.1.32 is reachable' alice; then check need_reach 10.3.1.32; fi

if step 'Check that DRBD 8.4 is available' alice bob && check; then (
  set -e
  if drbd_has_module 8.4 &>/dev/null; then skip; else
    fail 'the running kernel has no module for DRBD 8.4. If modinfo drbd finds none, install the' \
        'generic kernel or, on Ubuntu before 25.10, its linux-modules-extra package. If it finds' \
        'DRBD 9, remove that or select it in the design'
  fi
); noted $?; fi

if step 'Check that no existing DRBD resource conflicts with lun0' alice bob && check; then (
  set -e
  if is_ours /etc/drbd.d/lun0.res &>/dev/null; then skip; else drbd_need_unused lun0 0; fi
); noted $?; fi

end_phase
