#!/bin/bash
# Prepare storage on each host. Run it as root on: kolab1, kolab2.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase san-with-two-fabrics 30-storage.sh kolab1 kolab2
after 20-network-firewall.sh kolab1 kolab2
begin_phase

if step 'Start iscsid with the configured initiator name' kolab1 kolab2; then
  if {
    systemctl is-enabled --quiet iscsid.socket &&
    systemctl is-enabled --quiet open-iscsi &&
    started_after_change iscsid /etc/iscsi/initiatorname.iscsi /etc/iscsi/iscsid.conf
  } &>/dev/null; then skip; elif apply; then
    systemctl enable iscsid.socket open-iscsi
    systemctl restart iscsid
  fi
fi

if step 'Check that the iSCSI portals are reachable' kolab1 kolab2 && apply; then
  timeout 10 bash -c '</dev/tcp/10.10.1.41/3260' ||
    fail 'the portal 10.10.1.41:3260 does not respond. See runbook/01-outside-the-hosts.md'
  timeout 10 bash -c '</dev/tcp/10.10.2.41/3260' ||
    fail 'the portal 10.10.2.41:3260 does not respond. See runbook/01-outside-the-hosts.md'
fi

if step 'Log in to the arrays' kolab1 kolab2 && apply; then
  bash "$BUNDLE/hosts/$HOST/iscsi-initiator.sh"
  {
    sessions=$(iscsiadm -m session) &&
    grep -F ' 10.10.1.41:3260,' <<<"$sessions" | grep -qF ' iqn.2024-05.org.example.san:array1' &&
    grep -F ' 10.10.2.41:3260,' <<<"$sessions" | grep -qF ' iqn.2024-05.org.example.san:array1'
  } || fail_step
fi

if step 'Start multipathd with the new configuration' kolab1 kolab2; then
  if {
    systemctl is-enabled --quiet multipathd &&
    started_after_change multipathd /etc/multipath.conf
  } &>/dev/null; then skip; elif apply; then
    [ -z "$(multipath -t 2>&1 >/dev/null)" ] || fail 'multipath -t reports errors in /etc/multipath.conf'
    systemctl enable multipathd
    systemctl restart multipathd
  fi
fi

if step 'Check that kolab has 2 paths' kolab1 kolab2 && apply; then
  wait_for 60 '[ -b /dev/mapper/kolab ] &&
  multipath -ll kolab | grep -cF '\''kolab (3600140500000000000000000000000a1) '\'' | grep -qx 1 &&
  multipath -ll kolab | grep -cF '\'' active ready '\'' | grep -qx 2' '/dev/mapper/kolab with 2 paths' ||
    fail '/dev/mapper/kolab (LUN 0 of SAN Array) is not available with 2 paths. Check multipath -ll and see runbook/01-outside-the-hosts.md'
  [ "$(blockdev --getsize64 /dev/mapper/kolab)" -ge 2199023255552 ] ||
    fail '/dev/mapper/kolab is smaller than the 2199023255552 bytes specified in the design'
  {
    [ -b /dev/mapper/kolab ] &&
    multipath -ll kolab | grep -cF 'kolab (3600140500000000000000000000000a1) ' | grep -qx 1 &&
    multipath -ll kolab | grep -cF ' active ready ' | grep -qx 2
  } || fail_step
fi

if step 'Create the mount point /srv/kolab and make it immutable' kolab1 kolab2; then
  if { mountpoint -q /srv/kolab || lsattr -d /srv/kolab | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/kolab
    chattr +i /srv/kolab || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/kolab ] || fail_step
fi

if step 'Rebuild the initramfs with the multipath and LVM settings' kolab1 kolab2; then
  if {
    [ "/boot/initrd.img-$(uname -r)" -nt /etc/multipath.conf ] &&
      [ "/boot/initrd.img-$(uname -r)" -nt /etc/lvm/lvmlocal.conf ]
  } &>/dev/null; then skip; elif apply; then
    update-initramfs -u -k all
  fi
fi

end_phase
