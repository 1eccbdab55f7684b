import { memoize, lazyObject } from '#core/lazy.ts';
import { collectEffects } from '#core/model/defect.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  INITIAL_STATE,
  type Placement,
  type ScenarioEvent,
  type SimulationState,
} from '#core/model/simulationState.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { propagateFailures } from '#core/simulation/propagateFailures.ts';
import { applyEvent, initialState, type Simulator } from '#core/simulation/simulate.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';

/** A group, or a part of one, in one state. */
export type Simulated = Pick<ViewContext, 'index' | 'managed' | 'simulation'>;

/** The groups of a design after some events. */
export interface GroupStates {
  readonly events: readonly ScenarioEvent[];
  readonly groups: readonly Simulated[];
}

/** Joins the simulated states of the groups into that of the whole design. The log entries of one event are listed group by group. */
export function joinSimulations(
  whole: Pick<Simulated, 'index' | 'managed'>,
  { events, groups }: GroupStates,
  behaviors: Simulator['behaviors'],
): SimulationState {
  const states = (): readonly SimulationState[] => groups.map(({ simulation }) => simulation);
  const joined: SimulationState = lazyObject<SimulationState>({
    broken: () => events.reduce(applyEvent, initialState(joined.effects)).broken,
    isolations: () => events.reduce(applyEvent, INITIAL_STATE).isolations,
    fenced: () => new Set(states().flatMap(({ fenced }) => [...fenced])),
    revoked: () => new Map(states().flatMap(({ revoked }) => [...revoked])),
    failed: () =>
      propagateFailures(
        [...joined.broken, ...joined.fenced],
        whole.index,
        behaviors.map(({ simulation }) => simulation),
      ),
    isUnsettled: () => states().some(({ isUnsettled }) => isUnsettled) || undefined,
    effects: () => collectEffects((type) => states().flatMap(({ effects }) => [...effects[type]])),
    placements: () => joinPlacements(whole.managed, groups),
    facts: () =>
      Object.fromEntries(
        behaviors.map(({ kindId, simulation }) => [
          kindId,
          simulation.joinFacts?.(states().map(({ facts }) => facts[kindId])),
        ]),
      ),
    steps: () =>
      states()
        .flatMap(({ steps }) => steps)
        .sort((a, b) => a.event - b.event),
  });
  return joined;
}

/** A key that identifies a resource both in its group and in the whole design. Resource ids cannot, because they are numbered per design. */
function keyOf({ agent, title }: ManagedResource, elementId: ElementId | undefined): string {
  return `${elementId} ${agent.type} ${title}`;
}

/** For the resources of a whole, a function that pairs those of one of its groups with their ids in the whole. */
const idsIn = memoize((managed: readonly ManagedResource[]) => {
  const ids = new Map(managed.flatMap((one) => one.elementIds.map((elementId) => [keyOf(one, elementId), one.id])));
  return memoize((own: readonly ManagedResource[]) =>
    own.map((one) => [one, ids.get(keyOf(one, one.elementIds[0]))] as const),
  );
});

function joinPlacements(managed: readonly ManagedResource[], groups: readonly Simulated[]): Map<string, Placement> {
  const placements = new Map<string, Placement>();
  for (const group of groups) {
    // Imported resources without a generated equivalent are keyed by their element's id, so copy those placements directly.
    for (const [id, placement] of group.simulation.placements) if (group.index.get(id)) placements.set(id, placement);
    for (const [resource, id] of idsIn(managed)(group.managed)) {
      const placement = group.simulation.placements.get(resource.id);
      if (id === undefined || !placement) continue;
      // Some resources, such as DLM, have the same id in every cluster.
      const other = placements.get(id);
      placements.set(id, other ? unionOf(other, placement) : placement);
    }
  }
  return placements;
}

function unionOf(a: Placement, b: Placement): Placement {
  const union = (list: 'startedOn' | 'promotedOn' | 'stalledOn'): ElementId[] => [
    ...new Set([...(a[list] ?? []), ...(b[list] ?? [])]),
  ];
  return { ...a, ...b, startedOn: union('startedOn'), promotedOn: union('promotedOn'), stalledOn: union('stalledOn') };
}
