import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Mount, Server } from '../../../model/elements/index.ts';
import { pathInside } from '../../../model/values/pathInside.ts';
import { isMountedAtBoot } from '../../config/fstabLines.ts';
import { testPlaceOf, type TestPlace } from './testPlace.ts';

/** Each client of a network filesystem leaves a file, and the verification reads it on the others, as a service would after a failover. */
export function sharedReadSteps({ index, paths }: ViewContext): readonly RunbookStep[] {
  const places = index.all(Mount).flatMap((mount): TestPlace[] => {
    const share = paths.systemPath(mount.sourceId, mount.serverId)?.share;
    if (!share || !isMountedAtBoot(mount, index) || !isPlainPath(mount.path)) return [];
    return [testPlaceOf(mount, paths)];
  });
  const keyOf = ({ mount, directory }: TestPlace): string => `${mount.sourceId} ${pathInside(directory, mount.path)}`;
  return [...groupBy(places, keyOf).values()].flatMap((same) => exchangeSteps(same, index));
}

function exchangeSteps(places: readonly TestPlace[], index: DesignIndex): readonly RunbookStep[] {
  if (new Set(places.map(({ mount }) => mount.serverId)).size < 2) return [];
  // With two writers, every host has a file of another one to read.
  const writable = places.filter(({ mount }) => !mount.options.includes('ro'));
  const writers = [...groupBy(writable, ({ mount }) => mount.serverId).values()].slice(0, 2).map(([first]) => first);
  const names = writers.map(({ mount }) => index.find(Server, mount.serverId)?.hostName ?? '');
  const scopeOf = ({ serverId, id }: Mount): Pick<RunbookStep, 'stage' | 'hostIds' | 'elementIds'> => ({
    stage: 'shared-reads',
    hostIds: [serverId],
    elementIds: [id],
  });
  const readers = places.filter(({ mount }) => writers.some((writer) => writer.mount.serverId !== mount.serverId));
  return [
    ...writers.map(({ mount, directory, user }): RunbookStep => ({
      ...scopeOf(mount),
      phase: 'clients',
      title: `Leave a test file in ${directory} for the other hosts`,
      run: ['write_for_peers', directory, user].map(quoteShell).join(' '),
    })),
    ...readers.map(({ mount, directory, user }): RunbookStep => ({
      ...scopeOf(mount),
      phase: 'verify',
      title: `Check that ${directory} returns what another host wrote`,
      run: ['read_from_peers', directory, user, ...names].map(quoteShell).join(' '),
    })),
  ];
}
