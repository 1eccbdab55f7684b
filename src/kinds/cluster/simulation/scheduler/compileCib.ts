import { memoize } from '#core/lazy.ts';
import type { Option } from '#core/model/optionList.ts';
import {
  INFINITY,
  isNo,
  isPromotedRole,
  isYes,
  readScore,
  sidesOf,
  lastOptionValue,
  type Cib,
  type CibLocation,
  type CibResource,
  type Side,
} from '#formats/pacemaker/cib.ts';

export type Role = 'any' | 'promoted' | 'unpromoted';

/** The unit of assignment to nodes: a primitive, or a clone with all its contents. */
export interface Item {
  readonly id: string;
  /** The ids of its primitives, in the order in which they start. */
  readonly primitiveIds: readonly string[];
  /** The top-level resource that the item is or belongs to. */
  readonly top: Top;
  /** The number of primitives before the first disabled primitive. */
  readonly enabled: number;
  readonly clone?: {
    readonly max: number;
    readonly promotedMax: number;
    readonly isPromotable: boolean;
    readonly interleave: boolean;
  };
  readonly priority: number;
  readonly isManaged: boolean;
  readonly stickiness: number;
  readonly migrationThreshold: number;
  readonly utilization: readonly Option[];
  /** The item's location constraints. A group's score counts only for its first member (`counts`). */
  readonly locations: { readonly location: CibLocation; readonly counts: boolean }[];
  /** The colocations in which this item is the dependent (`follows`). The next field lists those in which it is the primary. */
  readonly follows: Colocation[];
  readonly followers: Colocation[];
}

/** A top-level resource. Pacemaker assigns all members of a group together. */
export interface Top {
  readonly id: string;
  readonly form: CibResource['form'];
  readonly items: Item[];
}

export interface Colocation {
  readonly dependent: Item;
  readonly primary: Item;
  readonly score: number;
  readonly dependentRole: Role;
  readonly primaryRole: Role;
  /** The node attribute whose value must match for both resources. Undefined for the node name. */
  readonly attribute: string | undefined;
  readonly hasInfluence: boolean;
}

/** A mandatory order: at least one item in `first` must be active before `second` can start. */
export interface Order {
  readonly first: readonly { readonly item: Item; readonly isPromotion: boolean }[];
  readonly second: Item;
  readonly isPromotion: boolean;
  /** False if the second may keep running after the first has stopped. */
  readonly isSymmetrical: boolean;
}

/** A configuration in the form that the scheduler works on. */
export interface Compiled {
  readonly items: readonly Item[];
  readonly orders: readonly Order[];
  readonly isOptIn: boolean;
  readonly strategy: string;
}

/** Resolves groups, clones, inherited meta attributes and resource sets (Pacemaker Explained). */
export const compileCib = memoize((cib: Cib): Compiled => {
  const byId = new Map(cib.resources.map((resource) => [resource.id, resource]));
  const nested = new Set(cib.resources.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds)));
  const itemsOf = new Map<string, readonly Item[]>();
  const orders: Order[] = [];
  const tops = [...byId.values()].filter(({ id }) => !nested.has(id));
  const items = tops.flatMap((top) => {
    const paths = pathsIn([top], byId);
    const parent: Top = { id: top.id, form: top.form, items: [] };
    const own =
      top.form === 'clone'
        ? paths.length > 0
          ? [createItem(top.id, parent, paths, cib)]
          : []
        : paths.map((path) => createItem(path.at(-1)?.id ?? '', parent, [path], cib));
    for (const item of own) parent.items.push(item);
    itemsOf.set(top.id, own);
    for (const [at, path] of paths.entries())
      for (const { id } of path.slice(1)) itemsOf.set(id, top.form === 'clone' ? own : own.slice(at, at + 1));
    for (const [at, second] of own.entries()) {
      const item = own[at - 1];
      if (item && !isNo(lastOptionValue(top.meta, 'collocated')))
        colocate({ ...PLAIN, dependent: second, primary: item, hasInfluence: isCritical(second.id) });
      if (item && !isNo(lastOptionValue(top.meta, 'ordered')))
        orders.push({ first: [{ item, isPromotion: false }], second, isPromotion: false, isSymmetrical: true });
    }
    return own;
  });
  function isCritical(id: string): boolean {
    return !isNo(lastOptionValue(byId.get(id)?.meta, 'critical') ?? lastOptionValue(cib.resourceDefaults, 'critical'));
  }
  for (const location of cib.locations)
    for (const [at, item] of (itemsOf.get(location.resourceId) ?? []).entries())
      item.locations.push({ location, counts: at === 0 });
  for (const constraint of cib.constraints) {
    const { type, score, options, sets } = constraint;
    const optional = new Set(
      sets.flatMap((set) =>
        !set.isSequential && isNo(lastOptionValue(set.options, 'require-all')) ? set.members : [],
      ),
    );
    const alternatives = new Map<Side, Order['first'][number][]>();
    for (const [a, b] of score === 0 ? [] : sidesOf(constraint)) {
      const [ofA, ofB] = [itemsOf.get(a.id) ?? [], itemsOf.get(b.id) ?? []];
      if (type === 'colocation') {
        // A mandatory colocation with a group requires the whole group to run, so it refers to the last member.
        const [dependent, primary] = [ofA[0], score >= INFINITY ? ofB.at(-1) : ofB[0]];
        if (!dependent || !primary || dependent === primary) continue;
        const influence = lastOptionValue(options, 'influence');
        const attribute = lastOptionValue(options, 'node-attribute');
        colocate({
          dependent,
          primary,
          score,
          dependentRole: roleOf(a),
          primaryRole: roleOf(b),
          attribute: attribute === '#uname' ? undefined : attribute,
          hasInfluence: influence === undefined ? isCritical(a.id) : isYes(influence),
        });
        continue;
      }
      const isSymmetrical = !isNo(lastOptionValue(options, 'symmetrical'));
      const isInverse = isStopping(a) && isStopping(b) && isSymmetrical;
      const [before, after] = isInverse ? [b, a] : [a, b];
      const [item, second] = isInverse ? [ofB.at(-1), ofA[0]] : [ofA.at(-1), ofB[0]];
      if (!item || !second || item === second || score < 0 || (!isInverse && (isStopping(a) || isStopping(b))))
        continue;
      if (isPromoting(after) && !second.clone?.isPromotable) continue;
      const first = (optional.has(a) && alternatives.get(b)) || [];
      if (first.push({ item, isPromotion: isPromoting(before) && item.clone?.isPromotable === true }) === 1)
        orders.push({ first, second, isPromotion: isPromoting(after), isSymmetrical });
      if (optional.has(a)) alternatives.set(b, first);
    }
  }
  for (const { follows, followers } of items) {
    follows.sort((a, b) => compareColocated(a.primary, b.primary));
    followers.sort((a, b) => compareColocated(a.dependent, b.dependent));
  }
  return {
    items,
    orders,
    isOptIn: isNo(lastOptionValue(cib.properties, 'symmetric-cluster', 'symmetric_cluster')),
    strategy: lastOptionValue(cib.properties, 'placement-strategy') ?? 'default',
  };
});

