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
