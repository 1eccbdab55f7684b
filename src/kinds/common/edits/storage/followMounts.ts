import { patchElement, type Edit } from '#core/edits/edit.ts';
import { nameAfterFieldChange, patchWithDerivedNames } from '#core/edits/rename.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf, mountContaining } from '../../model/storage/dataMount.ts';
import { Service, type Mount } from '../../model/elements/index.ts';
import { movedPath } from '../../model/storage/movedPath.ts';
import { movedMounts } from './movedMounts.ts';

/** The path fields of a service: its data, and its log, which may be on another mount. */
const PATHS = ['dataPath', 'logPath'] as const;

/** A path of a service with the mounts that hold it, on each of the servers that the service may run on. */
interface SavedPath {
  readonly service: Service;
  readonly field: (typeof PATHS)[number];
  readonly path: string;
  readonly mounts: readonly Mount[];
}

/**
 * When a mount's path changes, updates the paths of the services in it, and the mounts of the same storage on their standby
 * servers. A service has the same data path on every server.
 */
export function followMounts(before: DesignIndex, after: DesignIndex): Edit {
  const moves = movedMounts(before, after);
  if (moves.length === 0) return (design) => design;
  // Leave alone any path that the same edit has set explicitly.
  const kept = savedPaths(before).filter(
    ({ service, field, path }) => after.find(Service, service.id)?.[field] === path,
  );
  return (design) =>
    moves.reduce((current, { old, path }) => {
      const { inside, twins } = findFollowers(old, kept);
      const moved = twins
        .filter((twin) => after.get(twin.id) === twin)
        .reduce((now, twin) => moveTwin(now, twin, after, path), current);
      return inside.reduce(
        (now, { service, field, path: was }) =>
          patchElement(now, service.id, { [field]: movedPath(was, old.path, path) }),
        moved,
      );
    }, design);
}

/**
 * Finds what must change with a mount's path: service paths inside it, mounts of the same storage on those services' servers, and paths inside
 * those mounts. If a service's servers differ, the first server with a matching mount decides, preferred server first.
 */
function findFollowers(
  old: Mount,
  kept: readonly SavedPath[],
): { readonly inside: readonly SavedPath[]; readonly twins: readonly Mount[] } {
  const going = new Set([old]);
  const isDeletedWith = ({ mounts: [first, ...others] }: SavedPath): boolean =>
    first !== undefined && (going.has(first) || (isTwin(first, old) && others.some((mount) => going.has(mount))));
  for (let size = 0; size < going.size;) {
    size = going.size;
    for (const { mounts } of kept.filter(isDeletedWith)) {
      for (const mount of mounts) if (isTwin(mount, old)) going.add(mount);
    }
  }
  return { inside: kept.filter(isDeletedWith), twins: [...going].filter((mount) => mount !== old) };
}

function savedPaths(index: DesignIndex): readonly SavedPath[] {
  return index.all(Service).flatMap((service) =>
    PATHS.flatMap((field) => {
      const path = service[field];
      if (path === undefined) return [];
      const mounts = candidateServersOf(service).flatMap((id) => mountContaining(path, id, index) ?? []);
      return [{ service, field, path, mounts }];
    }),
  );
}

function isTwin(mount: Mount, old: Mount): boolean {
  return (
    mount.id !== old.id && old.sourceId !== undefined && mount.sourceId === old.sourceId && mount.path === old.path
  );
}

function moveTwin(design: Design, twin: Mount, { catalog }: DesignIndex, path: string): Design {
  return patchWithDerivedNames(catalog, design, twin.id, { path, ...nameAfterFieldChange(twin, 'path', path) });
}
