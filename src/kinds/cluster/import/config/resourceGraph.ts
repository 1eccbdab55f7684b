import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import {
  isTrue,
  type ClusterResource,
  type Collection,
  type Constraint,
  type PacemakerConfig,
  type Primitive,
} from '#formats/pacemaker/pacemakerConfig.ts';
import { ConfigLimitError, settingOf, type Located } from '#formats/config/source.ts';
import { INFINITY, isPromotedRole, sidesOf, type Side } from '#formats/pacemaker/cib.ts';

/** A constraint between two resources. Order: `first` starts first. Colocation: `first` is placed with `second`. */
export interface BinaryConstraint extends Located {
  readonly type: Constraint['type'];
  readonly score: number;
  readonly first: Side;
  readonly second: Side;
}

export interface CloneLink extends Located {
  readonly clone: Family;
  readonly isPromoted: boolean;
  readonly isMandatory: boolean;
}

/** Either a clone, or a set of non-clone resources that groups and colocations keep on the same node. */
export interface Family {
  readonly clone: Collection | undefined;
  readonly primitives: readonly Primitive[];
  readonly links: CloneLink[];
}

/** The resources of a cluster and how the constraints relate them. */
export interface ResourceGraph {
  readonly families: readonly Family[];
  readonly pairs: readonly BinaryConstraint[];
  resource(id: string): ClusterResource | undefined;
  familyOf(id: string): Family | undefined;
  parentOf(id: string): Collection | undefined;
  /** The primitives in a resource, in the order in which they start. */
  primitivesOf(id: string): readonly Primitive[];
  /** True if mandatory orders or groups start the primitive after a resource action that matches `test`. */
  startsAfter(primitive: Primitive, test: (earlier: Primitive, action: string) => boolean): boolean;
}

export function isPromotable(clone: Collection | undefined): boolean {
  return isTrue(clone && settingOf(clone.meta, 'promotable'));
}

export function promotedMax({ meta }: Collection): number {
  return Number(settingOf(meta, 'promoted-max', 'master-max')?.value ?? 1);
}

/** The family's links to clones, including the links of the clones that it is colocated with. */
export function linksFrom(family: Family): readonly CloneLink[] {
  const reached = new Set([family]);
  const links: CloneLink[] = [];
  for (const { links: own } of reached) {
    for (const link of own) {
      links.push(link);
      if (reached.size < MAX_LINKED) reached.add(link.clone);
    }
  }
  return links;
}

/** A safety limit, far above the number of clones that a real resource depends on. */
const MAX_LINKED = 50;
export const MAX_PAIRS = 100_000;

