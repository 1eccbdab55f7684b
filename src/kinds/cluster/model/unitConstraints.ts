import type { ElementId } from '#core/model/element.ts';
import { locationScore, type Unit } from './units.ts';

/** A member of a cluster, and its name in the constraints. */
export interface Host {
  readonly serverId: ElementId;
  readonly host: string;
}

type Role = 'Promoted' | 'Started';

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
      /** The roles of the dependent and of the primary resource, if one of them is promotable. */
      readonly roles?: readonly [Role, Role] | undefined;
    }
  | { readonly type: 'order'; readonly firstId: string; readonly thenId: string; readonly promoted: boolean };

/** A constraint and the elements that it comes from. */
export type OwnedConstraint = Constraint & { readonly elementIds: readonly ElementId[] };

/** The id that constraints use for a unit. For a cloned unit, this is the id of the clone. */
export function constrainedId(unit: Unit): string {
  return unit.type === 'clone' || unit.type === 'promotable' ? `${unit.id}-clone` : unit.id;
}

/** The dependencies and locations of a unit. */
export function unitConstraints(
  unit: Unit,
  units: readonly Unit[],
  hosts: readonly Host[],
): readonly OwnedConstraint[] {
  const id = constrainedId(unit);
  const elementIds = unit.resources.flatMap((resource) => resource.elementIds);
  const needs = unit.needs.flatMap((need): Constraint[] => {
    const needed = units.find((other) => other.id === need.unitId);
    if (!needed) return [];
    const promoted = need.action === 'promote';
    return [
      {
        type: 'colocation',
        id,
        withId: constrainedId(needed),
        score: 'INFINITY',
        roles: promoted ? ['Started', 'Promoted'] : undefined,
      },
      { type: 'order', firstId: constrainedId(needed), thenId: id, promoted },
    ];
  });
  const places = hosts.flatMap(({ serverId, host }): Constraint[] => {
    const allowed = unit.serverIds.includes(serverId);
    if (!allowed) return [{ type: 'location', id, host, score: '-INFINITY' }];
    const score = locationScore(unit, serverId);
    return score > 0 ? [{ type: 'location', id, host, score: String(score) }] : [];
  });
  const attributes = [...new Set(unit.resources.flatMap(({ requiredAttribute }) => requiredAttribute ?? []))].map(
    (attribute): Constraint => ({ type: 'attribute', id, attribute }),
  );
  return [...needs, ...relations(unit, units), ...attributes, ...places].map((constraint) => ({
    ...constraint,
    elementIds,
  }));
}

/** The user's constraints, except those that a dependency already implies. */
function relations(unit: Unit, units: readonly Unit[]): readonly Constraint[] {
  const id = constrainedId(unit);
  return unit.relations.flatMap(({ type, unitId }): Constraint[] => {
    const other = units.find((candidate) => candidate.id === unitId);
    if (!other || (type !== 'apart' && unit.needs.some((need) => need.unitId === unitId))) return [];
    if (type === 'after') return [{ type: 'order', firstId: constrainedId(other), thenId: id, promoted: false }];
    const score = type === 'with' ? 'INFINITY' : '-INFINITY';
    const roles =
      unit.type === 'promotable'
        ? (['Promoted', other.type === 'promotable' ? 'Promoted' : 'Started'] as const)
        : undefined;
    return [{ type: 'colocation', id, withId: constrainedId(other), score, roles }];
  });
}
