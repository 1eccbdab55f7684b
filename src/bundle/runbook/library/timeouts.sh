# allows_start_of UNIT SECONDS: succeeds unless systemd would abort the start of the unit earlier. UNIT may be a template.
allows_start_of() {
  systemctl show --property=TimeoutStartUSec "${1/@./@any.}" | awk -F '[= ]' -v wanted="$2" '
    { for (at = 2; at <= NF; at++) limit += $at * ($at ~ /[mu]s$/ ? 0.001 : $at ~ /[0-9]s$/ ? 1 : $at ~ /min$/ ? 60 : 3600) }
    /infinity/ { limit = 0 }
    END { exit !(limit == 0 || limit >= wanted) }'
}

# extend_start_of UNIT SECONDS: sets the start timeout in a drop-in (systemd.service(5), TimeoutStartSec).
extend_start_of() {
  local folder=/etc/systemd/system/$1.d
  (umask 022 && mkdir -p "$folder" && printf '[Service]\nTimeoutStartSec=%s\n' "$2" >"$folder/quorate-timeout.conf")
  remember "$folder/quorate-timeout.conf"
  systemctl daemon-reload
  allows_start_of "$1" "$2" || fail "another drop-in limits the start of $1 to less than $2 s. Check systemctl cat $1"
}
