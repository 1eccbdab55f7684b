import { leaveOut } from '#formats/config/source.ts';
import type { BlockDevice } from '#formats/host/parseLsblk.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import type { ImportContext } from './context.ts';
import { hostComparisons } from './hostComparisons.ts';
import { importFstab } from './importFstab.ts';
import { filesystemComparison, workloadComparisons } from './workloadComparisons.ts';

export { createContext, type ImportContext } from './context.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => ({
    mounts: () => {
      importFstab(context);
      importDisks(context);
    },
    finish: () => context.networks.finish(),
  }),
  comparisons: { hosts: hostComparisons, managers: [filesystemComparison], mounts: workloadComparisons },
};

/** Adds the disks that lsblk lists and that no other file has accounted for. */
function importDisks({ draft, documents, hosts, devices, storage }: ImportContext): void {
  for (const document of documents('lsblk')) {
    if (document.content.length === 0 || storage.isTaken(document)) continue;
    const server = hosts.of(document);
    const topOf = (device: BlockDevice): BlockDevice => (device.parent ? topOf(device.parent) : device);
    const used = new Set<string>();
    const system = new Set<string>();
    for (const device of document.content) {
      const { path, at, mountPoints } = device;
      if (devices.findDisk(server, path) ?? devices.findShared(server, path, at)) used.add(topOf(device).path);
      if (mountPoints.includes('/')) system.add(topOf(device).path);
    }
    for (const { path, type, parent, at } of document.content) {
      if (parent || used.has(path)) continue;
      if (type === 'rom' || /^\/dev\/(?:sr|zram|ram|fd)\d/.test(path) || type === 'loop')
        leaveOut(draft.report, { at }, `${path} is not a disk and was not imported.`);
      else if (system.has(path)) devices.disk(server, path, at, 'os');
      else draft.set(devices.disk(server, path, at), 'content', 'keep', at);
    }
  }
}
