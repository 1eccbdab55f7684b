# cib_edit ACTION SECTION XML: changes the copy of the CIB. cibadmin prints an invalid CIB with its secrets, so its output is dropped.
cib_edit() {
  local xml=$WORK/statement.xml
  printf '%s\n' "$3" >"$xml"
  { if [ -n "${PREVIEW:-}" ]; then cat "$xml"; else filled "$xml"; fi; } |
    CIB_file=$WORK/after.xml cibadmin "$1" --scope "$2" --xml-pipe >/dev/null
}

# cib_create SECTION XML
cib_create() {
  CIB_file=$WORK/after.xml cibadmin --query --scope "$1" >/dev/null 2>&1 || cib_edit --create configuration "<$1/>"
  cib_edit --create "$@"
}

# cib_delete SECTION XML: removes the element that has the attributes of XML.
cib_delete() { cib_edit --delete "$@"; }

# cib_operations RESOURCE ACTION XML: replaces the operations of one action.
cib_operations() {
  local operations="//primitive[@id='$1']/operations" status=0
  CIB_file=$WORK/after.xml cibadmin --delete-all --force --xpath "$operations/op[@name='$2']" >/dev/null 2>&1 || status=$?
  # Status 105 means that there was no such operation.
  [ "$status" -eq 0 ] || [ "$status" -eq 105 ] || fail "cannot remove the $2 operation of $1"
  cib_edit --modify resources "<primitive id=\"$1\"><operations>$3</operations></primitive>"
}

# cib_members TAG ID MEMBER...: makes these resources the members of a group or clone, in this order, and keeps their definitions.
# Former members move to the top level. The collection is created if necessary, and removed if it has no members.
# The cluster shells are not used, because they also change the constraints of a resource that they move.
cib_members() {
  local new
  new=$(awk -v tag="$1" -v id="$2" -v list="${*:3}" '
    function emit(n,    i) {
      for (i = 1; i <= size[n]; i++) {
        if (n == target && i == size[n]) emit_members()
        if (!((n, i) in child)) print line[n, i]
        else if (child[n, i] in wanted) continue
        else if (n == target) released[++releases] = child[n, i]
        else if (child[n, i] != target || count > 0) emit(child[n, i])
        else for (j = 1; j <= size[target]; j++) if ((target, j) in child) released[++releases] = child[target, j]
      }
    }
    function emit_members(    m) { for (m = 1; m <= count; m++) emit(members[m]) }
    BEGIN { count = split(list, members, " "); for (i = 1; i <= count; i++) wanted[members[i]]; target = id; open[0] = "/" }
    /^ *<resources>/ { inside = 1; print; next }
    /^ *<\/resources>/ {
      inside = 0
      for (m = 1; m <= count; m++) if (!(members[m] in size)) exit 1
      if (count > 0 && !(id in size)) {
        line[id, 1] = "<" tag " id=\"" id "\">"; line[id, 2] = "</" tag ">"; size[id] = 2
        child["/", ++size["/"]] = id
      }
      emit("/")
      for (r = 1; r <= releases; r++) emit(released[r])
    }
    !inside { print; next }
    /^ *<(primitive|group|clone|master)[ >]/ {
      match($0, / id="[^"]*"/)
      name = substr($0, RSTART + 5, RLENGTH - 6)
      child[open[depth + 0], ++size[open[depth + 0]]] = name
      open[++depth] = name
      line[name, ++size[name]] = $0
      if (/\/>$/) depth--
      next
    }
    { line[open[depth + 0], ++size[open[depth + 0]]] = $0 }
    /^ *<\/(primitive|group|clone|master)>/ { depth-- }' "$WORK/after.xml") || fail "cannot arrange $2"
  printf '%s\n' "$new" >"$WORK/after.xml"
}

# cib_push FROM TO: applies the difference between two copies in $WORK to the live CIB, as one change.
cib_push() {
  local status=0
  crm_diff --no-version --original "$WORK/$1.xml" --new "$WORK/$2.xml" >"$WORK/difference.xml" || status=$?
  [ "$status" -ne 0 ] || return 0
  [ "$status" -eq 1 ] || fail 'crm_diff failed'
  cibadmin --patch --xml-file "$WORK/difference.xml" >/dev/null || fail 'Pacemaker rejected the change'
}

# cib_stop RESOURCE...: stops the resources together, so that Pacemaker follows their order constraints.
cib_stop() {
  local id
  cibadmin --query >"$WORK/running.xml"
  cp "$WORK/running.xml" "$WORK/stopped.xml"
  for id in "$@"; do
    CIB_file=$WORK/stopped.xml crm_resource --resource "$id" --meta --set-parameter target-role --parameter-value Stopped --force >/dev/null
  done
  cib_push running stopped
  crm_resource --wait --timeout=900s
}

# cib_assume NODE NAME VALUE: sets a transient node attribute in the copy, for the prediction.
cib_assume() { CIB_file=$WORK/after.xml crm_attribute --lifetime reboot --node "$1" --name "$2" --update "$3" >/dev/null; }

# cib_predict RESOURCE...: prints what Pacemaker would do with the copy. Returns 3 if it would interrupt any other resource.
cib_predict() {
  local output
  output=$(crm_simulate --xml-file "$WORK/after.xml" --run 2>/dev/null) || fail 'crm_simulate rejected the changed configuration'
  awk -v expected=" $* " '
    /^Transition Summary/ { summary = 1 }
    summary && $1 == "*" {
      actions++
      sub(/^ */, "")
      print "  crm_simulate: " substr($0, 3)
      name = $3
      sub(/:[0-9]+$/, "", name)
      if ($2 !~ /^(Start|Promote|Reload)$/ && !index(expected, " " name " ")) status = 3
    }
    END { if (!actions) print "  crm_simulate: no resource is started, stopped or moved"; exit status }' <<<"$output"
}

# The start of an awk program that reads the XML of crm_mon.
# shellcheck disable=SC2016
READ_STATUS='
function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }'

