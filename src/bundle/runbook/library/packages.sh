POLICY=/usr/sbin/policy-rc.d

# forbid_starts: until this script ends, packages neither start nor restart services (invoke-rc.d(8), exit status 101). The
# host's own policy may allow them, so it is set aside and restored afterwards, also after a run that was killed.
forbid_starts() {
  allow_starts
  trap allow_starts EXIT
  if [ -e "$POLICY" ] || [ -L "$POLICY" ]; then mv "$POLICY" "$POLICY.during-quorate"; fi
  printf '#!/bin/sh\n# Temporary policy of Quorate\nexit 101\n' >"$POLICY"
  chmod 755 "$POLICY"
}

allow_starts() {
  if grep -qsx '# Temporary policy of Quorate' "$POLICY"; then rm "$POLICY"; fi
  if [ -e "$POLICY.during-quorate" ] || [ -L "$POLICY.during-quorate" ]; then mv "$POLICY.during-quorate" "$POLICY"; fi
}

# A killed run may have left its policy behind, even though every package is installed.
if [ "$(id -u)" -eq 0 ]; then allow_starts; fi

# install_packages NAME...: installs packages without starting or restarting services, which are not configured yet.
install_packages() {
  local rc=0
  if command -v apt-get >/dev/null; then
    forbid_starts
    apt-get update -q
    DEBIAN_FRONTEND=noninteractive apt-get install -y -q "$@" || rc=$?
  elif command -v dnf >/dev/null; then
    dnf install -y "$@" || rc=$?
  elif command -v zypper >/dev/null; then
    zypper --non-interactive install "$@" || rc=$?
  else
    fail "no supported package manager found. Install these packages manually: $*"
  fi
  [ "$rc" -eq 0 ] || fail "not all packages could be installed"
}
