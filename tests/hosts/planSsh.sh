#!/bin/sh
# Stands in for ssh(1) among the hosts of planHosts.sh, and logs each command. With a file /shared/dead-HOST, a login hangs.
set -eu
folder=${0%/*}
[ -d "$folder/roots/$1" ] || { echo "no host has the name $1" >&2; exit 255; }
[ ! -e "$folder/shared/dead-$1" ] || exec sleep 120
printf 'ssh %s %s\n' "$1" "$2" >>"$folder/shared/log"
# shellcheck disable=SC2016
exec unshare --uts --root "$folder/roots/$1/root" env -i HOME=/root LC_ALL=C.UTF-8 CIB_file=/shared/cib.xml \
  PATH=/shared/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -c 'hostname "$1" && eval "$2"' sh "$1" "$2"
