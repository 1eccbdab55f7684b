# firewalld rules belong to zones (firewalld.zones(5)); ufw(8) has a single list. Each rule is recorded in the state folder,
# so that a changed design removes its own rules and no others.

# detect_firewall [elsewhere]: detects the active firewall and reads its existing rules. Without one, the host gets the
# nftables table of the bundle, unless its ports are filtered elsewhere.
# shellcheck disable=SC2120
detect_firewall() {
  local zone
  FIREWALL=${1:-nft} ZONES='' RULES='' WANTED='' OPENED=$STATE/$DESIGN/ports
  FILTER=$(sed -n 's/^add rule inet quorate //p' "$FILTER_FILE" 2>/dev/null) || true
  mkdir -p "$STATE/$DESIGN"
  if command -v firewall-cmd >/dev/null && firewall-cmd --state >/dev/null 2>&1; then
    FIREWALL=firewalld
    ZONES=$(host_zones)
    [ -n "$ZONES" ] || ZONES=$(firewall-cmd --get-default-zone)
    for zone in $ZONES; do
      RULES+=$(firewall-cmd --permanent --zone="$zone" --list-rich-rules | sed "s|^|permanent $zone |")$'\n'
      RULES+=$(firewall-cmd --zone="$zone" --list-rich-rules | sed "s|^|runtime $zone |")$'\n'
    done
  elif command -v ufw >/dev/null && ufw status | grep '^Status: active' >/dev/null; then
    FIREWALL=ufw
  fi
}

# host_zones: prints the zones that apply to the addresses of this host: the zones of its interfaces, and source-based zones,
# which take precedence. Source-based zones that drop or reject traffic are excluded.
host_zones() {
  local ip device zone
  {
    while read -r ip; do
      device=$(ip -o address show to "$ip" | awk 'NR == 1 { sub(/@.*/, "", $2); print $2 }')
      [ -n "$device" ] || continue
      firewall-cmd --get-zone-of-interface="$device" 2>/dev/null || firewall-cmd --get-default-zone
    done < <(cat "$BUNDLE/hosts/$HOST/addresses" 2>/dev/null)
    for zone in $(firewall-cmd --get-active-zones | awk '/^[^ ]/ { zone = $1 } /^ +sources: *[^ ]/ { print zone }'); do
      case $(firewall-cmd --permanent --zone="$zone" --get-target) in
        DROP | *REJECT*) ;;
        *) printf '%s\n' "$zone" ;;
      esac
    done
  } | sort -u
}

# open_port PROTOCOL PORTS FROM WHY: FROM is an address, a subnet, a hostname, or * for any source.
open_port() {
  local protocol=$1 ports=$2 from=$3 why=$4 family=4 rule zone addresses
  case $from in
    *:*) family=6 ;;
    *[A-Za-z]*)
      addresses=$(getent ahosts "$from" | awk '!seen[$1]++ { print $1 }') || true
      [ -n "$addresses" ] || fail "cannot resolve $from, which is a client of $why. Enter its address in the design"
      for from in $addresses; do open_port "$protocol" "$ports" "$from" "$why"; done
      return 0
      ;;
  esac
  case $FIREWALL in
    firewalld)
      rule="port port=\"$ports\" protocol=\"$protocol\" accept"
      [ "$from" = '*' ] || rule="family=\"ipv$family\" source address=\"$from\" $rule"
      for zone in $ZONES; do
        want_rule "firewalld $zone rule $rule"
        open_in_zone "$zone" "rule $rule"
      done
      ;;
    ufw)
      if [ "$protocol" = sctp ]; then
        # ufw(8) does not support SCTP rules.
        rule="-A ufw${family#4}-before-input -p sctp -s $from --dport $ports -j ACCEPT"
        grep -qsF -- "$rule" "/etc/ufw/before${family#4}.rules" ||
          fail "ufw cannot open the SCTP port of $why. Add this line to /etc/ufw/before${family#4}.rules before COMMIT, and run ufw reload: $rule"
        return 0
      fi
      [ "$from" != '*' ] || from=any
      rule="proto $protocol from $from to any port ${ports/-/:}"
      want_rule "ufw $rule"
      open_in_ufw "$rule"
      ;;
    nft)
      rule="$protocol dport $ports accept"
      [ "$from" = '*' ] || rule="ip${family#4} saddr $from $rule"
      add_to_filter "allowed $rule"
      ;;
    elsewhere)
      say "  filtered elsewhere: $protocol port $ports from $from ($why)"
      return 0
      ;;
  esac
  say "  $protocol port $ports from $from ($why)"
}

