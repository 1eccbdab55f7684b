#!/bin/bash
# Prepare storage on each host. Run it as root on: kolab1, kolab2.
# You can safely run this script again. Completed steps are skipped. --dry-run only prints the steps.
# shellcheck disable=SC2016 source=/dev/null
set -euo pipefail
. "$(dirname "$0")/lib.sh"
read_options "$@"
start_phase nas 30-storage.sh kolab1 kolab2
after 20-network-firewall.sh kolab1 kolab2
begin_phase

if step 'Create the mount point /srv/kolab and make it immutable' kolab1 kolab2; then
  if { mountpoint -q /srv/kolab || lsattr -d /srv/kolab | grep '^[^ ]*i' >/dev/null; } \
      &>/dev/null; then skip; elif apply; then
    mkdir -p /srv/kolab
    chattr +i /srv/kolab || say '  the filesystem does not support the immutable attribute'
  fi
  is_dry_run || [ -d /srv/kolab ] || fail_step
fi

end_phase
