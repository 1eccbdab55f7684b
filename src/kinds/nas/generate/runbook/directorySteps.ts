import { recordSteps, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { quoteShell } from '#formats/shell.ts';
import { candidateServersOf, isBelow, Mount, pathInside } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { squashedDirectories } from './squashedDirectories.ts';

/** Creates the exported directories in the filesystem that fails over. The agents do not create them. */
export function directorySteps({ index, managers, paths }: ViewContext): readonly RunbookStep[] {
  return index.all(NfsServer).flatMap((server): RunbookStep[] => {
    const mount = index.find(Mount, server.mountId);
    const device = mount && paths.systemPath(mount.sourceId, mount.serverId)?.device;
    const exports = index
      .by(Export, 'filerId', server.id)
      .filter(
        ({ path }) => mount !== undefined && isPlainPath(path) && isBelow(path, mount.path) && path !== mount.path,
      );
    const open = squashedDirectories(server.id, index).filter(
      ({ path }) => mount && isPlainPath(path) && isBelow(path, mount.path) && path !== mount.path,
    );
    if (!mount || device === undefined || exports.length + open.length === 0) return [];
    const point = quoteShell(mount.path);
    // A directory that exists keeps its mode, and the parents are meant to get the default one (SC2174).
    const create = (root: string): string =>
      [['# shellcheck disable=SC2174\n  mkdir -p --mode=1777', open] as const, ['mkdir -p', exports] as const]
        .filter(([, list]) => list.length > 0)
        .map(([command, list]) =>
          [command, ...list.map(({ path }) => `${root}/${quoteShell(pathInside(path, mount.path))}`)].join(' '),
        )
        .join('\n  ');
    const elementIds = [server.id, ...exports.map(({ id }) => id)];
    const homes = candidateServersOf(mount).filter((id) => managerOn(id, managers));
    const thing = `mount ${mount.path}`;
    const title = `Create the exported directories in ${mount.path}`;
    const steps: readonly RunbookStep[] = [
      {
        phase: 'shared-storage',
        stage: 'nfs-directories',
        title,
        hostIds: [mount.serverId],
        run: `if mountpoint -q ${point}; then
  ${create(point)}
elif ${deployedTestCommand(thing)}; then
  say ${quoteShell(`  ${mount.path} is managed by the cluster; new directories are created on the node where it is mounted`)}
else
  point=$(mktemp -d)
  mount ${quoteShell(device)} "$point"
  ${create('"$point"')}
  umount "$point"
  rmdir "$point"
fi`,
        elementIds,
      },
      {
        phase: 'shared-storage',
        stage: 'nfs-directories',
        title,
        hostIds: homes.filter((id) => id !== mount.serverId),
        run: `if mountpoint -q ${point}; then\n  ${create(point)}\nfi`,
        elementIds,
      },
      ...recordSteps({
        phase: 'cluster',
        title: `Mark ${mount.path} as managed by the cluster`,
        hostIds: homes,
        things: [thing],
        elementIds: [mount.id],
      }),
    ];
    return steps.filter(({ hostIds }) => hostIds.length > 0);
  });
}
