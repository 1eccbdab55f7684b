import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { Disk, Filesystem, Mount } from '../elements/index.ts';

/** The name of storage for a message. A mounted filesystem is named by its first mount point, because its own name is usually just its type. */
export function formatStorageName(storage: ElementBase, index: DesignIndex): string {
  const paths = isA(Filesystem, storage) ? index.by(Mount, 'sourceId', storage.id).map(({ path }) => path) : [];
  return paths.filter((path) => path !== '').sort()[0] ?? storage.name;
}

/** What a mount mounts, to start a sentence that also names the mount point: "The filesystem on r0/0". */
export function formatMountSource(source: ElementBase, index: DesignIndex): string {
  const backing = isA(Filesystem, source) ? index.get(source.backingId) : undefined;
  if (!backing) return formatQualifiedName(source, index);
  return `The filesystem on ${isA(Disk, backing) ? formatQualifiedName(backing, index) : backing.name}`;
}
