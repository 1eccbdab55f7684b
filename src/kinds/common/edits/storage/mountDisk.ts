import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Filesystem, type Disk } from '../../model/elements/index.ts';
import { mountsOf } from '../../model/storage/mountsOf.ts';
import { nameWithServer, whyDiskIsTaken } from './disks.ts';
import { addMount, ensureFilesystem } from './mounts.ts';

/** Mounts a free data disk on its own server, with XFS. */
export function mountDisk(disk: Disk, { index }: EditContext): Verdict {
  const [filesystem] = index.by(Filesystem, 'backingId', disk.id);
  const why = filesystem ? undefined : whyDiskIsTaken(index, disk);
  if (why !== undefined) return refuse(why);
  const [known] = mountsOf(index, disk.id);
  if (known) return refuse(`${nameWithServer(index, disk)} is already mounted at ${known.path}.`);
  return allow(
    `Mount ${nameWithServer(index, disk)}`,
    buildEdit(index.catalog, (builder) => {
      const source = ensureFilesystem(builder, disk.id, 'xfs');
      addMount(builder, { serverId: disk.serverId, sourceId: source.id, stem: disk.device.replace(/^.*\//, '') });
    }),
  );
}