/** @throws ConfigLimitError if the sets of the constraints expand to too many pairs. */
export function buildGraph({ resources, constraints }: PacemakerConfig): ResourceGraph {
  const byId = new Map(resources.map((resource) => [resource.id, resource]));
  const parents = new Map<string, Collection>();
  const previous = new Map<string, string>();
  for (const parent of byId.values()) {
    if (parent.form === 'primitive') continue;
    for (const [index, id] of parent.memberIds.entries()) {
      const form = byId.get(id)?.form;
      if (form === 'primitive' || (form === 'group' && parent.form === 'clone')) parents.set(id, parent);
      if (index > 0) previous.set(id, parent.memberIds[index - 1] ?? id);
    }
  }
  const topOf = (id: string): string => (parents.has(id) ? topOf(parents.get(id)?.id ?? '') : id);
  const primitivesOf = (id: string): readonly Primitive[] => {
    const resource = byId.get(id);
    if (!resource || resource.form === 'primitive') return resource ? [resource] : [];
    return [...new Set(resource.memberIds)].flatMap((member) =>
      parents.get(member) === resource ? primitivesOf(member) : [],
    );
  };
  const pairs = pairsOf(constraints);
  const known = pairs.filter(({ first, second }) => byId.has(first.id) && byId.has(second.id));
  const cloneOf = (id: string): Collection | undefined => {
    const top = byId.get(topOf(id));
    return top?.form === 'clone' ? top : undefined;
  };
  const together = known.filter(({ type, score }) => type === 'colocation' && score > 0);
  const sets = createDisjointSets();
  // All resources colocated with a clone's only promoted instance run on the same node.
  const keyOf = ({ id, qualifier }: Side): string | undefined => {
    const clone = cloneOf(id);
    if (!clone) return topOf(id);
    return isPromotedRole(qualifier) && promotedMax(clone) === 1 ? `promoted ${clone.id}` : undefined;
  };
  for (const { first, second } of together) {
    const [a, b] = [keyOf(first), keyOf(second)];
    if (a !== undefined && b !== undefined) sets.join(a, b);
  }
  const tops = [...byId.keys()].filter((id) => !parents.has(id));
  const families = new Map(
    [...groupBy(tops, (id) => sets.find(id))].map(([key, ids]): [string, Family] => [
      key,
      { clone: cloneOf(ids[0]), primitives: ids.flatMap(primitivesOf), links: [] },
    ]),
  );
  const familyOf = (id: string): Family | undefined => families.get(sets.find(topOf(id)));
  for (const { first, second, score, at } of together) {
    const link = (from: Side, to: Side): void => {
      const clone = familyOf(to.id);
      if (clone?.clone)
        familyOf(from.id)?.links.push({
          clone,
          isPromoted: isPromotedRole(to.qualifier),
          isMandatory: score >= INFINITY,
          at,
        });
    };
    link(first, second);
    // Also link `second` to the clone `first`. Between two clones, this reverse link applies only to the promoted role of `first`.
    if (isPromotedRole(first.qualifier) || !cloneOf(second.id)) link(second, first);
  }
  // The second action of an order defaults to the first action, and only a clone can be promoted.
  const isEffective = ({ type, score, second }: BinaryConstraint): boolean =>
    type === 'order' && score > 0 && (second.qualifier !== 'promote' || isPromotable(cloneOf(second.id)));
  const before = groupBy(known.filter(isEffective), ({ second }) => second.id);
  return {
    families: [...families.values()],
    pairs,
    resource: (id) => byId.get(id),
    familyOf,
    parentOf: (id) => parents.get(id),
    primitivesOf,
    startsAfter: (primitive, test) => {
      const waiting = new Set([primitive.id]);
      for (const id of waiting) {
        const earlier = [
          ...(before.get(id) ?? []).map(({ first }) => first),
          ...(previous.has(id) ? [{ id: previous.get(id) ?? id, qualifier: 'start' }] : []),
        ];
        for (const side of earlier) {
          for (const one of primitivesOf(side.id)) {
            if (test(one, side.qualifier ?? 'start')) return true;
            waiting.add(one.id);
          }
        }
        const parent = parents.get(id);
        if (parent) waiting.add(parent.id);
      }
      return false;
    },
  };
}

const OPPOSITE: ReadonlyMap<string | undefined, string> = new Map([
  ['stop', 'start'],
  ['demote', 'promote'],
]);

/** Expands resource sets into pairs. A stop-then-stop order becomes the start order that it implies. */
export function pairsOf(constraints: readonly Constraint[]): readonly BinaryConstraint[] {
  const pairs: BinaryConstraint[] = [];
  for (const constraint of constraints) {
    const { type, score, at } = constraint;
    for (const [first, second] of sidesOf(constraint)) {
      const [a, b] = [OPPOSITE.get(second.qualifier), OPPOSITE.get(first.qualifier)];
      const sides =
        a && b ? { first: { ...second, qualifier: a }, second: { ...first, qualifier: b } } : { first, second };
      if (pairs.push({ type, score, at, ...sides }) > MAX_PAIRS)
        throw new ConfigLimitError(at, 'The constraints relate too many resources.');
    }
  }
  return pairs;
}
