# The administrator runs apply.sh, which runs the steps on the hosts.
INVOKED_AS='bash apply.sh'

# A killed run may have left its policy behind, even though every package is installed.
if [ "$(id -u)" -eq 0 ]; then allow_starts; fi

# keep_file FILE: saves the file, or the fact that it does not exist, for restore_files. A repeated step keeps the first copy.
keep_file() {
  grep -qxsF -- "$1" "$WORK/kept" && return 0
  mkdir -p "$WORK/files$(dirname "$1")"
  [ ! -e "$1" ] || cp -pL "$1" "$WORK/files$1"
  printf '%s\n' "$1" >>"$WORK/kept"
}

# need_new_file FILE: exits if the file exists, unless this step has created it.
need_new_file() {
  [ ! -e "$1" ] || grep -qxsF -- "$1" "$WORK/kept" || fail "$1 exists already, and would be overwritten. Rename it, or choose another name in the design"
}

# file_sums RECORD: prints a checksum for each file that the steps of a plan have saved.
file_sums() {
  local file
  { cat "$1"/*/kept 2>/dev/null || true; } | sort -u | while IFS= read -r file; do
    printf '%s %s\n' "$({ cat "$file" 2>/dev/null || true; } | cksum)" "$file"
  done
}

# are_unedited RECORD: names the saved files that have changed since the last step, and fails if there is one.
are_unedited() {
  [ -e "$1/sums" ] || return 0
  ! file_sums "$1" | grep -vxFf "$1/sums" | cut -d ' ' -f 3- | sed "s|.*|  & has changed on $HOST since the plan ran|" | grep .
}

# replace_file FILE SOURCE: gives the file the content of SOURCE in one step, so that no interruption leaves a part of it.
# Owner, mode and label stay. A file that does not exist gets those of SOURCE.
replace_file() {
  local file new
  file=$(readlink -m "$1")
  new=$(dirname "$file")/.quorate-new
  mkdir -p "$(dirname "$file")"
  if [ -e "$file" ]; then cp -a "$file" "$new" && cat "$2" >"$new"; else cp -p "$2" "$new"; fi || fail "cannot write to $(dirname "$file")"
  sync "$new"
  # A file that is a mount point cannot be renamed.
  mv -f "$new" "$file" 2>/dev/null || { cat "$new" >"$file" && rm "$new"; }
}

# restore_files: restores the files that this step has saved with keep_file.
restore_files() {
  local file
  [ -e "$WORK/kept" ] || return 0
  while IFS= read -r file; do
    if [ -e "$WORK/files$file" ]; then replace_file "$file" "$WORK/files$file"; else rm -f "$file"; fi
  done <"$WORK/kept"
}

# stage_file FILE COMMAND...: edits a copy of the file with a filter. The edits take effect together, in install_staged.
stage_file() {
  local file=$1 staged=$WORK/staged$1 new
  shift
  mkdir -p "$(dirname "$staged")"
  if [ -e "$staged" ]; then :; elif [ -e "$file" ]; then cp -pL "$file" "$staged"; else : >"$staged"; fi
  new=$("$@" <"$staged") || fail "cannot edit $file"
  printf '%s\n' "$new" >"$staged"
}

# staged_files: prints the paths of the files that have a staged copy.
staged_files() { [ ! -d "$WORK/staged" ] || find "$WORK/staged" -type f -printf '/%P\n' | sort; }

# accepts_fstab COPY: tests the new lines. Their devices and mount points may not exist yet.
accepts_fstab() {
  local report
  grep -vxFf <(cat /etc/fstab 2>/dev/null) "$1" >"$WORK/new-lines" || return 0
  report=$(findmnt --verify --tab-file "$WORK/new-lines" 2>&1) || true
  ! grep -E 'parse error at|\[E\]' <<<"$report" | grep -Ev 'unreachable|on-disk'
}

# accepts_corosync COPY: Corosync 2 takes the path from the environment, and Corosync 3 from an option.
accepts_corosync() {
  if [[ $(corosync -v) == *"version '2."* ]]; then COROSYNC_MAIN_CONFIG_FILE=$1 corosync -t; else corosync -t -c "$1"; fi
}

# accepts_drbd: tests the whole configuration with its staged files, because one invalid file makes drbdadm fail for all resources.
accepts_drbd() {
  local copy=$WORK/drbd-test status=0
  rm -rf "$copy" && mkdir -p "$copy"
  cp -RL /etc/drbd.conf /etc/drbd.d "$copy" 2>/dev/null || true
  cp -R "$WORK"/staged/etc/drbd.* "$copy"
  find "$copy" -type f -exec sed -i -E "s|^([[:space:]]*include[[:space:]]+\"?)/etc/drbd|\1$copy/drbd|" {} +
  drbdadm dump all --config-file "$copy/drbd.conf" >/dev/null || status=$?
  rm -rf "$copy"
  return "$status"
}

# install_staged: tests each staged file with the program that reads it, and installs them all. If one is rejected, none is
# installed, and the other files of the step are restored.
install_staged() {
  local file files output
  mapfile -t files < <(staged_files)
  for file in ${files[@]+"${files[@]}"}; do
    output=$(
      exec 2>&1 </dev/null
      case $file in
        /etc/fstab) accepts_fstab "$WORK/staged$file" ;;
        /etc/corosync/corosync.conf) accepts_corosync "$WORK/staged$file" ;;
        /etc/drbd.conf | /etc/drbd.d/*) accepts_drbd ;;
      esac
    ) && continue
    say "$output" >&2
    restore_files
    fail "the new $file is not valid, so it was not installed"
  done
  for file in ${files[@]+"${files[@]}"}; do
    keep_file "$file"
    replace_file "$file" "$WORK/staged$file"
  done
  rm -rf "$WORK/staged"
}

# rewrite_file FILE COMMAND...: replaces the file with what the command prints when it reads the file.
rewrite_file() {
  stage_file "$@"
  install_staged
}

# pack_files PATH...: prints an archive of the files and folders that exist. Symbolic links are followed.
pack_files() {
  local path
  for path in "$@"; do [ ! -e "$path" ] || printf '%s\n' "${path#/}"; done | tar -C / -chf - -T -
}

# install_copies: installs the files that apply.sh has copied from another host, with their owners and modes.
install_copies() {
  local file
  while IFS= read -r file; do keep_file "/$file"; done < <(tar -tf "$WORK/copied.tar" | grep -v '/$')
  (umask 077 && mkdir -p "$SECRETS")
  tar -C / -xpmf "$WORK/copied.tar"
  rm "$WORK/copied.tar"
}

# with_secrets TEXT: prints the text with its CHANGE_ME_<name> placeholders replaced. A preview leaves them in place.
with_secrets() {
  if [ -n "${PREVIEW:-}" ]; then printf '%s\n' "$1"; else filled <(printf '%s\n' "$1"); fi
}

# set_line FILE FIELD VALUE [LINE]: replaces the lines of a table such as /etc/fstab in which field number FIELD is VALUE, or adds
# the line. Without LINE, they are removed. Field 0 is the whole line.
set_line() {
  # shellcheck disable=SC2016
  FIELD=$2 VALUE=$3 LINE=${4:-} rewrite_file "$1" awk '
    function put() { if (!done++ && ENVIRON["LINE"] != "") print ENVIRON["LINE"] }
    { line = $0; $1 = $1 }
    $1 !~ /^#/ && $(ENVIRON["FIELD"] + 0) == ENVIRON["VALUE"] { put(); if (sub(/\\$/, "")) skips = 1; next }
    skips { skips = sub(/\\$/, ""); next }
    line == "# END Quorate" { put() }
    { print line }
    END { put() }'
}

# set_source POINT SOURCE: changes only the source of a line in /etc/fstab.
set_source() {
  # shellcheck disable=SC2016
  POINT=$1 SOURCE=$2 rewrite_file /etc/fstab awk '$1 !~ /^#/ && $2 == ENVIRON["POINT"] { $1 = ENVIRON["SOURCE"] } { print }'
}

# line_facts FIELD COMPARED VALUE...: facts for the lines of a table in which field number FIELD is one of the values. The fact
# is field number COMPARED, where 0 is the whole line.
line_facts() {
  VALUES=$(printf '%s\n' "${@:3}") awk -v field="$1" -v compared="$2" '
    BEGIN { count = split(ENVIRON["VALUES"], values, "\n"); for (i = 1; i <= count; i++) wanted[values[i]] }
    $1 !~ /^#/ && $field in wanted { $1 = $1; print $field " = " $compared }'
}

# The start of an awk program that parses nested blocks, as in drbd.conf and corosync.conf. Statements end with the variable
# "ending". Item n has the text words[n] and the parent up[n], and spans from[n] to to[n] in "source". The top level is item 0.
# shellcheck disable=SC2016
PARSE_BLOCKS='
function add_item(last) {
  gsub(/^ | $/, "", pending)
  if (pending == "") return 0
  words[++items] = pending; up[items] = open_item; from[items] = start; to[items] = last
  pending = ""
  return items
}
function parse(    at, c, size, quoted) {
  open_item = 0
  size = length(source)
  for (at = 1; at <= size; at++) {
    c = substr(source, at, 1)
    if (quoted) {
      if (c == "\\") pending = pending substr(source, ++at, 1)
      else if (c == "\"") quoted = 0
      else pending = pending c
    } else if (c == "#" && (ending == ";" || pending == "")) {
      while (at < size && substr(source, at + 1, 1) != "\n") at++
    } else if (c == ending) add_item(c == ";" ? at : at - 1)
    else if (c == "{") { if (add_item(at)) is_block[open_item = items] = 1 }
    else if (c == "}") { add_item(at - 1); to[open_item] = at; open_item = up[open_item] + 0 }
    else if (c ~ /[ \t\r\n]/) { if (pending ~ /[^ ]$/) pending = pending " " }
    else {
      if (pending == "") start = at
      if (c == "\"" && ending == ";") quoted = 1; else pending = pending c
    }
  }
  to[0] = size + 1
}
function name_of(n,    name) { name = words[n]; sub(/[ :].*/, "", name); return name }
function value_of(n,    value) { value = words[n]; sub(/^[^ :]* ?:? ?/, "", value); return value }
{ source = source $0 "\n" }'

