import type { ElementId } from '#core/model/element.ts';
import type { EventDescription } from '#core/simulation/behavior.ts';
import type { StorageContext } from '#core/storage/offer.ts';
import { brickSetsOf, type BrickSet } from '../model/brickSets.ts';
import { GlusterVolume, type Brick } from '../model/elements.ts';
import { isSplitBrain, resolvesSplitBrain, healSourcesAmong, type Blame } from './blame.ts';
import { bricksUp } from './setAccess.ts';

/** What the self-heal daemons did between two events. */
export interface HealResult {
  readonly blame: Blame;
  readonly healing: readonly ElementId[];
  readonly steps: readonly EventDescription[];
}

/** The bricks that have come back online: before this event, or with their return already logged. */
export interface ReturnedBricks {
  readonly stale: readonly ElementId[];
  readonly reported: readonly ElementId[];
}

/**
 * Simulates self-heal, which takes time: a returning brick stays stale during the next event, and heals at the first event that leaves it a source.
 * Losing the source right after the return therefore prevents the heal.
 */
export function healBricks(before: Blame, returned: ReturnedBricks, context: StorageContext): HealResult {
  let blame = before;
  const healing: ElementId[] = [];
  const steps: EventDescription[] = [];
  for (const volume of context.index.all(GlusterVolume)) {
    for (const set of brickSetsOf(context.index, volume)) {
      if (set.bricks.every(({ id }) => before[id] === undefined)) continue;
      if (isSettled(volume, set, { before, context })) {
        blame = withoutSet(blame, set);
        steps.push(describeLoss(volume, set));
        continue;
      }
      for (const brick of set.bricks) {
        const sources = sourcesFor(brick, { volume, set, blame: before }, context);
        if (!sources || context.simulation.effects['starts-outdated'].has(brick.id)) continue;
        const from = sources.map((source) => source.name).join(', ');
        const elementIds = [brick.id, volume.id];
        const isHealing = healsItself(volume);
        if (isHealing && returned.stale.includes(brick.id)) {
          blame = withoutBlameOf(blame, brick, sources);
          steps.push({
            elementIds,
            text: `${brick.name} is healed.`,
            why: `It is in sync with ${from} again.`,
            mood: 'good',
          });
        } else {
          healing.push(brick.id);
          if (returned.reported.includes(brick.id)) continue;
          steps.push({ elementIds, ...describeReturn(brick, isHealing ? from : undefined) });
        }
      }
    }
  }
  return { blame, healing, steps };
}

/** True if the volume's bricks heal automatically. Dispersed files heal on access, even without the self-heal daemon. */
function healsItself({ form, selfHeal }: GlusterVolume): boolean {
  return selfHeal !== 'off' || form === 'disperse';
}

function describeReturn(brick: Brick, from: string | undefined): Pick<EventDescription, 'text' | 'why' | 'mood'> {
  if (from === undefined) {
    const why = 'It missed writes, and the self-heal daemon is disabled.';
    return { text: `${brick.name} is back online but remains stale.`, why, mood: 'bad' };
  }
  const why = 'It missed writes. Its copy is stale until healing completes.';
  return { text: `${brick.name} is back online and is healing from ${from}.`, why, mood: 'neutral' };
}

/** True if the copies have diverged and the volume's policy resolves that automatically. */
function isSettled(
  volume: GlusterVolume,
  set: BrickSet,
  { before, context }: { readonly before: Blame; readonly context: StorageContext },
): boolean {
  const [first] = set.bricks;
  if (first === undefined || !resolvesSplitBrain(volume)) return false;
  return isSplitBrain(volume, set, { up: bricksUp(volume, set, first.serverId, context), blame: before });
}

function describeLoss(volume: GlusterVolume, set: BrickSet): EventDescription {
  return {
    elementIds: [volume.id, ...set.bricks.map(({ id }) => id)],
    text: `${volume.name} resolves the split brain by ${volume.favoriteChild}.`,
    why: 'For each file that changed on both sides, one version is retained. Writes to the other versions are lost.',
    mood: 'bad',
  };
}

function withoutSet(blame: Blame, set: BrickSet): Blame {
  const ids = new Set(set.bricks.map(({ id }) => id));
  return Object.fromEntries(Object.entries(blame).filter(([id]) => !ids.has(id)));
}

/** The bricks that the brick can heal from; undefined if it is down, has nothing to heal, or has no source. */
function sourcesFor(
  brick: Brick,
  { volume, set, blame }: { readonly volume: GlusterVolume; readonly set: BrickSet; readonly blame: Blame },
  context: StorageContext,
): readonly Brick[] | undefined {
  const up = bricksUp(volume, set, brick.serverId, context);
  if (!up.includes(brick) || !up.some((other) => blame[other.id]?.includes(brick.id))) return undefined;
  const sources = healSourcesAmong(set, up, blame);
  const needed = volume.form === 'disperse' ? set.bricks.length - volume.redundancy : 1;
  return sources.length >= needed ? sources : undefined;
}

function withoutBlameOf(blame: Blame, healed: Brick, sources: readonly Brick[]): Blame {
  const inherited = new Set(sources.flatMap((source) => blame[source.id] ?? []));
  const others = Object.entries(blame)
    .filter(([id]) => id !== healed.id)
    .map(([id, missed]) => [id, missed.filter((missing) => missing !== healed.id)] as const);
  const own = [...inherited].filter((missing) => missing !== healed.id);
  return Object.fromEntries([...others, [healed.id, own] as const].filter(([, missed]) => missed.length > 0));
}
