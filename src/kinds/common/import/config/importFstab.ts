import type { FstabEntry } from '../../../../formats/fstab/parseFstab.ts';
import { quoted } from '../../../../formats/config/source.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Mount, type Server } from '../../model/elements/index.ts';
import type { ImportContext } from './context.ts';
import type { HostDocument } from '../../../../import/config/documents.ts';
import { addMount, isBindMount } from './addMount.ts';

const VIRTUAL =
  /^(?:proc|sysfs|devpts|devtmpfs|tmpfs|ramfs|debugfs|securityfs|configfs|cgroup2?|hugetlbfs|usbfs|swap|efivarfs|mqueue)$/;
const SYSTEM_PATH = /^\/(?:boot(?:\/.*)?|efi|usr|tmp|var(?:\/(?:log(?:\/audit)?|tmp|crash))?|\.snapshots)\/?$/;
const LOCAL_TYPES = /^(?:ext[234]|xfs|gfs2|ocfs2|auto)$/;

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
      if (
        VIRTUAL.test(fsType) ||
        (SYSTEM_PATH.test(target) && !fsType.startsWith('nfs')) ||
        scope.storage.isTaken(document, entry)
      )
        continue;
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
  if (isBindMount(entry) || !isDevice || !LOCAL_TYPES.test(fsType)) {
    draft.report(
      at,
      `The mount of ${quoted(target)} was not imported: a design has no ${isBindMount(entry) ? 'bind mounts' : `filesystem of type ${quoted(fsType)} on ${quoted(source)}`}.`,
    );
    return;
  }
  const shared = devices.findShared(server, source, at);
  if (!shared && source.startsWith('/dev/drbd')) {
    addMount(scope, entry, [server], undefined);
    draft.report(
      at,
      `No given file defines ${quoted(source)}, so ${target} has no source. Add the .res file of its resource.`,
    );
    return;
  }
  const device = shared ?? { storage: devices.disk(server, source, at) };
  const filesystem = devices.filesystem(device, fsType, at);
  const mount = addMount(scope, entry, [server], filesystem);
  // One fstab does not show which other hosts mount it.
  if (isClusterFilesystem(filesystem)) draft.markUnknown(filesystem, 'journals');
  storage.connect(device.storage, [server], at);
  for (const provider of storage.providers)
    provider.mounted?.({ document, entry, server, mount, storage: device.storage });
}
