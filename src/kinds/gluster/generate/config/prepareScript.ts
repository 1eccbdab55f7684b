import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteFstab } from '#formats/fstab/quoteFstab.ts';
import { quoteShell } from '#formats/shell.ts';
import { hasOwnMount, type BrickPlace } from './brickPlaces.ts';
import { NEED_CERTIFICATES } from './certificates.ts';

/**
 * With `nofail`, a server boots although one of its disks is bad. That is safe, because a brick starts only on a directory
 * that has the ID of its volume (glusterfs, posix-common.c). glusterd must still wait for the good disks.
 */
const AT_BOOT = ['nofail', 'x-systemd.before=glusterd.service'];

/** The fstab(5) line of a brick's filesystem. */
export function brickFstabLine(place: BrickPlace): ConfigLine {
  const { brick, device, mountPoint } = place;
  const format = brick.format ?? 'xfs';
  const options = [brick.accessTimes ?? 'noatime', ...(format === 'xfs' ? ['inode64'] : []), ...AT_BOOT].join(',');
  // Only ext4 is checked at boot. XFS and Btrfs recover from their logs.
  const pass = format === 'ext4' ? 2 : 0;
  return {
    text: `${quoteFstab(device)} ${quoteFstab(mountPoint)} ${format} ${options} 0 ${pass}`,
    elementIds: idsOf(place),
  };
}

/**
 * The script that creates and mounts a host's bricks, by default as subdirectories on XFS with 512-byte inodes (Gluster docs, Formatting and
 * mounting bricks). It is safe to rerun. It formats a disk only if blkid(8) finds it empty.
 * With disks as arguments, it only formats those disks.
 */
export function prepareScript(places: readonly BrickPlace[], serverId: ElementId): readonly ConfigLine[] {
  return [
    ...linesOf(HEAD, serverId),
    ...places.flatMap((place) => linesOf(makeCommand(quoteShell(place.device), place), ...idsOf(place))),
    ...linesOf('\n[ "$#" -eq 0 ] || exit 0', serverId),
    ...places.flatMap((place) => {
      const { brick, device, mountPoint } = place;
      const [disk = '', parent = '', directory] = [device, mountPoint, brick.path].map(quoteShell);
      const mount = `\nmount_brick ${disk} ${parent} ${quoteShell(brickFstabLine(place).text)}${growInodes(parent, place)}`;
      return linesOf(`${hasOwnMount(place) ? mount : ''}\nmkdir -p ${directory}`, ...idsOf(place));
    }),
    ...(places.some(({ isEncrypted }) => isEncrypted) ? linesOf(NEED_CERTIFICATES, serverId) : []),
    ...linesOf('\nsystemctl enable --now glusterd', serverId),
  ];
}

function idsOf({ brick }: BrickPlace): readonly ElementId[] {
  return brick.backingId === undefined ? [brick.id] : [brick.id, brick.backingId];
}

/** The call that formats the disk (mkfs.xfs(8), mkfs.ext4(8), mkfs.btrfs(8)). */
function makeCommand(disk: string, { brick, inodeShare, stripe }: BrickPlace): string {
  if (brick.format === 'ext4') return `make_fs ${disk} ext4`;
  if (brick.format === 'btrfs') return `make_fs ${disk} btrfs`;
  const inodes = `size=${brick.inodeSize ?? '512'}${inodeShare === undefined ? '' : `,maxpct=${inodeShare}`}`;
  return `make_fs ${disk} xfs -i ${inodes}${stripe ? ` -d su=${stripe.unit}k,sw=${stripe.width}` : ''}`;
}

/** Sets the inode percentage of an existing, mounted filesystem without reformatting it (xfs_growfs(8), -m). */
function growInodes(parent: string, { brick, inodeShare }: BrickPlace): string {
  const isXfs = (brick.format ?? 'xfs') === 'xfs';
  return isXfs && inodeShare !== undefined ? `\nxfs_growfs -m ${inodeShare} ${parent} >/dev/null` : '';
}

const HEAD = `#!/bin/bash
# Creates the bricks of this host. Safe to run again. If disks are passed as arguments, it only formats those disks.
# Existing data is never overwritten. If it is no longer needed, wipe the disk first.
set -euo pipefail
WANTED=" $* "

# make_fs DISK TYPE OPTION...
make_fs() {
  local disk=$1 type=$2 found rc=0
  shift 2
  [ "$WANTED" = '  ' ] || [[ $WANTED = *" $disk "* ]] || return 0
  [ -b "$disk" ] || { echo "$disk is not a block device" >&2; exit 1; }
  if findmnt -rn -S "$disk" >/dev/null; then
    echo "$disk is mounted; skipped"
    return
  fi
  # blkid exits with status 2 for both an unreadable disk and an empty one.
  head -c 1 "$disk" >/dev/null 2>&1 || { echo "$disk cannot be read" >&2; exit 1; }
  found=$(blkid -p -o export "$disk") || rc=$?
  if grep -qx "TYPE=$type" <<<"$found"; then
    echo "$disk already contains \${type^^}; skipped"
  elif [ "$rc" -eq 2 ] && [ -z "$found" ]; then
    "mkfs.$type" "$@" "$disk"
  else
    echo "$disk is not empty. Check its contents. Erase it with wipefs only if the data is no longer needed" >&2
    exit 1
  fi
}

mount_brick() {
  local disk=$1 parent=$2 line=$3
  mkdir -p "$parent"
  grep -qxF -- "$line" /etc/fstab || printf '%s\\n' "$line" >>/etc/fstab
  mountpoint -q "$parent" || mount "$parent"
  mountpoint -q "$parent" || { echo "$disk is not mounted on $parent" >&2; exit 1; }
}
`;
