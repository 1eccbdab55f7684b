# Builds the disk images of the lab. Runs in mount, PID and UTS namespaces of its own, so nothing stays mounted.
#   base IMAGE SUITE           a minimal Debian system; also writes IMAGE.kernel and IMAGE.initrd
#   add IMAGE PACKAGE...       installs packages into an image as 10-packages.sh does
# shellcheck shell=bash
set -euo pipefail
export LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive
action=$1 image=$2
shift 2
root=$image.root
mkdir -p "$root"
hostname lab

# Installs with the recommended packages, and starts no service. Scripts that sync only slow the build down.
install_packages() {
  mount -t proc proc "$root/proc"
  mount -t sysfs -o ro sysfs "$root/sys"
  mount --bind /dev "$root/dev"
  mount --bind -o ro /etc/hosts "$root/etc/hosts"
  mount --bind -o ro /etc/resolv.conf "$root/etc/resolv.conf"
  printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
  chmod 755 "$root/usr/sbin/policy-rc.d"
  chroot "$root" apt-get update -q
  INITRD=No chroot "$root" eatmydata apt-get install -y -q "$@"
  chroot "$root" apt-get clean
  rm "$root/usr/sbin/policy-rc.d"
}

# The initramfs holds BusyBox and the modules for the root filesystem. Each guest appends its own /init.
write_boot_files() {
  local version work=$root/tmp/initrd module name
  version=$(ls "$root/lib/modules")
  mkdir -p "$work"/{bin,dev,proc,root,modules}
  cp "$(chroot "$root" sh -c 'command -v busybox' | sed "s|^|$root|")" "$work/bin/busybox"
  for module in $(chroot "$root" modprobe -S "$version" -a --show-depends virtio_pci virtio_blk virtio_net virtio_rng crc32c_generic ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
    name=$(basename "$module" .xz)
    xz --decompress --force --stdout "$root$module" >"$work/modules/$name"
    echo "$name" >>"$work/modules/order"
  done
  (cd "$work" && find . | bin/busybox cpio -o -H newc) >"$image.initrd"
  rm -r "$work"
  cp "$root/boot/vmlinuz-$version" "$image.kernel"
}

if [ "$action" = base ]; then
  truncate -s 8G "$image"
  mke2fs -q -t ext4 "$image"
  mount -o loop,nobarrier "$image" "$root"
  mmdebstrap --variant=important --include=busybox-static,dbus,eatmydata,initramfs-tools,openssh-server \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*/*.gz' "$1" "$root"
  printf '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n' >"$root/etc/hosts"
  : >"$root/etc/resolv.conf"
  # QEMU loads the kernel itself, so an initramfs in the guest would never be used.
  sed -i 's/^update_initramfs=.*/update_initramfs=no/' "$root/etc/initramfs-tools/update-initramfs.conf"
  install_packages --no-install-recommends linux-image-amd64
  write_boot_files
else
  mount -o loop,nobarrier "$image" "$root"
  install_packages "$@"
fi
umount --recursive "$root"
rmdir "$root"
