# has_packages NAME...
has_packages() {
  local name
  for name in "$@"; do
    if command -v dpkg-query >/dev/null; then
      [ "$(dpkg-query -W -f '${db:Status-Status}' "$name" 2>/dev/null)" = installed ] || return 1
    else
      rpm -q --whatprovides "$name" >/dev/null 2>&1 || return 1
    fi
  done
}

# can_install NAME: succeeds if the package is available. Only repository metadata is downloaded.
can_install() {
  if command -v apt-cache >/dev/null; then
    apt-cache policy "$1" 2>/dev/null | grep 'Candidate: [^(]' >/dev/null
  elif command -v dnf >/dev/null; then
    dnf -q repoquery --whatprovides "$1" 2>/dev/null | grep . >/dev/null
  elif command -v zypper >/dev/null; then
    zypper --non-interactive --quiet search --provides --match-exact "$1" >/dev/null 2>&1
  else
    return 1
  fi
}

# need_packages HINT COMES NAME...: requires each package to be installed, available, or provided by a repository that
# 10-packages.sh enables. The shell command COMES tests for that repository.
need_packages() {
  local hint=$1 comes=$2 name missing=
  shift 2
  for name in "$@"; do
    has_packages "$name" || can_install "$name" || missing+=" $name"
  done
  [ -n "$missing" ] || return 0
  if [ -n "$comes" ] && bash -c "$comes" >/dev/null 2>&1; then
    say "  10-packages.sh will enable the repository for:$missing"
    return 0
  fi
  fail "the package manager cannot find:$missing. ${hint:-Refresh the package lists (apt-get update, dnf makecache, zypper refresh). If that does not help, enable the repository that provides the packages}"
}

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

# ensure_packages NAME...
ensure_packages() {
  # A killed run may have left its policy behind, even though every package is installed.
  allow_starts
  has_packages "$@" || install_packages "$@"
  has_packages "$@" || fail 'a package is missing'
}
