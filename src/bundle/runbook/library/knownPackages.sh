# can_install NAME: whether the package manager knows where the package is; nothing is downloaded but its own lists.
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

# need_packages HINT COMES NAME...: each is there, can be had, or comes with a repository that 10-packages.sh switches on, for
# which the line of shell COMES looks.
need_packages() {
  local hint=$1 comes=$2 name missing=
  shift 2
  for name in "$@"; do
    has_packages "$name" || can_install "$name" || missing+=" $name"
  done
  [ -n "$missing" ] || return 0
  if [ -n "$comes" ] && bash -c "$comes" >/dev/null 2>&1; then
    say "  10-packages.sh switches on the repository of:$missing"
    return 0
  fi
  fail "the package manager does not know:$missing. ${hint:-Refresh its lists (apt-get update, dnf makecache, zypper refresh); if that does not help, switch on the repository that has them}"
}