const PLAIN = { score: INFINITY, dependentRole: 'any', primaryRole: 'any', attribute: undefined } as const;

function colocate(colocation: Colocation): void {
  colocation.dependent.follows.push(colocation);
  colocation.primary.followers.push(colocation);
}

/** Pacemaker applies colocations by the priority of the other resource, then promotable clones, clones, groups and primitives, then by id. */
function compareColocated(a: Item, b: Item): number {
  const rankOf = ({ top, clone }: Item): number =>
    clone ? 2 + Number(clone.isPromotable) : Number(top.form === 'group');
  return b.priority - a.priority || rankOf(b) - rankOf(a) || (a.top.id < b.top.id ? -1 : Number(a.top.id > b.top.id));
}

const isStopping = ({ qualifier }: Side): boolean => qualifier === 'stop' || qualifier === 'demote';
const isPromoting = ({ qualifier }: Side): boolean => qualifier === 'promote' || qualifier === 'demote';

function roleOf({ qualifier }: Side): Role {
  return isPromotedRole(qualifier)
    ? 'promoted'
    : /^(?:slave|unpromoted)$/i.test(qualifier ?? '')
      ? 'unpromoted'
      : 'any';
}

/** A primitive with the clone and the group around it, outermost first. */
type Path = readonly CibResource[];

function pathsIn(path: Path, byId: ReadonlyMap<string, CibResource>): readonly Path[] {
  const last = path.at(-1);
  if (!last || last.form === 'primitive') return [path];
  return [...new Set(last.memberIds)].flatMap((id) => {
    const member = byId.get(id);
    const fits = member?.form === 'primitive' || (member?.form === 'group' && last.form === 'clone');
    return fits ? pathsIn([...path, member], byId) : [];
  });
}

/** A meta attribute, from the innermost resource that sets it. Old Pacemaker versions spell the names with underscores. */
function metaOf(path: Path, { resourceDefaults }: Cib, ...names: readonly string[]): string | undefined {
  const all = names.flatMap((name) => [name, name.replaceAll('-', '_')]);
  return (
    path
      .map(({ meta }) => lastOptionValue(meta, ...all))
      .findLast((value) => value !== undefined && value !== 'default') ?? lastOptionValue(resourceDefaults, ...all)
  );
}

function createItem(id: string, top: Top, paths: readonly Path[], cib: Cib): Item {
  const [path = []] = paths;
  const meta = (...names: readonly string[]): string | undefined => metaOf(path, cib, ...names);
  const isClone = path[0]?.form === 'clone';
  const stopsAll = isYes(lastOptionValue(cib.properties, 'stop-all-resources'));
  const disabled = paths.findIndex((one) => stopsAll || /^stopped$/i.test(metaOf(one, cib, 'target-role') ?? ''));
  const mayBePromoted = isYes(meta('promotable')) && !/^(?:slave|unpromoted)$/i.test(meta('target-role') ?? '');
  return {
    id,
    top,
    primitiveIds: paths.map((one) => one.at(-1)?.id ?? ''),
    enabled: disabled < 0 ? paths.length : disabled,
    ...(isClone && {
      clone: {
        max: Number(meta('clone-max') ?? INFINITY),
        promotedMax: mayBePromoted ? Number(meta('promoted-max', 'master-max') ?? 1) : 0,
        isPromotable: isYes(meta('promotable')),
        interleave: isYes(meta('interleave')),
      },
    }),
    priority: readScore(metaOf(path.slice(0, 1), cib, 'priority') ?? ''),
    isManaged:
      !isYes(lastOptionValue(cib.properties, 'maintenance-mode')) &&
      !isYes(meta('maintenance')) &&
      !isNo(meta('is-managed')),
    stickiness: readScore(meta('resource-stickiness') ?? String(Number(isClone))),
    migrationThreshold: readScore(meta('migration-threshold') ?? '') || INFINITY,
    utilization: paths.flatMap((one) =>
      one.flatMap((resource) => (resource.form === 'primitive' && resource.utilization) || []),
    ),
    locations: [],
    follows: [],
    followers: [],
  };
}
