# report_owner ID OWNER: records in the cluster that the data of the service is available on this node, with the ID of its owner.
report_owner() {
  local owner
  owner=$(numeric_ids_of "$2") || fail "the user $2 does not exist because its package is not installed"
  crm_attribute --node "$HOST" --name "data-of-$1" --update "$owner"
}

# need_same_owner ID OWNER NODE...: checks that every node has reported the data with the same owner ID as this node.
need_same_owner() {
  local id=$1 who=$2 own member owner
  own=$(numeric_ids_of "$who") || fail "the user $who does not exist because its package is not installed"
  shift 2
  for member in "$@"; do
    wait_for 60 "crm_attribute --node $member --name data-of-$id --query --quiet" "$member to report the data of $id" ||
      fail "run 70-clients.sh on $member first: the data of $id has not been verified on that node"
    owner=$(crm_attribute --node "$member" --name "data-of-$id" --query --quiet)
    [ "$owner" = "$own" ] ||
      fail "the owner $who of $id has the ID $owner on $member but $own on this host, so its files would have the wrong owner after a failover (see usermod(8), groupmod(8))"
  done
}

# fail_as_held ID
fail_as_held() {
  fail "$1 has target-role=Stopped. It stays stopped until 70-clients.sh has run on all nodes and found its data on each of them"
}
