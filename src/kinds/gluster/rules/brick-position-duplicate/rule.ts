import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { BRICK_POSITION } from '../../model/claims.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineConflictRule({
  id: 'gluster/brick-position-duplicate',
  title: 'Duplicate brick position',
  severity: 'error',
  remedy: 'Assign a unique position to each brick of the volume.',
  sources: [{ title: 'gluster(8), volume create' }],
  claims: [BRICK_POSITION],
  message: (brick, { names, index }) =>
    `${formatQualifiedName(brick, index)} has the position ${brick.position}, which is also used by ${names}.`,
  fix: (brick, index) =>
    crowdedVolumes(index).has(brick.volumeId)
      ? undefined
      : {
          label: `Assign an unused position to ${brick.name}`,
          edit: takeFreeNumber(brick, BRICK_POSITION, [0, 10_000], index),
        },
});

/** Volumes with more than one brick on some server. Their order determines whether copies share a server, so the user must decide. */
const crowdedVolumes = memoize((index: DesignIndex) => {
  const seen = new Set<string>();
  const crowded = new Set<ElementId>();
  for (const { volumeId, serverId } of index.all(Brick)) {
    const place = `${volumeId} ${serverId}`;
    if (seen.has(place)) crowded.add(volumeId);
    seen.add(place);
  }
  return crowded;
});
