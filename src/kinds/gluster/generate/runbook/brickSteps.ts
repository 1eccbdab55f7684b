import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import { Disk, filesystemStateKey, formatStep, isToBeEmpty } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Brick } from '../../model/elements.ts';
import { brickPlaces, type BrickPlace } from '../config/brickPlaces.ts';
import { poolHosts } from './packages.ts';

/** The bundle path of the script that creates a host's bricks. */
const PREPARE = 'hosts/$HOST/gluster-prepare.sh';

/** Succeeds when glusterd responds, which takes a moment after it starts. */
const GLUSTERD_ANSWERS = 'timeout 60 gluster --mode=script pool list >/dev/null';

/**
 * Creates the bricks of each host and starts glusterd.
 *
 * @throws ConfigProblem for a brick without a disk on its server, or with an invalid path.
 */
export function brickSteps({ index, paths }: ViewContext): readonly RunbookStep[] {
  const hostIds = [...new Set(index.all(Brick).map(({ serverId }) => serverId))];
  const places = hostIds.map((hostId) => ({ hostId, bricks: brickPlaces(hostId, index, paths) }));
  const pool = poolHosts(index);
  return [
    ...places.flatMap(({ hostId, bricks }) =>
      bricks.map((place) => {
        const disk = index.find(Disk, place.brick.backingId);
        return brickStep(hostId, place, PREPARE, disk && !isToBeEmpty(disk) ? undefined : place.mountPoint);
      }),
    ),
    ...places.map(({ hostId, bricks }) => mountStep(hostId, bricks)),
    ...(pool.size === 0 ? [] : [glusterdStep([...pool.keys()], [...pool.values()].flat())]),
  ];
}

/** Formats the disk of a brick with the script at the bundle path `prepare`. */
export function brickStep(
  hostId: ElementId,
  { brick, device }: BrickPlace,
  prepare: string,
  ownMount?: string,
): RunbookStep {
  return formatStep({
    phase: 'storage',
    stage: 'filesystem',
    hostIds: [hostId],
    type: brick.format ?? 'xfs',
    device,
    name: device,
    thing: filesystemStateKey(device),
    ownMount,
    run: `bash "$BUNDLE/${prepare}" ${quoteShell(device)}`,
    elementIds: brick.backingId === undefined ? [brick.id] : [brick.id, brick.backingId],
  });
}

/** Mounts the bricks with the script at the bundle path `prepare`. */
export function mountStep(hostId: ElementId, places: readonly BrickPlace[], prepare = PREPARE): RunbookStep {
  const tests = places.flatMap(({ brick, mountPoint }) => [
    `mountpoint -q ${quoteShell(mountPoint)}`,
    `[ -d ${quoteShell(brick.path)} ]`,
  ]);
  return {
    phase: 'storage',
    stage: 'mount-bricks',
    title: 'Mount the bricks',
    hostIds: [hostId],
    run: `bash "$BUNDLE/${prepare}"`,
    check: tests.join(' &&\n'),
    elementIds: places.map(({ brick }) => brick.id),
  };
}

/**
 * glusterd reads its configuration only at startup. With Debian's unit, a restart also kills the host's bricks
 * (KillMode=control-group), so the administrator must restart it if bricks are running.
 */
function glusterdStep(hostIds: readonly ElementId[], elementIds: readonly ElementId[]): RunbookStep {
  return {
    phase: 'storage',
    stage: 'glusterd',
    title: 'Start glusterd with the new configuration',
    hostIds,
    done: `systemctl is-enabled --quiet glusterd &&
started_after_change glusterd /etc/glusterfs/glusterd.vol`,
    run: `! pgrep -x glusterfsd >/dev/null ||
  fail 'bricks are running on this host. Restart glusterd manually, one host at a time, and only when heal info lists no entries'
systemctl enable glusterd
systemctl restart glusterd
wait_for 30 '${GLUSTERD_ANSWERS}' 'glusterd to respond' || fail 'glusterd does not respond. Check journalctl -u glusterd'`,
    check: GLUSTERD_ANSWERS,
    elementIds: [...new Set(elementIds)],
  };
}