# cib_failures: prints a line for each failed action, with its resource, node, operation and call number. A probe that finds
# no software is left out, as in Pacemaker since 2.1.3: a node without a replica has no DRBD.
cib_failures() {
  crm_mon -1 --inactive --output-as=xml | awk "$READ_STATUS"'
    /<failure / && !(attribute("op_key") ~ /_monitor_0$/ && attribute("exitcode") == 5) {
      resource = attribute("op_key")
      sub(/_(migrate_(to|from)|[a-z-]+)_[0-9]+$/, "", resource)
      print resource, attribute("node"), attribute("op_key"), attribute("call")
    }'
}

# cib_is_healthy [RESOURCE]...: prints what is wrong with the cluster, and fails if there is anything. These resources may have
# failed, and so may the actions in KNOWN_FAILURES. The nodes in CHANGING_NODES may be offline.
# shellcheck disable=SC2120 # The health checks in run.sh pass them.
cib_is_healthy() {
  local status=0 resource node operation call
  crm_mon -1 --inactive --output-as=xml | awk -v changing=" ${CHANGING_NODES:-} " "$READ_STATUS"'
    function report(text) { print text; failed = 1 }
    /<current_dc / { seen = 1; if (attribute("with_quorum") != "true") report("the cluster has no quorum") }
    !/<node / { next }
    attribute("unclean") == "true" {
      report(attribute("name") " is offline and was not fenced. Make sure that it is powered off, then run stonith_admin --confirm " attribute("name"))
      next
    }
    attribute("online") == "false" && !index(changing, " " attribute("name") " ") { report(attribute("name") " is offline") }
    END { exit failed || !seen }' || status=1
  while read -r resource node operation call; do
    if [[ " $* " == *" $resource "* ]]; then continue; fi
    if grep -qxF -- "$resource $node $operation $call" <<<"${KNOWN_FAILURES:-}"; then continue; fi
    say "$operation has failed on $node. Fix the cause, then run crm_resource --cleanup"
    status=1
  done < <(cib_failures)
  return "$status"
}

# cib_clear RESOURCE...: clears the failed actions of those resources that have any.
cib_clear() {
  local id
  for id in "$@"; do
    ! cib_failures | cut -d ' ' -f 1 | grep -xF -- "$id" >/dev/null || crm_resource --cleanup --resource "$id"
  done
}

# cib_remove_node NODE: removes a node that Corosync no longer lists from the CIB and from Pacemaker's caches.
cib_remove_node() {
  ! cibadmin --query --xpath "//nodes/node[@uname='$1']" >/dev/null 2>&1 || crm_node --force --remove "$1"
}

# cib_set_aside: moves the CIB of a stopped node out of the way.
cib_set_aside() {
  [ -d /var/lib/pacemaker/cib ] || return 0
  mkdir -p "$WORK/cib"
  find /var/lib/pacemaker/cib -mindepth 1 -maxdepth 1 -exec mv -t "$WORK/cib" {} +
}