# edit_block FILE ENDING PATH NAME [STATEMENT]: sets the statement NAME in a block of the staged file, and leaves the rest as it is.
# PATH lists the heads of the blocks, such as "resource r0/net". "node[nodeid: 2]" selects a block by a statement in it.
# Missing blocks are added. Without STATEMENT, the statement or block NAME is removed. NAME can select a block in the same way.
edit_block() {
  BLOCKS=$3 NAME=$4 STATEMENT=${5:-} stage_file "$1" awk -v ending="$2" "$PARSE_BLOCKS"'
    function child(parent, head, may_lack,    n, m, wanted) {
      if (match(head, /\[.*\]$/)) { wanted = substr(head, RSTART + 1, RLENGTH - 2); head = substr(head, 1, RSTART - 1) }
      for (n = 1; n <= items; n++) {
        if (up[n] != parent || !is_block[n] || words[n] != head) continue
        if (wanted == "") return n
        for (m = n; m <= items; m++) if (up[m] == n && name_of(m) ": " value_of(m) == wanted) return n
      }
      if (wanted != "" && !may_lack) exit 1
      return 0
    }
    function indent_at(at,    text) { text = substr(source, 1, at - 1); sub(/.*\n/, "", text); return text ~ /^[ \t]*$/ ? text : "" }
    END {
      parse()
      block = 0
      new = ENVIRON["STATEMENT"]
      count = split(ENVIRON["BLOCKS"], heads, "/")
      for (depth = 0; depth < count && (n = child(block, heads[depth + 1])); depth++) block = n
      selected = child(block, ENVIRON["NAME"], 1)
      for (n = items; n > 0 && depth == count; n--) {
        if (up[n] != block || name_of(n) != ENVIRON["NAME"] && n != selected) continue
        if (is_block[n] && ENVIRON["STATEMENT"] ~ /;$/) continue
        head = substr(source, 1, from[n] - 1); tail = substr(source, to[n] + 1)
        if (new == "" && head ~ /\n[ \t]*$/ && tail ~ /^[ \t\r]*\n/) { sub(/[ \t]*$/, "", head); sub(/^[ \t\r]*\n/, "", tail) }
        source = head new tail
        new = ""
      }
      if (new != "") {
        outer = block ? indent_at(from[block]) : ""
        unit = source ~ /\n\t/ ? "\t" : source ~ /\n  [^ ]/ ? "  " : "    "
        pad = block ? outer unit : ""
        for (i = depth + 1; i <= count; i++) { lines = lines pad heads[i] " {\n"; closing = pad "}\n" closing; pad = pad unit }
        head = substr(source, 1, to[block] - 1)
        sub(/[ \t]*$/, "", head)
        gsub(/\n/, "\n" pad, new)
        source = head (head ~ /\n$/ ? "" : "\n") lines pad new "\n" closing outer substr(source, to[block])
      }
      printf "%s", source
    }'
}

