import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { Reaction, SimulationBehavior, SimulationContext } from '#core/simulation/behavior.ts';
import { describeChanges } from '#core/simulation/describeChanges.ts';
import type { StorageContext } from '#core/storage/offer.ts';
import { Server } from '#kinds/common/index.ts';
import { brickSetsOf } from '../model/brickSets.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { readFacts, type Blame, type GlusterFacts } from './blame.ts';
import { clientsOf } from './clientsOf.ts';
import { healBricks } from './healBricks.ts';
import { setAccess } from './setAccess.ts';
import { volumeStatuses } from './volumeStatuses.ts';

/** The simulation behavior of this kind. Quorum depends on the current failures, and pending heals on earlier events. */
export const simulation: SimulationBehavior = { spread, react, settle, joinFacts };

/** Merges the GlusterFS states of independent groups. Only the blame (pending heals) is kept; nothing else is read outside the simulation. */
function joinFacts(facts: readonly unknown[]): GlusterFacts {
  return {
    ...readFacts(undefined),
    blame: Object.fromEntries(facts.flatMap((one) => Object.entries(readFacts(one).blame))),
  };
}

function spread(element: ElementBase, index: DesignIndex): readonly ElementId[] {
  if (isA(Server, element)) {
    return [...index.by(Brick, 'serverId', element.id), ...index.by(Peer, 'serverId', element.id)].map(({ id }) => id);
  }
  return isA(Pool, element) ? index.by(GlusterVolume, 'poolId', element.id).map((volume) => volume.id) : [];
}

/** Logs losses before the cluster manager reacts to them. At the start nothing is placed, so nothing is lost. */
function react(before: unknown, context: SimulationContext): Reaction {
  const known = readFacts(before);
  if (before === undefined) return { facts: { ...known, blame: knownBlame(context) }, steps: [] };
  if (context.event === undefined || context.isQuiet) return { facts: known, steps: [] };
  const { reported, steps } = describeChanges(known.reported, volumeStatuses(context));
  return { facts: { ...known, reported }, steps };
}

/** The pending heals that an imported status shows. */
function knownBlame({ index, simulation: { effects } }: SimulationContext): Blame {
  const [stale, split] = [effects['starts-outdated'], effects['starts-split']];
  if (stale.size + split.size === 0) return {};
  const sets = index.all(GlusterVolume).flatMap((volume) => brickSetsOf(index, volume));
  return Object.fromEntries(
    sets.flatMap(({ bricks }) =>
      bricks.flatMap(({ id }) => {
        const blamed = bricks.filter(
          (one) => one.id !== id && (split.has(one.id) || (stale.has(one.id) && !stale.has(id))),
        );
        return blamed.length > 0 ? [[id, blamed.map((one) => one.id)]] : [];
      }),
    ),
  );
}

function settle(before: unknown, context: SimulationContext): Reaction {
  const known = readFacts(before);
  const stale = known.stale.event === context.at ? known.stale : { event: context.at, bricks: known.healing };
  const written = recordWrites(known.blame, context);
  const {
    blame,
    healing,
    steps: healed,
  } = healBricks(written, { stale: stale.bricks, reported: known.healing }, context);
  if (context.isQuiet) return { facts: { ...known, blame, healing, stale }, steps: [] };
  const after = { ...context.simulation, facts: { ...context.simulation.facts, gluster: { ...known, blame } } };
  const { reported, steps } = describeChanges(known.reported, volumeStatuses({ ...context, simulation: after }));
  const facts: GlusterFacts = { blame, healing, stale, reported };
  return { facts, steps: [...steps, ...healed] };
}

/** Simulates a write by every client that can write. Bricks that accept the write blame the bricks in their set that miss it. */
function recordWrites(before: Blame, context: StorageContext): Blame {
  const blame = new Map<ElementId, ReadonlySet<ElementId>>(
    Object.entries(before).map(([id, missed]) => [id, new Set(missed)]),
  );
  for (const volume of context.index.all(GlusterVolume)) {
    for (const set of brickSetsOf(context.index, volume)) {
      for (const clientId of clientsOf(volume, context)) {
        const { usable, up } = setAccess(volume, set, clientId, context);
        if (!usable) continue;
        const missing = set.bricks.filter((brick) => !up.includes(brick)).map((brick) => brick.id);
        if (missing.length === 0) continue;
        for (const brick of up) blame.set(brick.id, new Set([...(blame.get(brick.id) ?? []), ...missing]));
      }
    }
  }
  return Object.fromEntries([...blame].map(([id, missed]) => [id, [...missed].toSorted()]));
}
