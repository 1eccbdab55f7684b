#!/bin/bash
# Prepare storage on each host. Run it as root on: kolab1, kolab2.
# You can safely run this script again. Completed steps are skipped.
# shellcheck disable=SC2016 # Names from the design are single-quoted on purpose and must not expand.
set -euo pipefail
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"

start_phase nas 30-storage.sh kolab1 kolab2
after 20-network-firewall.sh kolab1 kolab2
begin_phase

if on kolab1 kolab2; then
  begin 'Create the mount point /srv/kolab and make it immutable'
  if {
    mountpoint -q /srv/kolab || lsattr -d /srv/kolab | grep '^[^ ]*i' >/dev/null
  } >/dev/null 2>&1; then
    say "  nothing left to do"
  else
    mkdir -p /srv/kolab
    chattr +i /srv/kolab || say '  the filesystem does not support the immutable attribute'
  fi
  {
    [ -d /srv/kolab ]
  } || fail 'step "Create the mount point /srv/kolab and make it immutable" failed'
fi

end_phase
