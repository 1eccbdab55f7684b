#!/bin/sh
# Stands in for id(1) on a host that has the accounts of all packages. Each action of a plan calls it, so it avoids Bash.
case "$*" in
  -u) echo 0 ;;
  -[ug]' '*) echo 100 ;;
  *) exec /usr/bin/id "$@" ;;
esac
