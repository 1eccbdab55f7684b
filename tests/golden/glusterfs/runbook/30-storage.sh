#!/bin/bash
# Prepare storage on each host. Run it as root on: gluster1, gluster2, kolab1, kolab2.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase glusterfs 30-storage.sh gluster1 gluster2 kolab1 kolab2
after 20-network-firewall.sh gluster1 gluster2 kolab1 kolab2
begin_phase

if step 'Create xfs on /dev/vdb' gluster1 gluster2; then
  if {
    has_filesystem /dev/vdb xfs 'filesystem on /dev/vdb' &&
    { was_deployed 'filesystem on /dev/vdb' || findmnt -S /dev/vdb -M /data/glusterfs/gv0; }
  } &>/dev/null; then skip; elif apply; then
    confirm /dev/vdb 'Destroys all data on /dev/vdb'
    need_empty /dev/vdb
    bash "$BUNDLE/hosts/$HOST/gluster-prepare.sh" /dev/vdb
  fi
  is_dry_run || { has_filesystem /dev/vdb xfs 'filesystem on /dev/vdb' && remember_deployed \
      'filesystem on /dev/vdb'; } || fail_step
fi

if step 'Create the mount point /srv/kolab and make it immutable' kolab1 kolab2; then
  if { mountpoint -q /srv/kolab || lsattr -d /srv/kolab | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/kolab
    chattr +i /srv/kolab || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/kolab ] || fail_step
fi

if step 'Mount the bricks' gluster1 gluster2 && apply; then
  bash "$BUNDLE/hosts/$HOST/gluster-prepare.sh"
  {
    mountpoint -q /data/glusterfs/gv0 &&
    [ -d /data/glusterfs/gv0/brick ]
  } || fail_step
fi

if step 'Start glusterd with the new configuration' gluster1 gluster2; then
  if {
    systemctl is-enabled --quiet glusterd &&
    started_after_change glusterd /etc/glusterfs/glusterd.vol
  } &>/dev/null; then skip; elif apply; then
    ! pgrep -x glusterfsd >/dev/null ||
      fail 'bricks are running on this host. Restart glusterd manually, one host at a time, and only' \
          'when heal info lists no entries'
    systemctl enable glusterd
    systemctl restart glusterd
    wait_for 30 'timeout 60 gluster --mode=script pool list >/dev/null' 'glusterd to respond' || fail \
        'glusterd does not respond. Check journalctl -u glusterd'
  fi
  is_dry_run || { timeout 60 gluster --mode=script pool list >/dev/null; } || fail_step
fi

end_phase
