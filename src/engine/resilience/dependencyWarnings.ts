import type { DesignIndex } from '#core/model/designIndex.ts';
import { assumptionsOf } from '#core/resilience/assumptions.ts';
import { MAX_LISTED, formatName, formatNames } from '#core/rules/formatNames.ts';
import {
  Arrow,
  Box,
  dependenciesOf,
  describeAssumedFailovers,
  directUsersOf,
  isEntryPoint,
  Tier,
  tiersOf,
} from '#kinds/common/index.ts';
import { kinds } from '#kinds/index.ts';
import { listStandbys } from '../standbyStates.ts';

/** What the figures assume about tiers, takeovers and other software, and which boxes and arrows they leave out. */
export function dependencyWarnings(index: DesignIndex): string[] {
  const tiers = index.all(Tier);
  const untimed = listStandbys(kinds, index).flatMap((one) =>
    one.element.takeoverMinutes === undefined ? one.standby : [],
  );
  const boxes = index.all(Box);
  const required = boxes.filter((box) => directUsersOf(box, index).length + tiersOf(box, index).length > 0);
  const isUnstated = ({ availabilityPercent }: Box): boolean => availabilityPercent === undefined;
  const assumed = required.filter(isUnstated);
  const uncounted = boxes.filter((box) => box.icon !== 'users' && isEntryPoint(box, index) && isUnstated(box));
  // A chain that goes on only as a drawing looks more complete than it is.
  const deadEnds = [...new Set([...required, ...boxes.filter(({ icon }) => icon === 'users')])]
    .filter((box) => dependenciesOf(box, index).length === 0)
    .flatMap((box) => index.by(Arrow, 'fromId', box.id).slice(0, 1))
    .filter(({ toId }) => index.find(Box, toId)?.icon !== 'backup');
  return [
    ...(tiers.length > 0
      ? [
          `Replication and load balancing within ${formatNames(tiers, MAX_LISTED)} are assumed. Quorate does not configure them.`,
        ]
      : []),
    ...describeAssumedFailovers(index),
    ...(untimed.length > 0
      ? [
          `The takeover time of ${formatNames([...new Set(untimed)])} is not specified, so the downtime with a takeover assumes ${assumptionsOf(index.design).manualRecoveryHours} h.`,
        ]
      : []),
    ...(assumed.length > 0
      ? [`No availability is stated for ${formatNames(assumed, MAX_LISTED)}, so the assumption for a box applies.`]
      : []),
    ...(uncounted.length > 0
      ? [
          `Failures of ${formatNames(uncounted, MAX_LISTED)} are not counted in the downtime, because no availability is stated.`,
        ]
      : []),
    ...deadEnds.map(
      ({ fromId, toId }) =>
        `The arrow from ${formatName(index, fromId)} to ${formatName(index, toId)} is not a dependency, so what lies behind it is not counted.`,
    ),
  ];
}