# open_in_zone ZONE RULE: adds the rule to the runtime and permanent configurations.
open_in_zone() {
  if ! grep -xF -- "permanent $1 $2" <<<"$RULES" >/dev/null; then
    record_rule "firewalld $1 $2"
    firewall-cmd --quiet --permanent --zone="$1" --add-rich-rule="$2"
  fi
  if ! grep -xF -- "runtime $1 $2" <<<"$RULES" >/dev/null; then
    firewall-cmd --quiet --zone="$1" --add-rich-rule="$2"
  fi
}

# open_in_ufw RULE: an existing rule is not recorded, because it was either added by someone else or recorded earlier.
open_in_ufw() {
  local words said
  read -r -a words <<<"$1"
  said=$(ufw allow "${words[@]}") || fail "ufw allow $1: $said"
  case $said in
    *Skipping*) ;;
    *) record_rule "ufw $1" ;;
  esac
}

# record_rule LINE: records an added rule, as "firewalld ZONE RULE", "ufw RULE" or "nft RULE".
record_rule() { grep -qxsF -- "$1" "$OPENED" || printf '%s\n' "$1" >>"$OPENED"; }

# want_rule LINE: the rule is needed, even if an earlier run found it obsolete.
want_rule() {
  WANTED+=$1$'\n'
  [ ! -s "$OPENED-left" ] || remove_line "$OPENED-left" "$1"
}

# remove_line FILE LINE
remove_line() { { grep -vxF -- "$2" "$1" || true; } >"$1.part" && mv "$1.part" "$1"; }

# close_ports: lists the recorded rules that are no longer needed. Running services can need them until the bundle is fully
# applied, so 80-verify.sh removes them.
close_ports() {
  local line
  rm -f "$OPENED-left"
  [ -s "$OPENED" ] && while read -r line; do
    if [ "${line%% *}" = "$FIREWALL" ] && ! grep -xF -- "$line" <<<"$WANTED" >/dev/null; then
      printf '%s\n' "$line" >>"$OPENED-left"
      ended 80-verify.sh || say "  no longer needed: $line. 80-verify.sh removes it"
    fi
  done <"$OPENED"
  load_filter
  if ended 80-verify.sh; then close_left_ports; fi
}

# close_left_ports: removes the rules that close_ports has listed, unless a check has failed.
close_left_ports() {
  local line
  [ -e "$STATE/$DESIGN/ports-left" ] && [ "$PROBLEMS" -eq 0 ] || return 0
  detect_firewall
  while read -r line; do
    close_one "$line" || fail "cannot remove the firewall rule $line"
    remove_line "$OPENED" "$line"
    say "  removed: $line"
  done <"$OPENED-left"
  load_filter
  rm "$OPENED-left"
}

# close_one LINE: removes a recorded rule. For nftables, that takes effect with load_filter.
close_one() {
  local tool zone rule words
  read -r tool zone rule <<<"$1"
  case $tool in
    firewalld)
      firewall-cmd --quiet --permanent --zone="$zone" --remove-rich-rule="$rule" &&
        firewall-cmd --quiet --zone="$zone" --remove-rich-rule="$rule"
      ;;
    ufw) read -r -a words <<<"$zone $rule" && ufw delete allow "${words[@]}" >/dev/null ;;
    nft) FILTER=$(grep -vxF -- "$zone $rule" <<<"$FILTER") || true ;;
  esac </dev/null
}
