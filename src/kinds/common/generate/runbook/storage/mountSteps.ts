import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, isBelow } from '../../../model/storage/dataMount.ts';
import { Mount } from '../../../model/elements/index.ts';
import { mountsOn } from '../../../model/storage/mountsOf.ts';
import { packagedDirectories } from '../../../model/services/serviceData.ts';
import { servicesIn } from '../../../model/services/servicesOn.ts';
import { isExternalAtBoot } from '../../../simulation/externalStorage.ts';
import { isMountedUnaided, isRemoteMount } from '../../config/fstabLines.ts';

/**
 * Creates immutable mount points (chattr(1), i), which cannot be written to while unmounted, and mounts the boot-time mounts. The cluster manager
 * mounts the others.
 */
export function mountSteps({ index, paths }: ViewContext): readonly RunbookStep[] {
  const mounts = index
    .all(Mount)
    .filter((mount) => isPlainPath(mount.path) && mount.path !== '/' && !isExternalAtBoot(mount));
  const fixed = mounts.filter((mount) => isMountedUnaided(mount, paths));
  const isRemote = (mount: Mount): boolean => isRemoteMount(mount, paths);
  return [
    ...byPath(mounts).flatMap((together) => pointStep(together, index)),
    ...byPath(fixed.filter((mount) => !isRemote(mount))).map((together) => mountStep(together, 'storage')),
    ...byPath(fixed.filter(isRemote)).map((together) => mountStep(together, 'clients')),
    ...byPath(fixed).map(verifyStep),
  ];
}

/** Groups mounts by path, shortest path first. */
function byPath(mounts: readonly Mount[]): readonly (readonly [Mount, ...Mount[]])[] {
  const groups = new Map<string, [Mount, ...Mount[]]>();
  for (const mount of mounts) {
    const group = groups.get(mount.path);
    if (group) group.push(mount);
    else groups.set(mount.path, [mount]);
  }
  return [...groups.values()].sort(([a], [b]) => a.path.length - b.path.length);
}

/** The step that creates a mount point. One inside another mount is created later, after that filesystem is mounted. */
function pointStep(mounts: readonly [Mount, ...Mount[]], index: ViewContext['index']): RunbookStep[] {
  const [{ path }] = mounts;
  const isInside = (hostId: ElementId): boolean =>
    mountsOn(index, hostId).some((other) => other.path !== path && isBelow(path, other.path));
  const hostIds = [...new Set(mounts.flatMap(candidateServersOf))].filter((hostId) => !isInside(hostId));
  if (hostIds.length === 0) return [];
  const word = quoteShell(path);
  const common = { phase: 'storage', stage: 'mount-points', hostIds, elementIds: mounts.map(({ id }) => id) } as const;
  const isImmutable = `lsattr -d ${word} | grep '^[^ ]*i' >/dev/null`;
  if (mounts.some((mount) => containsPackagedData(mount, index))) {
    const run = `mkdir -p ${word}\nchattr -i ${word} 2>/dev/null || true`;
    const done = `mountpoint -q ${word} || { [ -d ${word} ] && ! ${isImmutable}; }`;
    return [{ ...common, title: `Create the mount point ${path}`, done, run }];
  }
  return [
    {
      ...common,
      title: `Create the mount point ${path} and make it immutable`,
      done: `mountpoint -q ${word} || ${isImmutable}`,
      run: `mkdir -p ${word}
chattr +i ${word} || say '  the filesystem does not support the immutable attribute'`,
      check: `[ -d ${word} ]`,
      undo: [`chattr -i ${word} 2>/dev/null || true`],
    },
  ];
}

/** True if a package's directory is in the mount. The mount point then stays writable for updates; the service's unit requires the mount instead. */
function containsPackagedData(mount: Mount, index: ViewContext['index']): boolean {
  return servicesIn(mount, index)
    .flatMap((service) => packagedDirectories(service, index.design.targetOs))
    .some((directory) => isBelow(directory, mount.path));
}

function mountStep(mounts: readonly [Mount, ...Mount[]], phase: 'storage' | 'clients'): RunbookStep {
  const [{ path }] = mounts;
  const word = quoteShell(path);
  return {
    phase,
    stage: 'mounts',
    rank: path.split('/').length,
    title: `Mount ${path}`,
    hostIds: mounts.map(({ serverId }) => serverId),
    done: `mountpoint -q ${word}`,
    run: `mkdir -p ${word}
mount ${word}`,
    check: `mountpoint -q ${word}`,
    undo: [`! mountpoint -q ${word} || umount ${word}`],
    needs: [facts.names, ...mounts.flatMap(({ sourceId }) => (sourceId === undefined ? [] : facts.element(sourceId)))],
    provides: [facts.mount(path)],
    elementIds: mounts.map(({ id }) => id),
  };
}

function verifyStep(mounts: readonly [Mount, ...Mount[]]): RunbookStep {
  const [{ path }] = mounts;
  return {
    phase: 'verify',
    stage: 'mounts',
    title: `Check that ${path} is mounted`,
    hostIds: mounts.map(({ serverId }) => serverId),
    run: `findmnt ${quoteShell(path)} || true`,
    check: `mountpoint -q ${quoteShell(path)}`,
    elementIds: mounts.map(({ id }) => id),
  };
}
