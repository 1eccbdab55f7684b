COROSYNC_CONF=/etc/corosync/corosync.conf
STORED_CIB=/var/lib/pacemaker/cib/cib.xml
OTHER_CLUSTER_ADVICE='Check that this is the right host. If that cluster is no longer needed, remove it (pcs cluster destroy, crm cluster remove)'

configured_cluster() { { sed -n 's/^[[:space:]]*cluster_name:[[:space:]]*//p' "$COROSYNC_CONF" 2>/dev/null || true; } | head -n 1; }

stored_resources() { { grep -o '<primitive [^>]*' "$STORED_CIB" 2>/dev/null || true; } | sed -n 's/.* id="\([^"]*\)".*/\1/p'; }

# is_default_cluster: succeeds for the empty single-node cluster that the Debian and Ubuntu packages configure.
is_default_cluster() { [ "$(configured_cluster)" = debian ] && [ -z "$(stored_resources)" ]; }

# need_no_other_cluster NAME RESOURCE...: exits if the host has a cluster with another name or with other resources.
need_no_other_cluster() {
  local running others
  [ "$(configured_cluster)" = "$1" ] || [ ! -e "$COROSYNC_CONF" ] || is_default_cluster ||
    fail "this host belongs to the cluster $(configured_cluster) ($COROSYNC_CONF). $OTHER_CLUSTER_ADVICE"
  running=$(corosync-cmapctl -g totem.cluster_name 2>/dev/null | sed 's/.* = //') || running=
  case $running in
    '' | "$1") ;;
    debian) [ -z "$(stored_resources)" ] || fail "the cluster debian is running on this host. $OTHER_CLUSTER_ADVICE" ;;
    *) fail "the cluster $running is running on this host. $OTHER_CLUSTER_ADVICE" ;;
  esac
  others=$(stored_resources | grep -vxF -e "$(printf '%s\n' "${@:2}")" || true)
  [ -z "$others" ] ||
    fail "the existing cluster has resources that are not in this design ($STORED_CIB): ${others//$'\n'/, }. Check crm_mon -1 --inactive"
}

# runs_no_other_cluster NAME
runs_no_other_cluster() { ! pgrep -x corosync || [ "$(configured_cluster)" = "$1" ]; }

stop_default_cluster() {
  is_default_cluster || fail "another cluster, $(configured_cluster), is running on this host. $OTHER_CLUSTER_ADVICE"
  systemctl stop pacemaker corosync
}

# make_key BYTES FILE
make_key() { head -c "$1" /dev/urandom >"$2"; }

# await_corosync NAME: succeeds once Corosync runs as a node of that cluster.
await_corosync() {
  wait_for 60 'corosync-cmapctl -g totem.cluster_name' 'Corosync to start' &&
    corosync-cmapctl -g totem.cluster_name | grep " = $1\$" >/dev/null
}

# startup_settings FILE: prints what Corosync reads only at startup, which includes all votequorum options except votes and
# the two-node mode (votequorum(5)). wait_for_all is omitted because it only matters at startup.
startup_settings() {
  grep -E '^ *(transport|rrp_mode|cluster_name|crypto_[a-z]+|provider|auto_tie_breaker(_node)?|last_man_standing):' "$1" || true
}

# renumbered_nodes OLD_FILE NEW_FILE
renumbered_nodes() {
  awk '$1 == "name:" { name = $2 }
    $1 == "nodeid:" && FNR == NR { id[name] = $2; who[$2] = name; next }
    $1 == "nodeid:" && ((name in id && id[name] != $2) || ($2 in who && who[$2] != name)) { print name, "nodeid", $2 }' "$1" "$2"
}

# reload_corosync NAME [UNIT]: applies a changed corosync.conf, restarts the unit that also reads it, and keeps a copy of it.
reload_corosync() {
  local used=$STATE/$DESIGN/corosync.conf changed
  local stop="Stop $1 and all its services: run systemctl stop pacemaker corosync on all nodes, and only then run this script on all nodes"
  mkdir -p "$STATE/$DESIGN"
  if ! started_after_change corosync "$COROSYNC_CONF"; then
    [ -e "$used" ] || fail "Corosync was started with a different configuration file, and no copy of it exists. $stop"
    changed=$(
      diff <(startup_settings "$used") <(startup_settings "$COROSYNC_CONF") || true
      renumbered_nodes "$used" "$COROSYNC_CONF"
    )
    [ -z "$changed" ] || fail "Corosync reads the changed settings only at startup. $stop: $changed"
    diff "$used" "$COROSYNC_CONF" || true
    corosync-cfgtool -R || fail 'Corosync rejected the configuration. Check journalctl -u corosync'
    [ -z "${2:-}" ] || systemctl try-restart "$2"
  fi
  cp "$COROSYNC_CONF" "$used"
}

# is_member NODE
is_member() { crm_node --list | grep " $1 member" >/dev/null; }

# need_quorum NAME VOTES UNITS NODE...: exits unless the cluster has all its votes and nodes. UNITS are those to look at otherwise.
need_quorum() {
  local quorum node nodes=${*:4} is_whole=true
  quorum=$(corosync-quorumtool -s) || is_whole=false
  say "$quorum"
  for node in "${@:4}"; do is_member "$node" || is_whole=false; done
  { "$is_whole" && grep -Eq '^Quorate: +Yes' <<<"$quorum" && grep -Eq "^Total votes: +$2\$" <<<"$quorum"; } ||
    fail "$1 is incomplete: expected $2 votes and the nodes ${nodes// /, }. On those nodes, check systemctl status $3"
}

# need_corosync_links WORD: exits if the status of a link contains the word with which this version reports a fault.
need_corosync_links() {
  local rings
  rings=$(corosync-cfgtool -s)
  say "$rings"
  ! grep "$1" <<<"$rings" >/dev/null ||
    fail 'a Corosync link to a node is disconnected. Check that the address of the node is up, and that the firewall and the switch allow the traffic'
}

# make_qdevice_certificates CLUSTER ARCHIVE: the steps of corosync-qnetd-certutil(8) and corosync-qdevice-net-certutil(8).
make_qdevice_certificates() {
  local nss qnetd=/etc/corosync/qnetd/nssdb
  nss=$(mktemp -d)
  [ -e "$qnetd/cert9.db" ] || corosync-qnetd-certutil -i >/dev/null
  cp "$qnetd/qnetd-cacert.crt" "$nss"
  certutil -N -d "$nss" --empty-password
  certutil -A -d "$nss" -t CT,c,c -n 'QNet CA' -i "$nss/qnetd-cacert.crt"
  head -c 64 /dev/urandom >"$nss/noise"
  certutil -R -d "$nss" -s "CN=$1" -o "$nss/request" -z "$nss/noise" >/dev/null 2>&1
  corosync-qnetd-certutil -s -c "$nss/request" -n "$1" >/dev/null
  certutil -A -d "$nss" -t u,u,u -n 'Cluster Cert' -i "$qnetd/cluster-$1.crt"
  pk12util -d "$nss" -o "$nss/qdevice-net-node.p12" -W '' -n 'Cluster Cert' >/dev/null
  tar -C "$nss" -cf "$2" qnetd-cacert.crt qdevice-net-node.p12
  rm -rf "$nss"
}