# cib_settles RESOURCE...: waits until the cluster is idle. It must then run these resources, and be healthy apart from the
# failures that it had before the step.
cib_settles() {
  local id known=
  [ ! -e "$WORK/before.xml" ] || known=$(CIB_file=$WORK/before.xml cib_failures)
  crm_resource --wait --timeout=900s && KNOWN_FAILURES=$known cib_is_healthy || return 1
  for id in "$@"; do
    crm_resource --resource "$id" --locate 2>/dev/null | grep 'running on: ' >/dev/null || { say "$id is not running"; return 1; }
  done
}

# cib_has_stopped RESOURCE...: succeeds if none of the resources runs.
cib_has_stopped() {
  crm_mon -1 --inactive --output-as=xml | awk -v wanted=" $* " "$READ_STATUS"'
    /<resource / && attribute("active") == "true" && index(wanted, " " attribute("id") " ") { print attribute("id") " is still running"; failed = 1 }
    END { exit failed }'
}

# cib_predict_leaving RESOURCE...: like cib_predict, for the departure of this node. Without a running cluster, it has nothing to stop.
cib_predict_leaving() {
  cibadmin --query >"$WORK/after.xml" 2>/dev/null || return 0
  CIB_file=$WORK/after.xml crm_attribute --node "$HOST" --name standby --update on
  cib_predict "$@"
}

