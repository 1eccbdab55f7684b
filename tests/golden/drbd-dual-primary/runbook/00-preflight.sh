#!/bin/bash
# Preflight checks. Run it as root on: alice, bob.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase drbd-dual-primary-with-gfs2 00-preflight.sh alice bob
require_same_design

if step 'Check that the operating system is Debian 13' alice bob; then check need_system debian 13; fi

if step 'Check free disk space for packages' alice bob; then check need_free_space 1024; fi

if step 'Check time synchronization' alice bob; then check warn_of_free_clock; fi

if step 'Check for automatic updates' alice bob; then check need_manual_updates; fi

if step 'Check the IP addresses of alice' alice; then check need_addresses 192.0.2.31 10.1.1.31 10.2.1.31; fi

if step 'Check the IP addresses of bob' bob; then check need_addresses 192.0.2.32 10.1.1.32 10.2.1.32; fi

if step 'Check that the required packages are available' alice bob; then
  check need_packages '' '' 389-ds-base apache2 chrony corosync cyrus-imapd dlm-controld drbd-utils fence-agents \
      gfs2-utils ipmitool mariadb-server pacemaker pcs postfix psmisc resource-agents
fi

if step 'Check that /dev/vg0/data exists and is empty' alice bob && check; then (
  set -e
  need_disk /dev/vg0/data 536870912000 'Create it first: lvcreate -n data -L <size> vg0'
  was_deployed 'disk /dev/vg0/data' || need_empty /dev/vg0/data
); noted $?; fi

if step 'Check that this host is in no cluster other than kolab' alice bob && check; then (
  set -e
  if is_ours /etc/corosync/corosync.conf &>/dev/null; then skip; else
    need_no_other_cluster kolab p_drbd_data p_dlm p_fs_data p_ip_ldap p_dir_etc_dirsrv_slapd_kolab \
        p_dir_var_lib_dirsrv_slapd_kolab p_ldap p_dir_var_lib_mysql p_database p_ip_imap p_dir_var_lib_cyrus \
        p_dir_var_spool_cyrus_mail p_dir_var_spool_cyrus_news p_dir_var_spool_sieve p_imap p_dir_var_spool_postfix \
        p_dir_var_lib_postfix p_smtp p_dir_var_www p_web fence_alice fence_bob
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

if step 'Check that no existing DRBD resource conflicts with data' alice bob && check; then (
  set -e
  if is_ours /etc/drbd.d/data.res &>/dev/null; then skip; else drbd_need_unused data 0; fi
); noted $?; fi

if step 'Check that no other LDAP instance conflicts with dirsrv@kolab' alice bob && check; then (
  set -e
  if {
    [ -e /etc/dirsrv/slapd-kolab/dse.ldif ] ||
    directories_of false /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab |
      resolve_to_mount /srv/data
  } &>/dev/null; then skip; else
    for other in /etc/dirsrv/slapd-*/dse.ldif; do
      case $other in *.removed/dse.ldif | *.before-quorate/dse.ldif) continue ;; esac
      [ -e "$other" ] || continue
      other=$(basename "$(dirname "$other")")
      fail \
          "this host has the LDAP instance $other, but the design uses dirsrv@kolab. To use the existing instance, enter ${other#slapd-} as the instance name of the LDAP service and generate the bundle again. Otherwise, remove the instance"
    done
  fi
); noted $?; fi

if step 'Check that the data directories of apache2 can be mounted' alice bob && check; then (
  set -e
  directories_of false /var/www |
    need_bindable /srv/data /srv/data/www apache2 /var/www
); noted $?; fi

if step 'Check that the data directories of cyrus-imapd can be mounted' alice bob && check; then (
  set -e
  directories_of \
      'sed -nE '\''s/^(configdirectory|sievedir|[a-z0-9]*partition-[A-Za-z0-9]+):[[:space:]]*([^[:space:]]+).*$/\2/p'\'' /etc/imapd.conf' \
      /var/lib/cyrus /var/spool/cyrus/mail /var/spool/cyrus/news /var/spool/sieve |
    need_bindable /srv/data /srv/data/imap cyrus-imapd /var/lib/cyrus /var/spool/cyrus/mail /var/spool/cyrus/news \
        /var/spool/sieve
); noted $?; fi

if step 'Check that the data directories of dirsrv@kolab can be mounted' alice bob && check; then (
  set -e
  directories_of false /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab |
    need_bindable /srv/data /srv/data/ldap dirsrv@kolab /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab
); noted $?; fi

if step 'Check that the data directories of mariadb can be mounted' alice bob && check; then (
  set -e
  directories_of 'my_print_defaults --mysqld | sed -nE '\''s/^--datadir=//p'\'' | tail -n 1' /var/lib/mysql |
    need_bindable /srv/data /srv/data/mysql mariadb /var/lib/mysql
); noted $?; fi

if step 'Check that the data directories of postfix can be mounted' alice bob && check; then (
  set -e
  directories_of 'postconf -h queue_directory data_directory' /var/spool/postfix /var/lib/postfix |
    need_bindable /srv/data /srv/data/postfix postfix /var/spool/postfix /var/lib/postfix
); noted $?; fi

if step 'Check for Kolab daemons that the design does not manage' alice bob && check; then (
  set -e
  need_absent 'Logins fail unnoticed if it stops' kolab-saslauthd
  need_absent 'IMAP is unreachable in a healthy cluster if it stops' guam
  need_absent 'Accepted mail in its spool stays on a failed host' wallace
  need_absent 'It also runs on a standby host, and its state does not fail over' kolabd kolab-server
); noted $?; fi

end_phase
