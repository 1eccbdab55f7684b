# Usage: IMAGE FILE...
# Installs kernel modules and packages that the user supplies into an image. Runs in mount, PID and UTS namespaces of its own.
# shellcheck shell=bash
set -euo pipefail
export LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive
root=$1.root packages=()
mkdir -p "$root"
mount -o loop,nobarrier "$1" "$root"
mount -t proc proc "$root/proc"
mount -t tmpfs lab "$root/tmp"
mount --bind /dev "$root/dev"
for file in /etc/hosts /etc/resolv.conf; do mount --bind -o ro "$file" "$root$file"; done
kernel=$(ls "$root/lib/modules")
for file in "${@:2}"; do
  name=${file##*/}
  cp "$file" "$root/tmp"
  if [[ $name == *.deb ]]; then
    packages+=("/tmp/$name")
  elif [[ $(chroot "$root" modinfo -F vermagic "/tmp/$name") == "$kernel "* ]]; then
    install -D -m 644 "$file" "$root/lib/modules/$kernel/updates/$name"
  else
    echo "$name was not built for the kernel of the guests, which is $kernel." >&2
    exit 1
  fi
done
if [ "${#packages[@]}" -gt 0 ]; then
  install /dev/stdin "$root/usr/sbin/policy-rc.d" <<<$'#!/bin/sh\nexit 101'
  chroot "$root" apt-get update -q
  chroot "$root" apt-get install -y -q --allow-downgrades "${packages[@]}"
  rm "$root/usr/sbin/policy-rc.d"
fi
chroot "$root" depmod "$kernel"
umount --recursive "$root"