# compare_config NAME MODE: compares this host with the texts in expected/NAME.*, and prints the differences. The modes are
# "start" (each fact has a value from before, during or after the change), and "between" or "after" (the changes up to that
# point are in place). Values that might be secret are not printed.
compare_config() {
  local base=$BUNDLE/expected/$1 title read to_facts optional ignored live state
  # shellcheck source=/dev/null
  . "$base.sh"
  live=$(eval "$read") || { say "  $title cannot be read on $HOST"; return 1; }
  {
    for state in before between after; do
      [ ! -e "$base.$state" ] || eval "$to_facts" <"$base.$state" | sed "s/^/$state /"
    done
    eval "$to_facts" <<<"$live" | sed 's/^/live /'
  } | TITLE="$title on $HOST" OPTIONAL=$optional IGNORED=$ignored awk -v mode="$2" '
    function shown(key, value) {
      if (tolower(key " " value) ~ /pass|pw|pin(code)?[0-9]* |otp|bearer|secret|community|priv|key|auth|cred|cookie|psk|_kg/ || (key " " value) ~ /token/ && value !~ /^[0-9]+$/) return "a hidden value"
      return value ~ /^[A-Za-z0-9 ._\/-]*(:[0-9]+)?$/ && value !~ /(^| )-[A-Za-z-]/ || value ~ /^(-INFINITY|ocf:[A-Za-z0-9:_-]*)$/ ? "\"" value "\"" : "a hidden value"
    }
    function report(key, state) {
      if (reported[key]++) return
      failed = 1
      print "  " ENVIRON["TITLE"] ": " key " is " (("live", key) in value ? shown(key, value["live", key]) : "missing") \
        ", but the plan expects " ((state, key) in value ? shown(key, value[state, key]) : "none")
    }
    function is_optional(fact) { return ENVIRON["OPTIONAL"] != "" && fact ~ ENVIRON["OPTIONAL"] }
    {
      fact = substr($0, length($1) + 2)
      if (ENVIRON["IGNORED"] != "" && fact ~ ENVIRON["IGNORED"]) next
      key = substr(fact, 1, index(fact " ", " = ") - 1)
      if (fact ~ /CHANGE_ME|REMOVED/ && $1 != "live") secret[key]
      has[$1, fact]; states[$1]; value[$1, key] = substr(fact, length(key) + 4)
      state_of[++count] = $1; facts[count] = fact; keys[count] = key
    }
    END {
      for (i = 1; i <= count; i++) {
        state = state_of[i]; fact = facts[i]; key = keys[i]
        is_live = ("live", fact) in has || (key in secret && ("live", key) in value)
        if (mode != "start") {
          if (state == mode && !(("before", fact) in has) && !is_live) report(key, mode)
          if (state ~ /^(before|between)$/ && !((mode, fact) in has) && ("live", fact) in has) report(key, mode)
        } else if (state == "live") {
          if (!(key in secret || ("before", fact) in has || ("between", fact) in has || ("after", fact) in has)) {
            value["live", key] = substr(fact, length(key) + 4)
            report(key, "before")
          }
        } else if (state == "before" && !(("live", key) in value) && ("after", key) in value && !is_optional(fact)) {
          if (!("between" in states) || ("between", key) in value) report(key, "before")
        }
      }
      exit failed
    }'
}

