import type { FstabEntry } from '#formats/fstab/parseFstab.ts';
import { leaveOut, quoted } from '#formats/config/source.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Mount, type Server } from '../../model/elements/index.ts';
import type { ImportContext } from './context.ts';
import type { HostDocument } from '#import/config/documents.ts';
import { addMount, externalMessage, isBindMount } from './addMount.ts';

const VIRTUAL =
  /^(?:proc|sysfs|devpts|devtmpfs|tmpfs|ramfs|debugfs|securityfs|configfs|cgroup2?|hugetlbfs|usbfs|swap|efivarfs|mqueue)$/;
const SYSTEM_PATH = /^\/(?:boot(?:\/.*)?|efi|usr|tmp|var(?:\/(?:log(?:\/audit)?|tmp|crash))?|\.snapshots)\/?$/;
const LOCAL_TYPES = /^(?:ext[234]|xfs|gfs2|ocfs2|auto)$/;
/** Removable media, and filesystems that only show data from elsewhere on the same host. */
const NO_STORAGE = /^(?:iso9660|udf|squashfs|overlay|autofs|binfmt_misc|rpc_pipefs|nfsd|none)(?:,|$)/;
/** The network filesystems that a design lacks, by the type that `mount` prints. */
const EXTERNAL_TYPES = /^(?:cifs|smb3|ceph|fuse\.(?:ceph(?:-fuse)?|sshfs)|lustre|gpfs|beegfs)$/;

/** Imports the entries of each fstab as mounts, with the disks and filesystems under them. */
export function importFstab(scope: ImportContext): void {
  const { draft, documents, hosts } = scope;
  const managed = new Map(
    draft.all(Mount).flatMap((mount) => candidateServersOf(mount).map((id) => [`${id} ${mount.path}`, mount])),
  );
  const seen = new Set<string>();
  for (const document of documents('fstab')) {
    for (const entry of document.content) {
      const { target, fsType, options, at } = entry;
      if (scope.storage.isTaken(document, entry)) continue;
      if (VIRTUAL.test(fsType) || (SYSTEM_PATH.test(target) && !fsType.startsWith('nfs'))) {
        leaveOut(draft.report, entry, 'A design has no virtual filesystems, swap or system mounts.', 'detail');
        continue;
      }
      const server = hosts.of(document);
      const mount = managed.get(`${server.id} ${target}`);
      // The same file may have been given twice.
      const key = `${server.id} ${entry.source} ${target}`;
      if (seen.has(key)) continue;
      seen.add(key);
      if (!mount) importEntry(scope, server, entry, document);
      else if (!options.includes('noauto')) {
        draft.mistake(
          mount,
          'cluster/mount-also-in-fstab',
          at,
          `The cluster manages ${target}, but ${server.name} also mounts it at boot.`,
        );
      }
    }
  }
  importMountLists(scope);
}

/** Imports the network and shared storage that `mount` lists, unless an fstab or a cluster accounts for it. */
function importMountLists(scope: ImportContext): void {
  const { draft, documents, hosts, devices, storage } = scope;
  if (documents('mount').length === 0) return;
  const known = new Set([
    ...draft.all(Mount).flatMap((mount) => candidateServersOf(mount).map((id) => `${id} ${mount.path}`)),
    ...documents('fstab').flatMap((document) =>
      document.content.map(({ target }) => `${hosts.findOf(document)?.id} ${target.replace(/(?<=.)\/$/, '')}`),
    ),
  ]);
  for (const document of documents('mount')) {
    const own = hosts.findOf(document);
    // `mount` lists a bind mount with the same source as the original mount.
    const sources = new Set(
      document.content.flatMap(({ source, target }) => (known.has(`${own?.id} ${target}`) ? source : [])),
    );
    for (const entry of document.content) {
      const { source, target, fsType, at } = entry;
      const shared = own && LOCAL_TYPES.test(fsType) ? devices.findShared(own, source, at) : undefined;
      const isStorage =
        shared !== undefined ||
        source.startsWith('/dev/drbd') ||
        /^(?:nfs4?|fuse\.glusterfs)$/.test(fsType) ||
        EXTERNAL_TYPES.test(fsType);
      if (!isStorage || storage.isTaken(document) || SYSTEM_PATH.test(target) || target === '/') {
        leaveOut(
          draft.report,
          entry,
          'From mount, only the data that a host has on network or shared storage is imported.',
          'detail',
        );
        continue;
      }
      if (sources.has(source)) continue;
      const server = hosts.of(document);
      if (known.has(`${server.id} ${target}`)) continue;
      sources.add(source);
      known.add(`${server.id} ${target}`);
      const onNetwork = storage.findRemote({ ...entry, isMounted: true }, [server]);
      const mount = addMount(scope, entry, [server], onNetwork ?? (shared && devices.filesystem(shared, fsType, at)));
      if (shared) storage.connect(shared.storage, [server], at);
      else if (!onNetwork) draft.setUnmanaged(mount, !source.startsWith('/dev/drbd'));
      const command =
        onNetwork || shared || EXTERNAL_TYPES.test(fsType) ? '/etc/fstab' : '/etc/fstab and the output of drbdadm dump';
      draft.report(
        at,
        `No given file mounts ${mount.path}, so only its current options were imported. Add ${command}.`,
      );
    }
  }
}

function importEntry(scope: ImportContext, server: Server, entry: FstabEntry, document: HostDocument<'fstab'>): void {
  const { draft, devices, storage } = scope;
  const { source, target, fsType, at } = entry;
  const onNetwork = storage.findRemote(entry, [server]);
  if (onNetwork) {
    addMount(scope, entry, [server], onNetwork);
    return;
  }
  const isDevice = /^(?:\/dev\/|(?:PART)?(?:UUID|LABEL)=)/.test(source);
  if (target === '/' && isDevice) {
    devices.disk(server, source, at, 'os');
    return;
  }
  const shared = isDevice ? devices.findShared(server, source, at) : undefined;
  const isModeled = shared !== undefined || (isDevice && LOCAL_TYPES.test(fsType));
  const isUnused = NO_STORAGE.test(fsType) || !target.startsWith('/') || (isDevice && entry.options.includes('noauto'));
  if (isBindMount(entry) || (!isModeled && isUnused)) {
    leaveOut(
      draft.report,
      entry,
      `The mount of ${quoted(target)} was not imported: a design has no ${isBindMount(entry) ? 'bind mounts' : `filesystem of type ${quoted(fsType)} on ${quoted(source)}`}.`,
    );
    return;
  }
  if (!shared && source.startsWith('/dev/drbd')) {
    addMount(scope, entry, [server], undefined);
    draft.report(
      at,
      `No given file defines ${quoted(source)}, so ${target} has no source. Add the .res file of its resource.`,
    );
    return;
  }
  if (!isModeled) {
    draft.setUnmanaged(addMount(scope, entry, [server], undefined), true);
    draft.report(at, externalMessage(entry));
    return;
  }
  const device = shared ?? { storage: devices.disk(server, source, at) };
  const filesystem = devices.filesystem(device, fsType, at);
  const mount = addMount(scope, entry, [server], filesystem);
  // The journal count is unknown, because one fstab does not show how many hosts mount the filesystem.
  if (isClusterFilesystem(filesystem)) draft.markUnknown(filesystem, 'journals');
  storage.connect(device.storage, [server], at);
  for (const provider of storage.providers)
    provider.mounted?.({ document, entry, server, mount, storage: device.storage });
}
