# firewalld rules belong to zones (firewalld.zones(5)); ufw(8) has a single list. Each rule is recorded in the state folder,
# so that a changed design removes its own rules and no others.

# detect_firewall: detects the active firewall and reads its existing rules.
detect_firewall() {
  local zone
  FIREWALL=none ZONES='' RULES='' WANTED='' OPENED=$STATE/$DESIGN/ports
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

# open_port PROTOCOL PORTS FROM WHY: FROM is an address, a subnet or "all".
open_port() {
  local protocol=$1 ports=$2 from=$3 why=$4 family=ipv4 rule zone
  case $from in *:*) family=ipv6 ;; esac
  case $FIREWALL in
    firewalld)
      rule="port port=\"$ports\" protocol=\"$protocol\" accept"
      [ "$from" = all ] || rule="family=\"$family\" source address=\"$from\" $rule"
      for zone in $ZONES; do
        WANTED+="firewalld $zone rule $rule"$'\n'
        open_in_zone "$zone" "rule $rule"
      done
      ;;
    ufw)
      if [ "$protocol" = sctp ]; then
        # ufw(8) does not support SCTP rules.
        say "  make sure that /etc/ufw/before.rules contains this rule before COMMIT: -A ufw-before-input -p sctp -s $from --dport $ports -j ACCEPT ($why)"
        return 0
      fi
      [ "$from" != all ] || from=any
      rule="proto $protocol from $from to any port ${ports/-/:}"
      WANTED+="ufw $rule"$'\n'
      open_in_ufw "$rule"
      ;;
    *)
      say "  neither firewalld nor ufw is active: manually allow $protocol port $ports from $from ($why)"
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

# record_rule LINE: records an added rule, as "firewalld ZONE RULE" or "ufw RULE".
record_rule() { grep -qxsF -- "$1" "$OPENED" || printf '%s\n' "$1" >>"$OPENED"; }

# close_ports: removes recorded rules that are no longer needed. Running services can need them until the bundle is fully applied.
close_ports() {
  local line
  rm -f "$OPENED-left"
  [ -s "$OPENED" ] || return 0
  : >"$OPENED.part"
  while read -r line; do
    if [ "${line%% *}" = "$FIREWALL" ] && ! grep -xF -- "$line" <<<"$WANTED" >/dev/null; then
      if ! ended 80-verify.sh; then
        say "  no longer needed: $line. To close it, run this script again after 80-verify.sh has completed"
        printf '%s\n' "$line" >>"$OPENED-left"
      elif close_one "$line"; then
        say "  closed: $line"
        continue
      else
        caution "could not close: $line"
      fi
    fi
    printf '%s\n' "$line" >>"$OPENED.part"
  done <"$OPENED"
  mv "$OPENED.part" "$OPENED"
}

# close_one LINE: removes a recorded rule.
close_one() {
  local tool zone rule words
  read -r tool zone rule <<<"$1"
  if [ "$tool" = firewalld ]; then
    firewall-cmd --quiet --permanent --zone="$zone" --remove-rich-rule="$rule" &&
      firewall-cmd --quiet --zone="$zone" --remove-rich-rule="$rule"
  else
    read -r -a words <<<"$zone $rule"
    ufw delete allow "${words[@]}" >/dev/null
  fi </dev/null
}

warn_of_left_ports() {
  [ ! -s "$STATE/$DESIGN/ports-left" ] ||
    caution 'ports from a previous design are still open. After this script completes, run 20-network-firewall.sh again to close them'
}
