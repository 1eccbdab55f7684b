#!/bin/bash
# Preflight checks. Run it as root on: alice, bob, charlie.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-pair-with-a-recovery-site 00-preflight.sh alice bob charlie
require_same_design

if step 'Check that the operating system is Debian 13' alice bob charlie; then check need_system debian 13; fi

if step 'Check free disk space for packages' alice bob charlie; then check need_free_space 1024; fi

if step 'Check time synchronization' alice bob charlie; then check warn_of_free_clock; fi

if step 'Check for automatic updates' alice bob charlie; then check need_manual_updates; fi

if step 'Check the IP addresses of alice' alice; then check need_addresses 192.0.2.31 10.1.1.31 10.2.1.31; fi

if step 'Check the IP addresses of bob' bob; then check need_addresses 192.0.2.32 10.1.1.32 10.2.1.32; fi

if step 'Check the IP addresses of charlie' charlie; then check need_addresses 198.51.100.33 10.1.2.33; fi

if step 'Check that the required packages are available' alice bob; then
  check need_packages '' '' chrony corosync drbd-utils fence-agents ipmitool pacemaker pcs postgresql-17 psmisc \
      resource-agents xfsprogs
fi

if step 'Check that the required packages are available' charlie; then
  check need_packages '' '' chrony drbd-utils iputils-ping postgresql-17 xfsprogs
fi

if step 'Check the routes from 10.1.1.31' alice && check; then (
  set -e
  device=$(ip -o address show to 10.1.1.31 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 10.1.2.33 from 10.1.1.31 | grep -F " dev $device " >/dev/null || fail \
      "the route to 10.1.2.33 does not use $device, which has 10.1.1.31"
  ping -q -c 1 -w 10 -I 10.1.1.31 10.1.2.33 >/dev/null || fail \
      '10.1.2.33 does not answer a ping from 10.1.1.31. Check the routes in both directions'
); noted $?; fi

if step 'Check the routes from 10.1.1.32' bob && check; then (
  set -e
  device=$(ip -o address show to 10.1.1.32 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 10.1.2.33 from 10.1.1.32 | grep -F " dev $device " >/dev/null || fail \
      "the route to 10.1.2.33 does not use $device, which has 10.1.1.32"
  ping -q -c 1 -w 10 -I 10.1.1.32 10.1.2.33 >/dev/null || fail \
      '10.1.2.33 does not answer a ping from 10.1.1.32. Check the routes in both directions'
); noted $?; fi

if step 'Check the routes from 10.1.2.33' charlie && check; then (
  set -e
  device=$(ip -o address show to 10.1.2.33 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 10.1.1.31 from 10.1.2.33 | grep -F " dev $device " >/dev/null || fail \
      "the route to 10.1.1.31 does not use $device, which has 10.1.2.33"
  ping -q -c 1 -w 10 -I 10.1.2.33 10.1.1.31 >/dev/null || fail \
      '10.1.1.31 does not answer a ping from 10.1.2.33. Check the routes in both directions'
); noted $?; fi

if step 'Check the routes from 192.0.2.31' alice && check; then (
  set -e
  device=$(ip -o address show to 192.0.2.31 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 198.51.100.33 from 192.0.2.31 | grep -F " dev $device " >/dev/null || fail \
      "the route to 198.51.100.33 does not use $device, which has 192.0.2.31"
  ping -q -c 1 -w 10 -I 192.0.2.31 198.51.100.33 >/dev/null || fail \
      '198.51.100.33 does not answer a ping from 192.0.2.31. Check the routes in both directions'
); noted $?; fi

if step 'Check the routes from 192.0.2.32' bob && check; then (
  set -e
  device=$(ip -o address show to 192.0.2.32 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 198.51.100.33 from 192.0.2.32 | grep -F " dev $device " >/dev/null || fail \
      "the route to 198.51.100.33 does not use $device, which has 192.0.2.32"
  ping -q -c 1 -w 10 -I 192.0.2.32 198.51.100.33 >/dev/null || fail \
      '198.51.100.33 does not answer a ping from 192.0.2.32. Check the routes in both directions'
); noted $?; fi

if step 'Check the routes from 198.51.100.33' charlie && check; then (
  set -e
  device=$(ip -o address show to 198.51.100.33 | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
  ip route get 192.0.2.31 from 198.51.100.33 | grep -F " dev $device " >/dev/null || fail \
      "the route to 192.0.2.31 does not use $device, which has 198.51.100.33"
  ping -q -c 1 -w 10 -I 198.51.100.33 192.0.2.31 >/dev/null || fail \
      '192.0.2.31 does not answer a ping from 198.51.100.33. Check the routes in both directions'
); noted $?; fi

if step 'Check that /dev/vg0/pgdata exists and is empty' alice bob charlie && check; then (
  set -e
  need_disk /dev/vg0/pgdata 536870912000 'Create it first: lvcreate -n pgdata -L <size> vg0'
  was_deployed 'disk /dev/vg0/pgdata' || need_empty /dev/vg0/pgdata
); noted $?; fi

if step 'Check that this host is in no cluster other than postgres' alice bob && check; then (
  set -e
  if is_ours /etc/corosync/corosync.conf &>/dev/null; then skip; else
    need_no_other_cluster postgres p_drbd_pgdata p_fs_pgdata p_ip_pgdata p_dir_var_lib_postgresql_17_main \
        p_postgresql fence_alice fence_bob
  fi
); noted $?; fi

if step 'Check that fence_alice at 10.3.1.31 is reachable' bob; then check need_reach 10.3.1.31; fi

if step 'Check that fence_bob at 10.3.1.32 is reachable' alice; then check need_reach 10.3.1.32; fi

if step 'Check that DRBD 9 is available' alice bob charlie && check; then (
  set -e
  if {
    drbd_has_module 9 ||
    { apt-cache show drbd-dkms; }
  } &>/dev/null; then skip; else
    fail 'this system provides only DRBD 8.4. Add a LINBIT repository, which provides drbd-dkms for' \
        'DRBD 9 (Ubuntu: add-apt-repository ppa:linbit/linbit-drbd9-stack; Debian: see' \
        'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/), or change the design to DRBD 8.4' \
        'if two nodes without quorum are sufficient'
  fi
); noted $?; fi

if step 'Check that no existing DRBD resource conflicts with pgdata' alice bob charlie && check; then (
  set -e
  if is_ours /etc/drbd.d/pgdata.res &>/dev/null; then skip; else drbd_need_unused pgdata 0; fi
); noted $?; fi

if step 'Check that the data directories of postgresql@17-main can be mounted' alice bob charlie && check; then (
  set -e
  directories_of 'pg_conftool -s 17 main show data_directory' /var/lib/postgresql/17/main |
    need_bindable /srv/pgdata /srv/pgdata/postgresql postgresql@17-main /var/lib/postgresql/17/main
); noted $?; fi

end_phase
