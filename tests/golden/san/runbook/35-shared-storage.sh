#!/bin/bash
# Initialize shared storage. Run it as root on: kolab1.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase san-with-two-fabrics 35-shared-storage.sh kolab1
after 30-storage.sh kolab1
begin_phase

if step 'Create the volume group vg_kolab' kolab1; then
  if { { lvs --foreign --noheadings vg_kolab/data || was_deployed \
      'volume group vg_kolab on LUN 3600140500000000000000000000000a1'; }; } &>/dev/null; then skip; elif apply; then
    confirm kolab 'Destroys all data on the LUN kolab'
    bash "$BUNDLE/san/prepare-kolab.sh"
    remember_deployed 'LUN 3600140500000000000000000000000a1'
  fi
  is_dry_run || { { lvs --foreign --noheadings vg_kolab/data || was_deployed \
      'volume group vg_kolab on LUN 3600140500000000000000000000000a1'; } >/dev/null && remember_deployed \
      'LUN 3600140500000000000000000000000a1'; } || fail_step
fi

if step 'Activate vg_kolab to create its filesystem' kolab1; then
  if { [ -b /dev/vg_kolab/data ] || was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'; \
      } &>/dev/null; then skip; elif apply; then
    vgchange --activate y vg_kolab
  fi
fi

if step 'Create xfs on /dev/vg_kolab/data' kolab1; then
  if has_filesystem /dev/vg_kolab/data xfs 'filesystem on /dev/vg_kolab/data' &>/dev/null; then skip; elif apply; then
    confirm kolab 'Destroys all data on /dev/vg_kolab/data'
    need_empty /dev/vg_kolab/data
    CONFIRM=kolab bash "$BUNDLE/cluster/mkfs.sh" <<<y
  fi
  is_dry_run || { has_filesystem /dev/vg_kolab/data xfs 'filesystem on /dev/vg_kolab/data' && remember_deployed \
      'filesystem on /dev/vg_kolab/data'; } || fail_step
fi

if step 'Deactivate vg_kolab so that the cluster can manage it' kolab1; then
  if was_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1' \
      &>/dev/null; then skip; elif apply; then
    vgchange --activate n vg_kolab
    remember_deployed 'volume group vg_kolab on LUN 3600140500000000000000000000000a1'
  fi
fi

end_phase
