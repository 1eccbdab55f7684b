# Without firewalld or ufw, an nftables table restricts the ports of the design. It has no rule for any other port, and
# leaves all other tables alone (nft(8)). The file is loaded in one transaction.
FILTER_FILE=/etc/quorate/ports.nft
FILTER_UNIT=quorate-ports.service

# restrict_ports PORTS/PROTOCOL...: closes the ports to all sources but those of open_port. Of TCP, only new connections are
# dropped, because the port of an outgoing connection can be in the same range.
restrict_ports() {
  local port new
  [ "$FIREWALL" = nft ] || return 0
  for port in "$@"; do
    new=''
    [ "${port#*/}" != tcp ] || new=' tcp flags & (syn | ack) == syn'
    add_to_filter "closed ${port#*/} dport ${port%/*}$new drop"
  done
  say "  closed to all other hosts: $*"
}

# need_firewall_for PORTS: exits unless a firewall is active. It is for ports that cannot be closed, because not all their clients are known.
need_firewall_for() {
  [ "$FIREWALL" != nft ] ||
    need_consent open-ports "no firewall is active, so every host could reach $1. Not all their clients are known, so the plan cannot close them. Start firewalld or ufw, and allow the clients that the design lacks"
}

# add_to_filter RULE: the rule starts with its chain. It takes effect with load_filter.
add_to_filter() {
  want_rule "nft $1"
  record_rule "nft $1"
  grep -qxF -- "$1" <<<"$FILTER" || FILTER+=${FILTER:+$'\n'}$1
}

# ssh_ports: prints the ports on which SSH listens, or will listen after a restart.
ssh_ports() {
  {
    echo 22
    sshd -T | awk '$1 == "port" || $1 == "listenaddress" { print $2 }' || true
    ss -Hltnp | awk '/"sshd"/ { print $4 }' || true
    systemctl show --property=Listen ssh.socket sshd.socket | awk '/[(]Stream[)]/ { print $1 }' || true
  } 2>/dev/null | sed 's/.*[:=]//' | grep -xE '[0-9]+' | sort -nu | paste -sd,
}

filter_text() {
  say "# Written by Quorate. Change the design instead of this file.
table inet quorate
delete table inet quorate
table inet quorate {
  chain allowed { }
  chain closed { }
  chain input {
    type filter hook input priority 0; policy accept;
    iif lo accept
    tcp dport { $(ssh_ports) } accept
    jump allowed
    jump closed
  }
}"
  awk '{ print "add rule inet quorate " $0 }' <<<"$FILTER"
}

# The unit follows nftables.service, which flushes all tables when it is started or reloaded.
filter_unit() {
  say "[Unit]
Description=Restrict the ports of the Quorate design
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target
After=local-fs-pre.target nftables.service
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=$1 -f $FILTER_FILE
ExecReload=$1 -f $FILTER_FILE

[Install]
WantedBy=multi-user.target nftables.service"
}

# load_filter: puts the rules into effect, now and at every boot. Removes the table if it has nothing to close.
load_filter() {
  local text unit=/etc/systemd/system/$FILTER_UNIT
  if [ "$FIREWALL" != nft ] || ! grep -q '^closed ' <<<"$FILTER"; then
    [ -e "$FILTER_FILE" ] || return 0
    systemctl disable --now "$FILTER_UNIT"
    nft 'add table inet quorate; delete table inet quorate'
    rm -f "$unit" "$FILTER_FILE"
    return 0
  fi
  command -v nft >/dev/null || install_packages nftables
  text=$(filter_text)
  nft -f - <<<"$text" || fail 'nftables cannot restrict the ports. Start firewalld or ufw, or choose "Filtered elsewhere" for this server in the design'
  write_if_changed "$FILTER_FILE" "$text"
  write_if_changed "$unit" "$(filter_unit "$(command -v nft)")"
  reload_units
  systemctl enable --now "$FILTER_UNIT"
}

# need_filter: closes the ports of a previous design. Exits unless a firewall is active, or the table is loaded and will be after a reboot.
need_filter() {
  close_left_ports
  detect_firewall
  [ "$FIREWALL" = nft ] || return 0
  # A plan does not restrict the ports that were in use before it.
  if [ ! -e "$STATE/$DESIGN/20-network-firewall.sh" ] && [ ! -e "$FILTER_FILE" ] && last_plan >/dev/null; then return 0; fi
  { nft list chain inet quorate closed | grep -w drop && systemctl is-enabled "$FILTER_UNIT"; } >/dev/null 2>&1 ||
    fail 'no firewall restricts the ports of this host. Run 20-network-firewall.sh again'
}
