#!/bin/bash
# Preflight checks. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase postgresql-on-drbd 00-preflight.sh alice bob
require_same_design

if step 'Check that the operating system is Debian 13' alice bob; then check need_system debian 13; fi

if step 'Check free disk space for packages' alice bob; then check need_free_space 1024; fi

if step 'Check time synchronization' alice bob; then check warn_of_free_clock; fi

if step 'Check for automatic updates' alice bob; then check need_manual_updates; fi

if step 'Check the IP addresses of alice' alice; then check need_addresses 192.0.2.31 10.1.1.31 10.2.1.31; fi

if step 'Check the IP addresses of bob' bob; then check need_addresses 192.0.2.32 10.1.1.32 10.2.1.32; fi

if step 'Check that the required packages are available' alice bob; then
  check need_packages '' '' chrony corosync drbd-utils fence-agents ipmitool pacemaker pcs postgresql-17 psmisc \
      resource-agents xfsprogs
fi

if step 'Check that /dev/vg0/pgdata exists and is empty' alice bob && check; then (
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

if step 'Check that DRBD 8.4 is available' alice bob && check; then (
  set -e
  if drbd_has_module 8.4 &>/dev/null; then skip; else
    fail 'the running kernel has no module for DRBD 8.4. If modinfo drbd finds none, install the' \
        'generic kernel or, on Ubuntu before 25.10, its linux-modules-extra package. If it finds' \
        'DRBD 9, remove that or select it in the design'
  fi
); noted $?; fi

if step 'Check that no existing DRBD resource conflicts with pgdata' alice bob && check; then (
  set -e
  if is_ours /etc/drbd.d/pgdata.res &>/dev/null; then skip; else drbd_need_unused pgdata 0; fi
); noted $?; fi

if step 'Check that the data directories of postgresql@17-main can be mounted' alice bob && check; then (
  set -e
  directories_of 'pg_conftool -s 17 main show data_directory' /var/lib/postgresql/17/main |
    need_bindable /srv/pgdata /srv/pgdata/postgresql postgresql@17-main /var/lib/postgresql/17/main
); noted $?; fi

end_phase