# close_new_ports: removes the firewall rules that were recorded after keep_file saved the record.
close_new_ports() {
  local line record=$STATE/$DESIGN/ports
  [ -e "$record" ] || return 0
  detect_firewall
  while read -r line; do
    grep -qxsF -- "$line" "$WORK/files$record" || close_one "$line"
  done <"$record"
  load_filter
  restore_files
}

# outdate_bundles FILE: records the design of the target and the bundles that have run here, for is_outdated.
outdate_bundles() {
  [ ! -e "$1" ] || return 0
  { say "$TARGET_SUM  design.quorate.json"; cat "$STATE/$DESIGN"/[0-9][0-9]-*.sh 2>/dev/null || true; } | uniq >"$1"
}

# has_edits FILE...: succeeds if each file has the lines that its diff in the folder manual adds, and none that it takes away.
# Spaces, quotes, comments and lines with a placeholder are not compared.
has_edits() {
  local file status=0
  for file in "$@"; do
    [ -e "$BUNDLE/manual/$HOST$file.diff" ] || continue
    { cat "$file" 2>/dev/null || true; } | PLACE="$file on $HOST" awk '
      function plain(text) { sub(/(^|[ \t])#.*/, "", text); gsub(/[ \t\r"{};]+/, " ", text); gsub(/^ | $/, "", text); return text }
      part != "diff" { if (plain($0) != "") all[part] = all[part] " " plain($0); next }
      FNR <= 2 || !/^[-+]/ || /CHANGE_ME|REMOVED|<.*>/ || (line = plain(substr($0, 2))) == "" { next }
      !index(all["live"] " ", " " line " ") != !index(all["target"] " ", " " line " ") {
        print "  " ENVIRON["PLACE"] (/^[+]/ ? " lacks" : " still has") " line " FNR " of its diff"
        failed = 1
      }
      END { exit failed }' part=live - part=target "$BUNDLE/manual/$HOST$file" part=diff "$BUNDLE/manual/$HOST$file.diff" || status=1
  done
  return "$status"
}

# has_copy MOUNT FROM TO: where MOUNT is mounted, TO must hold every file that FROM still has, with its size, owner and mode.
has_copy() {
  local old
  mountpoint -q "$1" || return 0
  [ -d "$3" ] && [ -n "$(ls -A "$3")" ] || { [ -d "$2" ] && [ -d "$3" ]; } || { say "  $3 is missing or empty on $HOST"; return 1; }
  old=$(file_list "$2" "$3") || { say "  $2 cannot be read completely on $HOST"; return 1; }
  [ -z "$(comm -23 <(say "$old") <(file_list "$3" "$2"))" ] || { say "  $3 lacks files of $2 on $HOST"; return 1; }
}

# file_list DIRECTORY EXCEPT
file_list() { [ ! -d "$1" ] || find "$1/" -xdev -path "$2" -prune -o -type f -printf '%P %s %U %G %m\n' | sort; }

# is_unreferenced PATH: names the files in /etc that still have the path, other than the tables that the plan edits.
is_unreferenced() {
  ! { grep -rIlE --exclude='fstab*' --exclude='exports*' --exclude-dir=selinux -- "^([^#]*[^#[:alnum:]_./-])?$1([^[:alnum:]_.-]|$)" /etc || true; } |
    sed "s/.*/  & on $HOST still has the old path/" | grep .
}

# need_no_other_mounts POINT KNOWN...: exits if the filesystem has a mount, or holds one, that neither the plan nor Pacemaker knows.
need_no_other_mounts() {
  local other
  while IFS= read -r other; do
    [[ " $* " == *" $other "* ]] || cibadmin --query --xpath "//nvpair[@name='directory'][@value='$other']" >/dev/null 2>&1 ||
      fail "$other on $HOST uses the filesystem of $1, and the design does not have that mount. Stop what uses it, unmount it, and mount it again after the plan"
  done < <(POINT=$1 awk 'NR == FNR { if ($5 == ENVIRON["POINT"]) device = $3; next }
    device != "" && ($3 == device || index($5, ENVIRON["POINT"] "/") == 1) { print $5 }' /proc/self/mountinfo /proc/self/mountinfo)
}

# holds STATEMENT TEST: reports a health check that fails.
holds() {
  local output
  output=$(eval "$2" 2>&1) && return 0
  say "  not true on $HOST: $1"
  [ -z "$output" ] || say "    ${output//$'\n'/$'\n'    }"
  return 1
}

# run_action ACTION [STEP]: does what apply.sh asks of this host. Progress is recorded in the folder of the plan's state.
run_action() {
  local folder record=$STATE/.plans/$PLAN step=step_${2:-}
  [ "$(id -u)" -eq 0 ] || fail "root privileges are required on $HOST"
  # The runbook's steps keep their records with those of the bundle that set up this host, if there was one.
  for folder in "$STATE"/*/15-files.sh; do [ ! -e "$folder" ] || DESIGN=$(basename "$(dirname "$folder")"); done
  WORK=$record/${2:-}
  case $1 in run | receive | pass | paste) (umask 077 && mkdir -p "$STATE/.plans" "$WORK") ;; esac
  # A step goes on when apply.sh is killed, so the next run waits for it. The programs that a step starts do not inherit the lock.
  if [ -d "$record" ] && [ -z "${QUORATE_LOCKED:-}" ]; then
    flock -n "$record" true || say "  waiting for a step of an earlier run to end on $HOST" >&2
    QUORATE_LOCKED=1 exec flock -o "$record" bash "$0" "$@"
  fi
  # A step that fails may have written files too.
  case $1 in run | undo) trap '[ ! -d "$STATE/.plans/$PLAN" ] || file_sums "$STATE/.plans/$PLAN" >"$STATE/.plans/$PLAN/sums"' EXIT ;; esac
  case $1 in
    name) say "$HOST" ;;
    compare) compare_all "$2" ;;
    health) check_health ;;
    progress) if [ -e "$record/complete" ]; then say complete; elif [ -e "$record" ]; then say begun; fi ;;
    complete) mkdir -p "$record" && outdate_bundles "$record/complete" ;;
    paste)
      mkdir -p "$STATE/$DESIGN"
      eval "$(cat)"
      install_staged
      ;;
    pass) : >"$WORK/passed" ;;
    passed) [ -e "$WORK/passed" ] ;;
    reset) rm -rf "$record" ;;
    preview)
      WORK=$(mktemp -d)
      trap 'rm -rf "$WORK"' EXIT
      PREVIEW=1
      ! declare -F "${step}_preview" >/dev/null || "${step}_preview"
      ;;
    done) [ -e "$WORK/finished" ] || { declare -F "${step}_done" && "${step}_done"; } >/dev/null 2>&1 ;;
    same) "${step}_same" ;;
    run)
      rm -rf "$record/complete" "$WORK/staged"
      : >"$WORK/begun"
      mkdir -p "$STATE/$DESIGN"
      ("${step}_run")
      install_staged
      ;;
    check)
      [ ! -e "$WORK/finished" ] || return 0
      if declare -F "${step}_check" >/dev/null; then "${step}_check" || exit 1; fi
      [ ! -e "$WORK/begun" ] || : >"$WORK/finished"
      ;;
    unedited) are_unedited "$record" ;;
    begun) [ -e "$WORK/begun" ] ;;
    undo)
      rm -rf "$record/complete" "$WORK/finished" "$WORK/staged"
      ! declare -F "${step}_undo" >/dev/null || ("${step}_undo")
      rm -rf "$WORK"
      ;;
    send) "${step}_send" ;;
    receive) cat >"$WORK/copied.tar" && tar -tf "$WORK/copied.tar" >/dev/null ;;
  esac
}
