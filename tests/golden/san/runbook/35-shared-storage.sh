#!/bin/bash
# Initialize shared storage. Run it as root on: kolab1.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase san-with-two-fabrics 35-shared-storage.sh kolab1
after 30-storage.sh kolab1
begin_phase

if on kolab1; then
  begin 'Create the volume group vg_kolab'
  if {
    { lvs --foreign --noheadings vg_kolab/data || was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm kolab 'Destroys all data on the LUN kolab'
    "$BUNDLE/san/prepare-kolab.sh"
    remember_deployed 'LUN 3600140500000000000000000000000a1'
  fi
  {
    { lvs --foreign --noheadings vg_kolab/data || was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'; } >/dev/null && remember_deployed 'LUN 3600140500000000000000000000000a1'
  } || fail 'step "Create the volume group vg_kolab" failed'
fi

if on kolab1; then
  begin 'Activate vg_kolab to create its filesystem'
  if {
    [ -b /dev/vg_kolab/data ] || was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    vgchange --activate y vg_kolab
  fi
fi

if on kolab1; then
  begin 'Create xfs on /dev/vg_kolab/data'
  if {
    [ "$(blkid -p -s TYPE -o value /dev/vg_kolab/data)" = xfs ] || { was_deployed 'filesystem on /dev/vg_kolab/data' && ! is_blank /dev/vg_kolab/data; }
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    confirm kolab 'Destroys all data on /dev/vg_kolab/data'
    CONFIRM=kolab "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  {
    { [ "$(blkid -p -s TYPE -o value /dev/vg_kolab/data)" = xfs ] || { was_deployed 'filesystem on /dev/vg_kolab/data' && ! is_blank /dev/vg_kolab/data; }; } && remember_deployed 'filesystem on /dev/vg_kolab/data'
  } || fail 'step "Create xfs on /dev/vg_kolab/data" failed'
fi

if on kolab1; then
  begin 'Deactivate vg_kolab so that the cluster can manage it'
  if {
    was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    vgchange --activate n vg_kolab
    remember_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'
  fi
fi

end_phase
