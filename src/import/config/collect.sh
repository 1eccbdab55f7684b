#!/bin/sh
# Prints the storage and cluster configuration of this host for Quorate. It changes nothing.
# Run it as root on each host, then import the files together:
#   sh quorate-collect.sh >"$(uname -n).txt"
# Passwords and keys are replaced with REMOVED. No filter finds them all, so read the output before you share it.
set -u
export LC_ALL=C
host=$(uname -n)

show() {
  for file in "$@"; do
    [ -f "$file" ] && [ -r "$file" ] && printf '==> %s:%s <==\n%s\n' "$host" "$file" "$(cat "$file")"
  done
}

run() {
  command -v "$1" >/dev/null && output=$(timeout 30 "$@" 2>/dev/null </dev/null) &&
    printf '==> %s:%s <==\n%s\n' "$host" "$*" "$output"
}

sbd_disks() {
  cat /etc/sysconfig/sbd /etc/default/sbd 2>/dev/null |
    awk '/^SBD_DEVICE=/ { sub(/^SBD_DEVICE=/, ""); sub(/#.*/, ""); gsub(/[";\047]/, " "); print }'
}

collect() {
  show /etc/os-release /etc/hosts /etc/fstab /etc/exports /etc/exports.d/*.exports
  show /etc/drbd.conf /etc/drbd.d/global_common.conf /etc/drbd.d/*.res /var/lib/linstor.d/*.res
  show /etc/drbd-reactor.toml /etc/drbd-reactor.d/*.toml /etc/corosync/corosync.conf
  show /etc/sysconfig/sbd /etc/default/sbd
  show /etc/multipath.conf /etc/multipath/conf.d/*.conf /etc/iscsi/initiatorname.iscsi
  run cibadmin --query --scope configuration
  run crm_mon --one-shot --inactive --show-node-attributes
  run drbdsetup status
  for disk in $(sbd_disks); do run sbd -d "$disk" dump; done
  run gluster --mode=script volume info
  run multipath -ll
  run lsblk --json --bytes --output NAME,TYPE,SIZE,FSTYPE,UUID,LABEL,MOUNTPOINT
  run ip -o address
}

# The rest of this script is the filter. It has the rules of the import (removeSecrets.ts), in POSIX awk.
# text[d] is the content of a string inside d quotes, and place[d, i] is where its character i is in text[d - 1].
filter=$(
  cat <<'AWK'
function is_secret(name) {
  name = tolower(name)
  if (name ~ /^-+(no|skip|ask)-|(by|com|multi)pass$/) return 0
  if (name ~ /[_.-](timeout|ttl|lifetime|length|size|type|method|mode|policy|encryption|stdin|prompt|const|retransmit|coefficient|warning)$/) return 0
  return name ~ /passw(or)?d|pass(phrase|code|key)|bearer|secret|community|token|pwd|cookie|psk|authorization|masterauth|hexadecimal_kg/ ||
    name ~ /(api|access|auth|private|shared|encryption|account|license)[_-]?key/ ||
    name ~ /^-*pin(code)?[0-9]*$|(user|admin|so|key|hsm|card|tpm)[_.-]?pin(code)?[0-9]*$/ || ("_" name) ~ /[^a-z]t?otp[0-9]*$/ ||
    ("_" name "_") ~ /[^a-z]pass[^a-z]/ || ("_" name) ~ /(pass|([^a-z]|bind|root|admin)pw)[0-9]*$/
}
function is_account(name) { return tolower(name) ~ /^-u$|(user|username|login|auth|credentials?|creds)$/ }

# Where the secret starts in a value, or 0.
function secret_start(name, value,    rest) {
  name = tolower(name)
  if (is_secret(name)) {
    if (value ~ /^\/(etc|root|home|var|usr|opt|srv|run)\/[^ \t\n]*$/ && name !~ /^-*pass(w(or)?d)?$/) return 0
    if (name ~ /(file|path|dir|script|command|cmd)$/ && value ~ /^\/[^ \t\n]*$/) return 0
    if (name ~ /token$/ && value ~ /^[0-9]+$/ && length(value) <= 6) return 0
    return value != "" && tolower(value) !~ /^(yes|no|true|false|on|off|none)$/
  }
  if (!is_account(name) || value ~ /^iqn\./ || !match(value, /^[^ \t\n:%=,]+[:%]/) || RLENGTH == length(value)) return 0
  rest = substr(value, RLENGTH + 1)
  if (substr(value, RLENGTH, 1) == "%") return RLENGTH + 1
  if (name !~ /(auth|credentials?|creds)$/ && (rest == substr(value, 1, RLENGTH - 1) || rest ~ /^[0-9]+$/)) return 0
  return rest ~ /^\/\// ? 0 : RLENGTH + 1
}

function char(d, at) { return at < 1 ? "" : substr(text[d], at, 1) }
function ahead(d, at) { return substr(text[d], at, 300) }
function behind(d, at) { return "\n" (at > 160 ? substr(text[d], at - 160, 160) : substr(text[d], 1, at - 1)) }
function is_quote(c) { return c == "\"" || c == "'" }
function blanks(d, at) { return match(ahead(d, at), /^([ \t\n]|\\\n)+/) ? RLENGTH : 0 }
function next_of(d, at, c) { while (at <= size[d] && char(d, at) != c) at++; return at }
function quote_at(d, at,    c) {
  if (!is_quote(c = char(d, at))) return ""
  return d == 0 && substr(text[d], at, 3) == c c c ? c c c : c
}

# The position after the string that starts here, or 0.
function closing(d, at,    quote, escapes) {
  if ((quote = quote_at(d, at)) == "" || unclosed[d, quote] == visit[d]) return 0
  escapes = quote ~ /"/ || form[d] != "parameters"
  for (at += length(quote); at <= size[d]; at += (escapes && char(d, at) == "\\") ? 2 : 1)
    if (substr(text[d], at, length(quote)) == quote) return at + length(quote)
  unclosed[d, quote] = visit[d]
  return 0
}

function entity(name,    code, i) {
  if (name in named) return named[name]
  if (name !~ /^#x/) code = substr(name, 2) + 0
  else for (i = 3; i <= length(name); i++) code = code * 16 + index("123456789abcdef", tolower(substr(name, i, 1)))
  return code <= 32 ? " " : code < 127 ? sprintf("%c", code) : "x"
}

# Makes a part of text[d] the next layer, with its escapes resolved.
function enter(d, at, end, backslashes,    n, c, step, done, part) {
  for (n = 0; at < end; at += step) {
    c = char(d, at)
    step = 1
    if (c == "&" && match(substr(text[d], at, end - at < 10 ? end - at : 10), /^&(quot|apos|amp|lt|gt|#[0-9]+|#x[0-9a-fA-F]+);/))
      c = entity(substr(text[d], at + 1, (step = RLENGTH) - 2))
    else if (c == "\\" && backslashes && at + 1 < end && char(d, at + 1) ~ /["\\]/) c = char(d, at + (step = 2) - 1)
    place[d + 1, ++n] = at
    part = part c
    if (n % 1000 == 0) { done = done part; part = "" }
  }
  place[d + 1, n + 1] = end
  text[d + 1] = done part
  size[d + 1] = n
}
function enter_string(d, at, end,    quote) {
  quote = quote_at(d, at)
  enter(d, at + length(quote), end - length(quote), quote ~ /"/)
}

# Prints the statement up to a secret, and what replaces the secret.
function remove(d, start, end,    at, stop) {
  if (end <= start) return end
  for (stop = end; d > 0; d--) { start = place[d, start]; stop = place[d, stop] }
  printf "%sREMOVED", substr(text[0], copied, start - copied)
  for (at = start; at < stop; at++) if (char(0, at) == "\n") printf "%s\n", (at > start && char(0, at - 1) == "\\" ? "\\" : "")
  copied = stop
  return end
}

# Each read_ function but this one returns the position at which the scan continues.
function read_value(d, name,    start) {
  if ((start = secret_start(name, text[d]))) remove(d, start, size[d] + 1)
  else if (d <= 6) scan(d, "value")
}

function read_rest(d, name, start) {
  enter(d, start, size[d] + 1, 0)
  read_value(d + 1, name)
  return size[d] + 1
}

# The separator is a character, "list" for whatever looks like the next option, or "".
function read_word(d, name, start, separator,    end, c, after) {
  if ((end = closing(d, start)) && (ahead(d, end) " ") ~ /^([] \t\n,;)}>]|\/>)/) {
    enter_string(d, start, end)
    read_value(d + 1, name)
    return end
  }
  if (!end && is_quote(char(d, start)) && is_secret(name)) return remove(d, start + 1, size[d] + 1)
  for (end = start; end <= size[d] && (c = char(d, end)) !~ /[ \t\n]/; ) {
    after = ahead(d, end) " "
    if (after ~ /^,,/ || (c == "\\" && form[d] != "fstab" && after !~ /^\\\n/)) end += 2
    else if (c == separator || after ~ /^(<\/|-->|\\\n|;[ \t\n])/) break
    else if (separator == "list" && after ~ /^([,;&][A-Za-z0-9_.-]+=|,(r[ow]|defaults|_netdev|no[a-z]+|[a-z]*atime|auto|soft|hard|users?|seal|x-[a-z.-]+)[, \t\n])/) break
    else end = (form[d] != "fstab" && (after = closing(d, end))) ? after : end + 1
  }
  if (end > size[d]) end = size[d] + 1
  enter(d, start, end, 0)
  read_value(d + 1, name)
  return end
}

function read_tag(d, at,    after, name, end, stop, count, i, key, from, to) {
  after = ahead(d, at)
  if (match(after, /^<name>[A-Za-z0-9_.-]+<\/name>[ \t\n]*<value>/)) {
    end = next_of(d, at += RLENGTH, "<")
    enter(d, at, end, 0)
    read_value(d + 1, substr(after, 7, index(after, "</") - 7))
    return end
  }
  if (after !~ /^<nvpair[ \t\n]/) return at + 1
  stop = next_of(d, at + 1, "<")
  for (i = at; i < stop; i++) {
    if (!match(after = ahead(d, i), /^[ \t\n][A-Za-z0-9_-]+[ \t\n]*=[ \t\n]*["']/)) continue
    if ((end = next_of(d, i + RLENGTH, substr(after, RLENGTH, 1))) >= stop) continue
    from[++count] = i + RLENGTH
    to[count] = at = i = end
    match(after, /[A-Za-z0-9_-]+/)
    key[count] = substr(after, RSTART, RLENGTH)
    if (key[count] == "name" && name == "") name = substr(text[d], from[count], end - from[count])
  }
  for (i = 1; i <= count; i++) {
    enter(d, from[i], to[i], 0)
    read_value(d + 1, key[i] == "value" ? name : "")
  }
  return at + 1
}

function read_user_info(d, at,    rest, start) {
  if (match(ahead(d, at), /^[A-Za-z0-9_-]+@/) && RLENGTH > 20) return remove(d, at, at + RLENGTH - 1)
  if (!match(rest = ahead(d, at), /^[^[ \t\n\/:"']*:/)) return at
  start = at + RLENGTH
  rest = substr(rest, RLENGTH + 1)
  if (match(rest, /[ \t\n]|:\/\//)) rest = substr(rest, 1, RSTART - 1)
  return rest !~ /^[0-9]+[\/,?]/ && match(rest, /^.+@/) ? remove(d, start, start + RLENGTH - 1) : at
}

function read_string(d, at,    after, lead, name, end) {
  if (char(d, at - 1) ~ /[A-Za-z0-9]/) return at + 1
  if (match(after = ahead(d, at), /^["'][A-Za-z0-9_.-]+["'] *[:=] */)) lead = RLENGTH
  else if (match(after, /^["']-[A-Za-z0-9_.-]+["'][, ]+["']/)) lead = RLENGTH - 1
  if (lead && match(after, /[A-Za-z0-9_.-]+/) && is_secret(name = substr(after, RSTART, RLENGTH)))
    return read_word(d, name, at + lead, ",")
  if (d >= 6 || !(end = closing(d, at))) return at + 1
  enter_string(d, at, end)
  scan(d + 1, char(d, at - 1) == "=" ? "value" : "word")
  return end
}

