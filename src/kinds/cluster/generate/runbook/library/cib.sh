need_no_stored_resources() {
  [ -e "$STATE/$DESIGN/40-cluster.sh" ] || [ -z "$(stored_resources)" ] ||
    fail 'found the configuration of another cluster. Move /var/lib/pacemaker/cib/* to another location'
}

# is_cib_loaded FILE NAME
is_cib_loaded() { sha256sum <"$1" | cmp -s - "$STATE/$DESIGN/$2.sha256" && cibadmin --query --scope crm_config; }

# draft_cib FILE PROPERTY...: copies the configuration to CIB_DRAFT, in maintenance mode and with the current values of the properties.
draft_cib() {
  local property value
  wait_for 120 'crm_attribute --type crm_config --name dc-version --query' 'the election of a designated controller' ||
    fail 'the nodes did not elect a designated controller'
  # Replacing the configuration would drop this constraint and allow an outdated node to be promoted.
  ! cibadmin --query --xpath '//rsc_location[starts-with(@id, "drbd-fence-by-handler")]' >/dev/null 2>&1 ||
    fail 'a DRBD fencing constraint prevents an outdated peer from being promoted. Wait for the peer to resynchronize first'
  # The file contains fence device credentials, so it is removed on any exit.
  CIB_DRAFT=$(umask 077 && mktemp)
  trap 'rm -f "$CIB_DRAFT"' EXIT
  (filled "$1") >"$CIB_DRAFT"
  CIB_file=$CIB_DRAFT crm_attribute --type crm_config --name maintenance-mode --update true
  for property in "${@:2}"; do
    ! value=$(crm_attribute --type crm_config --name "$property" --query --quiet 2>/dev/null) ||
      CIB_file=$CIB_DRAFT crm_attribute --type crm_config --name "$property" --update "$value"
  done
}

# keep_stopped ID [CLONE]: stops a resource in the draft, unless it is running, since the configuration may be reloaded in
# production. --force keeps crm_resource from reporting the attributes of other group members as duplicates.
keep_stopped() {
  crm_resource --resource "$1" --locate 2>/dev/null | grep 'running on: ' >/dev/null ||
    CIB_file=$CIB_DRAFT crm_resource --resource "${2:-$1}" --meta --set-parameter target-role --parameter-value Stopped --force
}

# keep_fence_tests NODE...: copies the results of the fencing test to the draft. They stay valid unless the devices change.
keep_fence_tests() {
  local node proof
  for node in "$@"; do
    ! proof=$(crm_attribute --node "$node" --name fencing-proven --query --quiet 2>/dev/null) ||
      CIB_file=$CIB_DRAFT crm_attribute --node "$node" --name fencing-proven --update "$proof"
  done
}

# removable_ids: reads a configuration. Prints the ids of its resources and constraints, and of the attributes that stop something.
removable_ids() {
  local elements='primitive|group|clone|master|bundle|template|rsc_[a-z]+|fencing-level|alert|tag|acl_[a-z]+'
  { grep -Eo "<(($elements) |nvpair [^>]*name=\"(standby|maintenance|is-managed|target-role)\")[^>]*" || true; } |
    sed -n 's/.* id="\([^"]*\)".*/\1/p' | sort -u
}

# review_cib NAME: prints how the draft differs from the running configuration. Removing anything requires NAME in CONFIRM.
review_cib() {
  local now next gone
  now=$(cibadmin --query --scope configuration)
  next=$(CIB_file=$CIB_DRAFT cibadmin --query --scope configuration)
  gone=$(comm -23 <(removable_ids <<<"$now") <(removable_ids <<<"$next"))
  if grep '<primitive ' <<<"$now" >/dev/null; then
    say '  Differences between the running configuration (<) and the bundle (>):'
    diff <(say "$now") <(say "$next") | sed -E 's/(name="[^"]*(pass|community|secret|priv)[^"]*" value=")[^"]*/\1.../' || true
  fi
  [ -z "$gone" ] || confirm "$1" "Removes ${gone//$'\n'/, } from the running configuration (not in the bundle)"
}

# load_cib FILE NAME: replaces the running configuration with the draft of the file.
load_cib() {
  review_cib "$2"
  cibadmin --replace --scope configuration --xml-file "$CIB_DRAFT" || fail 'Pacemaker rejected the configuration'
  mkdir -p "$STATE/$DESIGN"
  sha256sum <"$1" >"$STATE/$DESIGN/$2.sha256"
}
