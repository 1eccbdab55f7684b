import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import type { SimulationState } from '../../../../core/model/simulationState.ts';
import { locationScore, type Unit } from '../../model/units.ts';
import type { ClusterPlan } from './planCluster.ts';

/** A Pacemaker placement or ordering constraint, printed as CIB XML and as commands. */
export type Constraint =
  /** A score of `-INFINITY` bans the server. */
  | { readonly type: 'location'; readonly id: string; readonly host: string; readonly score: string }
  | { readonly type: 'no-promotion'; readonly id: string; readonly host: string }
  /** Bans the servers on which a node attribute is missing or below 1. */
  | { readonly type: 'attribute'; readonly id: string; readonly attribute: string }
  | {
      readonly type: 'colocation';
      readonly id: string;
      readonly withId: string;
      readonly score: 'INFINITY' | '-INFINITY';
      /** The side whose promoted role is meant. */
      readonly promoted?: 'dependent' | 'primary' | undefined;
    }
  | { readonly type: 'order'; readonly firstId: string; readonly thenId: string; readonly promoted: boolean };

/** A constraint and the elements that it comes from. */
export type OwnedConstraint = Constraint & { readonly elementIds: readonly ElementId[] };

/** All constraints of a cluster: fence devices, then the dependencies and locations of each unit. */
export function constraintsOf(
  plan: ClusterPlan,
  index: DesignIndex,
  simulation: SimulationState,
): readonly OwnedConstraint[] {
  const fences = plan.fences.flatMap(({ id, avoids, device }): OwnedConstraint[] =>
    avoids === undefined ? [] : [{ type: 'location', id, host: avoids, score: '-INFINITY', elementIds: [device.id] }],
  );
  return [...fences, ...plan.units.flatMap((unit) => unitConstraints(unit, plan, { index, simulation }))];
}

/** The id that constraints refer to. Clones have their own. */
export function constrainedId(unit: Unit): string {
  return unit.type === 'clone' || unit.type === 'promotable' ? `${unit.id}-clone` : unit.id;
}

function unitConstraints(
  unit: Unit,
  plan: ClusterPlan,
  { index, simulation }: { readonly index: DesignIndex; readonly simulation: SimulationState },
): readonly OwnedConstraint[] {
  const id = constrainedId(unit);
  const elementIds = unit.resources.flatMap((resource) => resource.elementIds);
  const needs = unit.needs.flatMap((need): Constraint[] => {
    const needed = plan.units.find((other) => other.id === need.unitId);
    if (!needed) return [];
    const promoted = need.action === 'promote';
    return [
      {
        type: 'colocation',
        id,
        withId: constrainedId(needed),
        score: 'INFINITY',
        promoted: promoted ? 'primary' : undefined,
      },
      { type: 'order', firstId: constrainedId(needed), thenId: id, promoted },
    ];
  });
  const places = plan.members.flatMap(({ member, host }): Constraint[] => {
    const allowed = unit.serverIds.includes(member.serverId);
    if (!allowed) return [{ type: 'location', id, host, score: '-INFINITY' }];
    const score = locationScore(unit, member.serverId);
    return score > 0 ? [{ type: 'location', id, host, score: String(score) }] : [];
  });
  const attributes = [...new Set(unit.resources.flatMap(({ requiredAttribute }) => requiredAttribute ?? []))].map(
    (attribute): Constraint => ({ type: 'attribute', id, attribute }),
  );
  return [...needs, ...relations(unit, plan), ...attributes, ...places, ...bans(unit, plan, index, simulation)].map(
    (constraint) => ({
      ...constraint,
      elementIds,
    }),
  );
}

/** The user's constraints, except those that a need already implies. */
function relations(unit: Unit, plan: ClusterPlan): readonly Constraint[] {
  const id = constrainedId(unit);
  return unit.relations.flatMap(({ type, unitId }): Constraint[] => {
    const other = plan.units.find((candidate) => candidate.id === unitId);
    if (!other || (type !== 'apart' && unit.needs.some((need) => need.unitId === unitId))) return [];
    if (type === 'after') return [{ type: 'order', firstId: constrainedId(other), thenId: id, promoted: false }];
    const score = type === 'with' ? 'INFINITY' : '-INFINITY';
    const promoted = unit.type === 'promotable' ? 'dependent' : undefined;
    return [{ type: 'colocation', id, withId: constrainedId(other), score, promoted }];
  });
}

function bans(unit: Unit, plan: ClusterPlan, index: DesignIndex, simulation: SimulationState): readonly Constraint[] {
  const banned = neverPromoted(unit, index, simulation);
  return plan.members
    .filter(({ member }) => banned.includes(member.serverId))
    .map(({ host }) => ({ type: 'no-promotion', id: constrainedId(unit), host }));
}

/** Servers that can run a promotable clone but are never promoted, such as a diskless tiebreaker. */
export function neverPromoted(unit: Unit, index: DesignIndex, simulation: SimulationState): readonly ElementId[] {
  if (unit.type !== 'promotable') return [];
  const [resource] = unit.resources;
  return unit.serverIds.filter((id) => resource.eligible?.(id, simulation, index).score === null);
}
