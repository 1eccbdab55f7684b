#!/bin/bash
# Stands in for the programs that need a daemon, a kernel module or a network, under the name by which it is called.
# A file /shared/fail-NAME makes that program fail. With /shared/kill-NAME, its next call kills the script that the test runs.
set -eu
program=${0##*/} last=${*: -1}
[ ! -e "/shared/fail-$program" ] || { echo "$program has failed" >&2; exit 1; }
# timeout(1) has put the script into a process group of its own.
[ ! -e "/shared/kill-$program" ] || { rm "/shared/kill-$program" && kill -KILL 0; }

# mark_of KIND NAME: prints the file that records a state.
mark_of() { echo "/run/$1-${2//\//_}"; }

case "$program $*" in
  # The scheduler's decisions are carried out until it has no more.
  'crm_resource --wait'*)
    for _ in 1 2 3 4 5 6; do
      actions=$(crm_simulate --xml-file "$CIB_file" --simulate --save-output /shared/next.xml 2>/shared/errors |
        sed -n '/^Transition Summary/,/^Executing/s/^ *\* /action /p')
      mv /shared/next.xml "$CIB_file"
      [ -n "$actions" ] || exit 0
      echo "$actions" >>/shared/log
    done
    echo 'the scheduler does not come to rest' >&2
    exit 1
    ;;
  crm_resource*) exec /usr/sbin/crm_resource "$@" ;;
  attrd_updater*) exec crm_attribute --lifetime reboot --node "$(uname -n)" "$@" ;;
  'drbdadm dump'*)
    DRBD_DRIVER_VERSION_OVERRIDE=$(</shared/drbd-version) exec /usr/sbin/drbdadm "$@"
    ;;
  'drbdadm --version') echo "DRBD_KERNEL_VERSION=$(</shared/drbd-version)" ;;
  'drbdadm cstate'*) echo Connected ;;
  # The file /run/dstate has the disk states, unless all is well. It is empty if the resource is down.
  'drbdadm dstate'*) if [ -e /run/dstate ]; then grep . /run/dstate; else echo UpToDate/UpToDate; fi ;;
  'drbdadm -d adjust'*) ;;
  'drbdadm create-md'*)
    echo "$(uname -n) $program $*" >>/shared/log && : >/run/metadata
    [ -s /run/dstate ] || echo Inconsistent >/run/dstate
    # The signature of the metadata is that of any data.
    [ ! -e /shared/interrupt-metadata ] || { rm /shared/interrupt-metadata && mkswap -q /dev/vg0/* && kill -KILL 0; }
    ;;
  'drbdadm adjust'* | 'drbdadm up'*) [ ! -e /run/metadata ] || rm -f /run/dstate ;;
  'drbdadm down'*) : >/run/dstate ;;
  'drbdadm detach'*) echo Diskless/UpToDate >/run/dstate ;;
  'drbdsetup status'*) cat "/etc/drbd-status/$2" ;;
  # SLES 15 has Corosync 2. The installed Corosync 3 tests its file, with knet in place of the redundant ring.
  corosync\ *)
    grep -qs 'ID="sles"' /etc/os-release || exec /usr/sbin/corosync "$@"
    [ "$1" != -v ] || exec echo "Corosync Cluster Engine, version '2.4.6'"
    sed '/rrp_mode:/d; s/transport: udpu/transport: knet/' "$COROSYNC_MAIN_CONFIG_FILE" >/run/corosync-3.conf
    exec /usr/sbin/corosync -t -c /run/corosync-3.conf
    ;;
  corosync-quorumtool*) printf 'Quorate: Yes\nNodes: %s\n' "$(cat /run/nodes 2>/dev/null || grep -c nodeid: /etc/corosync/corosync.conf)" ;;
  'crm_node --force --remove'*)
    cibadmin --delete-all --force --xpath "//node[@uname='$last'] | //node_state[@uname='$last']" >/dev/null
    ;;
  'systemctl enable --now pacemaker')
    id=$(awk -v host="$(uname -n)" '$1 == "name:" { name = $2 } $1 == "nodeid:" && name == host { print $2 }' /etc/corosync/corosync.conf)
    cibadmin --modify --allow-create --scope nodes --xml-text "<node id=\"$id\" uname=\"$(uname -n)\"/>"
    crm_simulate --xml-file "$CIB_file" --node-up "$(uname -n)" --save-input /shared/next.xml >/dev/null
    mv /shared/next.xml "$CIB_file"
    exec /shared/systemctl.sh "$@"
    ;;
  modinfo*) cat /shared/drbd-version ;;
  timedatectl*) echo yes ;;
  modprobe* | sysctl* | chronyc* | corosync-cfgtool* | exportfs* | ping* | chattr* | apt-get\ update*) ;;
  'ip -o link'*) echo LOWER_UP ;;
  ip\ *) PATH=${PATH#*:} exec ip "$@" ;;
  apt-get*) for name in "$@"; do : >"$(mark_of package "$name")"; done ;;
  dpkg-query*) [ -e "$(mark_of package "$last")" ] && printf installed ;;
  mount\ *) awk -v path="$last" '$2 == path' /etc/fstab | grep . >"$(mark_of mount "$last")" && mkdir -p "$last" ;;
  umount*) rm "$(mark_of mount "$last")" ;;
  mountpoint*) [ -s "$(mark_of mount "$last")" ] ;;
  'findmnt --verify'*) exec /usr/bin/findmnt "$@" ;;
  findmnt*FSTYPE*) awk '{ print $3 }' "$(mark_of mount "$last")" 2>/dev/null ;;
  findmnt*OPTIONS*) awk '{ sub(/nfsvers/, "vers"); print $4 }' "$(mark_of mount "$last")" 2>/dev/null ;;
  findmnt*) cat "$(mark_of mount "$last")" 2>/dev/null ;;
  systemctl*) exec /shared/systemctl.sh "$@" ;;
  *) echo "the stand-in cannot do: $program $*" >&2 && exit 1 ;;
esac
