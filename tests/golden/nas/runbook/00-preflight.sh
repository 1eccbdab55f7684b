#!/bin/bash
# Preflight checks. Run it as root on: kolab1, kolab2.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase nas 00-preflight.sh kolab1 kolab2
require_same_design

if step 'Check that the operating system is Debian 13' kolab1 kolab2; then check need_system debian 13; fi

if step 'Check free disk space for packages' kolab1 kolab2; then check need_free_space 1024; fi

if step 'Check time synchronization' kolab1 kolab2; then check warn_of_free_clock; fi

if step 'Check for automatic updates' kolab1 kolab2; then check need_manual_updates; fi

if step 'Check the IP addresses of kolab1' kolab1; then check need_addresses 192.0.2.31 10.2.1.31 10.10.1.31; fi

if step 'Check the IP addresses of kolab2' kolab2; then check need_addresses 192.0.2.32 10.2.1.32 10.10.1.32; fi

if step 'Check that the required packages are available' kolab1 kolab2; then
  check need_packages '' '' 389-ds-base apache2 chrony corosync cyrus-imapd fence-agents ipmitool mariadb-server \
      nfs-common pacemaker pcs postfix psmisc resource-agents
fi

if step 'Check that this host is in no cluster other than kolab' kolab1 kolab2 && check; then (
  set -e
  if is_ours /etc/corosync/corosync.conf &>/dev/null; then skip; else
    need_no_other_cluster kolab p_ip_kolab p_ldap p_database p_imap p_smtp p_web fence_kolab1 fence_kolab2
  fi
); noted $?; fi

if step 'Check that fence_kolab1 at 10.3.1.31 is reachable' kolab2; then check need_reach 10.3.1.31; fi

if step 'Check that fence_kolab2 at 10.3.1.32 is reachable' kolab1; then check need_reach 10.3.1.32; fi

if step 'Check that NAS serves NFS' kolab1 kolab2 && check; then (
  set -e
  wait_for 10 'timeout 5 bash -c "</dev/tcp/10.10.1.41/2049"' 'NFS at 10.10.1.41' || fail \
      'NAS does not respond on the NFS port at 10.10.1.41. See runbook/01-outside-the-hosts.md'
); noted $?; fi

if step 'Check that no other LDAP instance conflicts with dirsrv@kolab' kolab1 kolab2 && check; then (
  set -e
  if {
    [ -e /etc/dirsrv/slapd-kolab/dse.ldif ] ||
    directories_of false /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab |
      resolve_to_mount /srv/kolab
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

if step 'Check that the data directories of apache2 can be mounted' kolab1 kolab2 && check; then (
  set -e
  directories_of false /var/www |
    need_bindable /srv/kolab /srv/kolab/www apache2 /var/www
); noted $?; fi

if step 'Check that the data directories of cyrus-imapd can be mounted' kolab1 kolab2 && check; then (
  set -e
  directories_of \
      'sed -nE '\''s/^(configdirectory|sievedir|[a-z0-9]*partition-[A-Za-z0-9]+):[[:space:]]*([^[:space:]]+).*$/\2/p'\'' /etc/imapd.conf' \
      /var/lib/cyrus /var/spool/cyrus/mail /var/spool/cyrus/news /var/spool/sieve |
    need_bindable /srv/kolab /srv/kolab/imap cyrus-imapd /var/lib/cyrus /var/spool/cyrus/mail \
        /var/spool/cyrus/news /var/spool/sieve
); noted $?; fi

if step 'Check that the data directories of dirsrv@kolab can be mounted' kolab1 kolab2 && check; then (
  set -e
  directories_of false /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab |
    need_bindable /srv/kolab /srv/kolab/ldap dirsrv@kolab /etc/dirsrv/slapd-kolab /var/lib/dirsrv/slapd-kolab
); noted $?; fi

if step 'Check that the data directories of mariadb can be mounted' kolab1 kolab2 && check; then (
  set -e
  directories_of 'my_print_defaults --mysqld | sed -nE '\''s/^--datadir=//p'\'' | tail -n 1' /var/lib/mysql |
    need_bindable /srv/kolab /srv/kolab/mysql mariadb /var/lib/mysql
); noted $?; fi

if step 'Check that the data directories of postfix can be mounted' kolab1 kolab2 && check; then (
  set -e
  directories_of 'postconf -h queue_directory data_directory' /var/spool/postfix /var/lib/postfix |
    need_bindable /srv/kolab /srv/kolab/postfix postfix /var/spool/postfix /var/lib/postfix
); noted $?; fi

if step 'Check for Kolab daemons that the design does not manage' kolab1 kolab2 && check; then (
  set -e
  need_absent 'Logins fail unnoticed if it stops' kolab-saslauthd
  need_absent 'IMAP is unreachable in a healthy cluster if it stops' guam
  need_absent 'Accepted mail in its spool stays on a failed host' wallace
  need_absent 'It also runs on a standby host, and its state does not fail over' kolabd kolab-server
); noted $?; fi

end_phase
