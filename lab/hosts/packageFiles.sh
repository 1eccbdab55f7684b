# Usage: IMAGE ARCHIVE PACKAGE...
# Writes a tar archive with the installed version of each package, and of all packages that are built from the same source, as a
# security update would replace them. Runs in a mount namespace of its own, and does not change the image.
# shellcheck shell=bash
set -euo pipefail
export LC_ALL=C.UTF-8
image=$1 archive=$2
shift 2
root=$(mktemp -d)
trap 'umount --recursive "$root"; rmdir "$root"' EXIT
mount -o loop,ro,noload "$image" "$root"
mount -t tmpfs lab "$root/tmp"
mount --bind /dev "$root/dev"
mount --bind -o ro /etc/hosts "$root/etc/hosts"
mount --bind -o ro /etc/resolv.conf "$root/etc/resolv.conf"
# shellcheck disable=SC2016
mapfile -t versions < <(awk 'NR == FNR { wanted[$1]; next } $1 in wanted && $3 == "installed" { print $2 }' \
  <(chroot "$root" dpkg-query -W -f '${source:Package}\n' "$@") \
  <(chroot "$root" dpkg-query -W -f '${source:Package} ${Package}=${Version} ${db:Status-Status}\n'))
chroot "$root" env --chdir=/tmp apt-get -q -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= download "${versions[@]}"
(cd "$root/tmp" && tar --create ./*.deb) >"$archive.$$"
mv "$archive.$$" "$archive"