# cib_facts: reads the XML of a configuration. Facts are named by resource, not by XML id, and different spellings give the same fact.
cib_facts() {
  awk 'BEGIN { RS = "<" }
    function decoded(text) {
      gsub(/&quot;|&#34;/, "\"", text); gsub(/&apos;|&#39;/, "\047", text); gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text)
      gsub(/&#[0-9a-fA-Fx]+;|[\t\r\n]/, " ", text); gsub(/&amp;/, "\\&", text)
      return text
    }
    function normal(name, value,    lower) {
      lower = tolower(value)
      if (name ~ /^(interval|start-delay)$|timeout$|-delay$/ && lower ~ /^[0-9]+ ?(ms|msec|s|sec|m|min|h|hr)?$/)
        return lower * (lower ~ /ms/ ? 0.001 : lower ~ /m/ ? 60 : lower ~ /h/ ? 3600 : 1) "s"
      if (name ~ /role$/) return lower == "master" ? "promoted" : lower == "slave" ? "unpromoted" : lower
      if (name ~ /^(score|resource-stickiness)$/ && (lower ~ /inf/ || lower + 0 >= 1000000 || lower + 0 <= -1000000)) return (lower ~ /^-/ ? "-" : "") "INFINITY"
      if (name == "score") return lower + 0
      if (name ~ /-enabled$/ && value ~ /^[01yn]$/) return value ~ /[1y]/ ? "true" : "false"
      return lower ~ /^(true|yes|on)$/ ? "true" : lower ~ /^(false|no|off)$/ ? "false" : value
    }
    function fact(key, name, value) {
      if (key == "property") { gsub(/_/, "-", name); sub(/^fencing-enabled$/, "stonith-enabled", name) }
      print key " " name " = " normal(name, value)
    }
    function attributes(key, skipped,    name) { for (name in has) if (name !~ skipped) fact(key, name, has[name]) }
    function constraint(key,    name) {
      if (tag == "rsc_order") {
        if (has["kind"] != "Serialize") has["kind"] = has["kind"] == "Optional" || (has["kind"] == "" && "score" in has && normal("score", has["score"]) ~ /^(0|-.*)$/) ? "Optional" : "Mandatory"
        if (!("then-action" in has) && "first-action" in has) has["then-action"] = has["first-action"]
        delete has["score"]
      }
      for (name in has) if ((name "=" normal(name, has[name])) !~ /^id=|action=start$|role=started$|^(symmetrical|sequential|require-all)=true$|^boolean-op=and$|^type=string$/) fact(key, name, has[name])
    }
    /^[!?]/ || NR == 1 { next }
    /^\// { if (kind[depth] ~ /^(group|clone|master)$/) print owner[depth] " members =" members[depth]; depth--; next }
    {
      match($0, /^[^ \t\n\/>]+/)
      tag = substr($0, 1, RLENGTH)
      split("", has)
      for (rest = $0; match(rest, /[A-Za-z0-9_:.-]+="[^"]*"/); ) {
        pair = substr(rest, RSTART, RLENGTH - 1); rest = substr(rest, RSTART + RLENGTH)
        has[substr(pair, 1, index(pair, "=") - 1)] = decoded(substr(pair, index(pair, "=") + 2))
      }
      key = owner[depth]
      if (tag ~ /^(primitive|group|clone|master|bundle|template)$/) {
        members[depth] = members[depth] " " has["id"]
        key = "resource " has["id"]
        if ("type" in has) print key " agent = " has["class"] (has["provider"] == "" ? "" : ":" has["provider"]) ":" has["type"]
        if (tag == "master") print key " meta promotable = true"
      } else if (tag == "node") key = "node " has["uname"]
      else if (tag == "cluster_property_set") key = "property"
      else if (tag ~ /_defaults$/) key = (tag == "op_defaults" ? "operation" : "resource") " defaults"
      else if (tag == "instance_attributes") key = key (kind[depth] == "node" ? " attribute" : " parameter")
      else if (tag == "meta_attributes") key = key (kind[depth] == "op" ? "" : " meta")
      else if (tag == "utilization") key = key " utilization"
      else if (tag == "nvpair") { if ("name" in has) fact(key, has["name"], has["value"]) }
      else if (tag == "op") {
        key = key " operation " has["name"] " " normal("interval", has["interval"] == "" ? 0 : has["interval"])
        print key " = defined"
        attributes(key, "^(id|name|interval|requires)$")
      } else if (tag == "fencing-level") print "fencing level " has["target"] " " has["index"] " = " has["devices"]
      else if (tag ~ /^rsc_/) constraint(key = "constraint " has["id"])
      else if (key ~ /^constraint /) {
        if (tag == "resource_ref") print key " " ++counts[key] " = " has["id"]
        else constraint(key = key " " tag " " ++counts[key " " tag])
      } else if (tag ~ /^(alert|tag|acl_[a-z]+|recipient)$/) { key = tag " " has["id"]; attributes(key, "^$") }
      if (rest !~ /\/>/) { kind[++depth] = tag; owner[depth] = key; members[depth] = "" }
    }'
}

# corosync_edit BLOCKS NAME [STATEMENT]: see edit_block.
corosync_edit() { edit_block /etc/corosync/corosync.conf '\n' "$@"; }

# corosync_facts: reads a corosync.conf. Addresses that are given as hostnames are resolved.
corosync_facts() {
  local key value
  awk -v ending='\n' "$PARSE_BLOCKS"'
    function path_of(n,    m) {
      if (n == 0) return ""
      if (words[n] == "node") for (m = n; m <= items; m++) if (up[m] == n && name_of(m) == "nodeid") return "node " value_of(m) " "
      return path_of(up[n]) words[n] " "
    }
    END {
      parse()
      for (n = 1; n <= items; n++) if (!is_block[n] && (name_of(n) "=" value_of(n)) !~ /^(two_node|auto_tie_breaker|last_man_standing)=0$|^quorum_votes=1$|^auto_tie_breaker_node=lowest$/)
        print path_of(up[n]) name_of(n) "=" value_of(n)
    }' | while IFS='=' read -r key value; do
    if [[ $key =~ (_addr|\ host)$ && $value =~ [g-zG-Z] ]]; then value=$(first_address "$value") || true; fi
    printf '%s = %s\n' "$key" "$value"
  done
}

# corosync_join COUNT: starts Corosync, and stops it again unless it forms a quorate partition of all COUNT nodes.
corosync_join() {
  systemctl start corosync
  wait_for 60 "corosync-quorumtool -s | grep -Ex 'Nodes: +$1 *' && corosync-quorumtool -s | grep -E '^Quorate: +Yes'" 'the other nodes' && return 0
  systemctl stop corosync
  fail "$HOST does not reach all other nodes, so Pacemaker was not started. Check its addresses, the firewalls and journalctl -u corosync"
}

# corosync_need_absent NODE_ID: exits if the node is a member.
corosync_need_absent() {
  ! corosync-quorumtool -l | awk -v id="$1" '$1 == id && $2 ~ /^[0-9]+$/ { found = 1 } END { exit !found }' ||
    fail "the node $1 is still a member of the cluster. Stop Pacemaker and Corosync there, or power it off"
}

corosync_is_quorate() { wait_for 60 'corosync-quorumtool -s | grep -E "^Quorate: +Yes"' 'quorum'; }

# corosync_need_link NUMBER: exits unless this node reaches all others over the link, within a minute.
corosync_need_link() {
  # shellcheck disable=SC2016
  local program='/^LINK ID/ { own = $3 == link; seen += own } own && /disconnected|connected: *0/ { down = 1 } END { exit down || !seen }'
  wait_for 60 "corosync-cfgtool -s | awk -v link=$1 '$program'" "the Corosync link $1" ||
    fail "the Corosync link $1 of $HOST is not connected to all nodes. See corosync-cfgtool -s"
}
