# is_disabled UNIT: succeeds unless systemd starts the unit at boot. A unit that is not installed counts as disabled.
is_disabled() { [ "$(systemctl is-enabled "$1" 2>/dev/null)" != enabled ]; }

# is_enabled_and_active UNIT
is_enabled_and_active() { systemctl is-enabled --quiet "$1" && systemctl is-active --quiet "$1"; }

# need_disabled UNIT
need_disabled() {
  is_disabled "$1" || fail "$1 is enabled, so systemd starts it at boot outside the cluster: run systemctl disable $1 (without --now)"
}

# need_stopped UNIT
need_stopped() { ! systemctl is-active --quiet "$1" || fail "$1 is running. Stop it so that its data does not change during the migration"; }

# allows_start_of UNIT SECONDS: succeeds unless systemd would abort the start of the unit earlier. UNIT may be a template.
allows_start_of() {
  systemctl show --property=TimeoutStartUSec "${1/@./@any.}" | awk -F '[= ]' -v wanted="$2" '
    { for (at = 2; at <= NF; at++) limit += $at * ($at ~ /[mu]s$/ ? 0.001 : $at ~ /[0-9]s$/ ? 1 : $at ~ /min$/ ? 60 : 3600) }
    /infinity/ { limit = 0 }
    END { exit !(limit == 0 || limit >= wanted) }'
}

# need_start_timeout UNIT SECONDS
need_start_timeout() {
  systemctl daemon-reload
  allows_start_of "$1" "$2" || fail "another drop-in limits the start of $1 to less than $2 s. Check systemctl cat $1"
}

# accepts_connections IP PORT...: one open port is enough.
accepts_connections() {
  local port
  for port in "${@:2}"; do
    if timeout 5 bash -c ": </dev/tcp/$1/$port"; then return 0; fi
  done
  return 1
}

# need_listener unit|address SERVICE SETTING IP PORT...: connects to the service if this host has its active unit or its address.
need_listener() {
  local ports=${*:5}
  if case $1 in unit) ! systemctl is-active --quiet "$2" ;; *) [ -z "$(ip -o address show to "$4")" ] ;; esac; then
    say "  $2 is not running on this host"
  elif ! wait_for 30 "accepts_connections $4 $ports" "a connection to $4, port ${ports// / or }"; then
    fail "$2 is running but accepts no connections on $4, port ${ports// / or }. Check ss -ltn and $3, then restart the service"
  fi
}

# is_active UNIT
is_active() { systemctl is-active --quiet "$1"; }