function read_short_option(d, at, name,    option, known, gap) {
  if ((option = substr(name, 1, 2)) == "-u") has_user[d] = 1
  known = option == password_option[d]
  if (!known && !(option == "-p" && has_user[d] && name !~ /^-p(id|ort|ath|refix|[0-9]+$)/)) return 0
  if ((gap = blanks(d, at + 2)) && (!known || char(d, at + 2 + gap) == "-")) return 0
  return read_word(d, "password", at + 2 + gap, "")
}

function read_name(d, at, name,    end, before, after, start, is_key, value) {
  end = at + length(name)
  before = char(d, at - 1)
  after = ahead(d, end)
  if (name ~ /^-/ && (start = read_short_option(d, at, name))) return start
  if (d > 0 && name ~ /^(mysql|mariadb|sshpass$|mongo|fence_)/) password_option[d] = "-p"
  if (d > 0 && name ~ /^(redis|valkey)-cli$/) password_option[d] = "-a"
  if (d > 0 && name ~ /^ldap[a-z]+$/) password_option[d] = "-w"
  if (d > 0 && name == "ipmitool") password_option[d] = "-P"
  if (name ~ /ftpfs$/ && after ~ /^#/ && after !~ /^#[A-Za-z0-9_]+:\/\//) return read_user_info(d, end + 1)
  if (after ~ /^:[^ \t\n\/][^ \t\n]*@(tcp|unix)\(/) return read_user_info(d, at)
  if (tolower(name) == "identified" && match(tolower(after), /^ +by +/)) return read_word(d, "password", end + RLENGTH, "list")
  if (d == 0 && name ~ /\./ && after ~ /^: / && behind(d, at) ~ /\n[ \t]*$/) return read_rest(d, name, end + 2)
  is_key = name == "key"
  if (!is_key && !is_secret(name) && !is_account(name)) return end

  if (match(after, /^[ \t]*:[ \t]*/) && (is_key || (is_secret(name) && substr(after, RLENGTH, 1) != ":")) &&
    behind(d, at) ~ /[\n{,#=][ \t]*$/) {
    start = end + RLENGTH
    if (is_quote(char(d, start)) && !is_key) return read_word(d, name, start, ",")
    value = substr(text[d], start, next_of(d, start, "\n") - start)
    sub(/[ \t\r]+$/, "", value)
    if (value == "" || !(is_key || secret_start(name, value))) return end
    return remove(d, start, start + length(value))
  }
  if (is_key) return end

  if (match(after, /^[ \t]*=[ \t]*/)) {
    start = end + RLENGTH
    if (char(d, start - 1) != "=" && (form[d] == "fstab" || ahead(d, start) ~ /^(-|[A-Za-z0-9_-]+=[^= \t\n])/)) return end
    if (form[d] == "word" && at == 1 && is_secret(name) && !is_quote(char(d, start)) && !index(text[d], " -"))
      return read_rest(d, name, start)
    if (form[d] == "parameters" && before !~ /[^ \t\n]/) return read_word(d, name, start, "")
    return read_word(d, name, start, before == "?" ? "&" : before ~ /[,;&]/ ? before : "list")
  }

  start = end + blanks(d, end)
  if (name !~ /^-|^(shared-secret|requirepass|masterauth)$/ && behind(d, at) !~ /[ \t\n]set[ \t]+[^ \t\n]+[ \t]+$/) return end
  if (start == end || (ahead(d, start) " ") ~ /^(--|-[A-Za-z][ \t\n])/) return end
  return read_word(d, name, start, name == "shared-secret" ? ";" : "")
}

function scan(d, kind,    at, end, c) {
  form[d] = text[d] ~ /^[ \t\n]*ocf:/ ? "parameters" : kind
  visit[d]++
  password_option[d] = has_user[d] = ""
  for (at = 1; at <= size[d]; ) {
    for (end = at; (c = char(d, end)) ~ /[A-Za-z0-9_.-]/; ) end++
    if (end > at) at = read_name(d, at, substr(text[d], at, end - at))
    else if (c == "<") at = read_tag(d, at)
    else if (c == "/" && char(d, at + 1) == "/") at = read_user_info(d, at + 2)
    else at = is_quote(c) ? read_string(d, at) : at + 1
  }
}

function print_statement() {
  size[0] = length(text[0])
  copied = 1
  if (tolower(text[0]) ~ /pass|pw|pin|otp|bearer|secret|community|token|cookie|psk|auth|_kg|key[^=]|(api|access|private|shared|encryption|account|license).?key|user|login|cred|identified|[^a-z0-9_.-]-[a-z]|^-|@|&#/)
    scan(0, ahead(0, 1) ~ /^[ \t#]*[^ \t\n#][^ \t\n]*[ \t]+(\/[^ \t\n]*|none)[ \t]+[A-Za-z0-9_.]+[ \t]/ ? "fstab" : "parameters")
  print substr(text[0], copied)
}

BEGIN { named["quot"] = "\""; named["apos"] = "'"; named["amp"] = "&"; named["lt"] = "<"; named["gt"] = ">" }

# Lines are joined wherever a name and its value can be on different ones.
{
  sub(/\r$/, "")
  text[0] = continues ? text[0] "\n" $0 : $0
  code = $0 ~ /^[ \t]*#/ && !in_string ? "" : $0
  sub(/[ \t]+$/, "", code)
  count = split(code, tags, "<")
  if (count > 1) in_tag = (tags[count] " ") ~ /^nvpair[ \t]/
  if (count > 0 && (tags[count] ~ /\/>/)) in_tag = 0
  if (code != "") awaits_value = code ~ /^[^#]*shared-secret$|<\/name>$/
  if (gsub(/"""|\047\047\047/, "&", code) % 2) in_string = !in_string && ("," code) ~ /[=[,][ \t]*("""|\047\047\047)/
  continues = awaits_value || in_tag || in_string || code ~ /\\$/
  if (!continues) print_statement()
}
END { if (continues) print_statement() }
AWK
)

collect | awk "$filter"
