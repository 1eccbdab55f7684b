import { isA } from '../../../../core/model/element.ts';
import type { FstabEntry } from '../../../../formats/fstab/parseFstab.ts';
import { quoted } from '../../../../formats/config/source.ts';
import { candidateServersOf, isClusterFilesystem, Mount, type Server } from '../../index.ts';
import { Volume } from '../../../drbd/index.ts';
import { Lun } from '../../../san/index.ts';
import type { ImportContext } from './context.ts';
import { logicalVolumeAt } from './devices.ts';
import type { HostDocument } from '../../../../import/config/documents.ts';
import { setPrimaries, type ImportedResource } from '../../../drbd/import/config/importedResource.ts';
import { addMount, isBindMount } from './addMount.ts';
import type { RemoteStorage } from './remoteStorage.ts';

const VIRTUAL =
  /^(?:proc|sysfs|devpts|devtmpfs|tmpfs|ramfs|debugfs|securityfs|configfs|cgroup2?|hugetlbfs|usbfs|swap|efivarfs|mqueue)$/;
const SYSTEM_PATH = /^\/(?:boot(?:\/.*)?|efi|usr|tmp|var(?:\/(?:log(?:\/audit)?|tmp|crash))?|\.snapshots)\/?$/;
const LOCAL_TYPES = /^(?:ext[234]|xfs|gfs2|ocfs2|auto)$/;

/** What else the import of fstab entries needs. */
export interface FstabScope extends ImportContext {
  readonly remote: RemoteStorage;
  readonly drbd: readonly ImportedResource[];
  /** Whether an entry or a machine is already represented by another element. */
  isTaken(document: HostDocument, entry: FstabEntry): boolean;
}

/** Imports the entries of each fstab as mounts, with the disks and filesystems under them. */
export function importFstab(scope: FstabScope): void {
  const { draft, documents, hosts } = scope;
  const managed = new Map(
    draft.all(Mount).flatMap((mount) => candidateServersOf(mount).map((id) => [`${id} ${mount.path}`, mount])),
  );
  const resources = new Map(scope.drbd.map((imported) => [imported.resource.id, imported]));
  const seen = new Set<string>();
  for (const document of documents('fstab')) {
    for (const entry of document.content) {
      const { target, fsType, options, at } = entry;
      if (
        VIRTUAL.test(fsType) ||
        (SYSTEM_PATH.test(target) && !fsType.startsWith('nfs')) ||
        scope.isTaken(document, entry)
      )
        continue;
      const server = hosts.of(document);
      const mount = managed.get(`${server.id} ${target}`);
      // The same file may have been given twice.
      const key = `${server.id} ${entry.source} ${target}`;
      if (seen.has(key)) continue;
      seen.add(key);
      if (!mount) importEntry(scope, server, entry, { document, resources });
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

function importEntry(
  scope: FstabScope,
  server: Server,
  entry: FstabEntry,
  {
    document,
    resources,
  }: { readonly document: HostDocument<'fstab'>; readonly resources: ReadonlyMap<string, ImportedResource> },
): void {
  const { draft, devices, remote } = scope;
  const { source, target, fsType, options, at } = entry;
  const onNetwork = remote.find(entry, [server]);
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
  remote.connect(device.storage, [server], at);
  const imported = isA(Volume, device.storage) ? resources.get(device.storage.resourceId) : undefined;
  if (imported?.resource.mode === 'single-primary' && !options.includes('noauto'))
    setPrimaries(draft, imported, [server], at);
  if (
    !options.includes('_netdev') &&
    !options.includes('noauto') &&
    mayBeIscsi(scope, document, entry, isA(Lun, device.storage))
  ) {
    draft.mistake(
      mount,
      'san/mount-without-netdev',
      at,
      `${server.name} has an iSCSI initiator and mounts ${source} without _netdev. If that is an iSCSI device, the boot waits for it before the network is up.`,
    );
  }
}

/** A device-mapper device on a host with an initiator, unless it is in the volume group of the root filesystem or lsblk lists it as local. */
function mayBeIscsi(
  { documents, devices, hosts }: FstabScope,
  document: HostDocument<'fstab'>,
  { source }: FstabEntry,
  isLun: boolean,
): boolean {
  if (!documents('initiator').some(({ machine }) => machine === document.machine)) return false;
  const root = logicalVolumeAt(document.content.find(({ target }) => target === '/')?.source ?? '');
  const isUnlisted = devices.listedOn(hosts.of(document)).length === 0;
  return isLun || (isUnlisted && source.startsWith('/dev/mapper/') && logicalVolumeAt(source)?.group !== root?.group);
}
