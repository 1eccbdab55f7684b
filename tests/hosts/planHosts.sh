#!/bin/bash
# Process 1 of new mount, network, hostname and process namespaces. Each host gets a root in FOLDER/roots: a layer of memory over
# the real root, with FOLDER/shared as /shared.
set -eu
folder=$1
shift
mount --make-rprivate /
hostname workstation
mount -t tmpfs roots "$folder/roots"
for host in "$@"; do
  mkdir -p "$folder/roots/$host"/{upper,work,root}
  cd "$folder/roots/$host"
  mount -t overlay -o "lowerdir=/,upperdir=$PWD/upper,workdir=$PWD/work" root root
  cd root
  mkdir -p shared
  mount --bind "$folder/shared" shared
  mount -t proc -o ro proc proc
  for directory in dev run tmp; do mount -t tmpfs "$directory" "$directory"; done
  cp -a /dev/{null,zero,urandom} dev
  mkdir dev/shm
  ln -s /proc/self/fd dev/fd
  ln -s /proc/self/fd/0 dev/stdin
  rm -rf etc/{hosts,fstab,exports,os-release,resolv.conf,drbd.conf,drbd.d,corosync,pacemaker,quorate} var/lib/quorate
done
touch "$folder/ready"
# The namespaces end with the test, which holds standard input open.
exec cat
