import { filterAppearances, keyNames, mapKey, ownerOf } from '../model/appearance.ts';
import type { Design, View } from '../model/design.ts';
import type { ElementId } from '../model/element.ts';
import { EMPTY_GRID, filterGrid, mapGrid } from '../model/grid.ts';
import { elementsOfView, eventsIn, viewName, viewsOf } from '../model/views.ts';

/** New values for the fields of a view. Undefined removes an optional field. */
export type ViewPatch = {
  readonly [K in keyof View]?: View[K] | (undefined extends View[K] ? undefined : never);
};

const ARRANGEMENT: ReadonlySet<string> = new Set(['positions', 'memberLayouts']);
const OMITTED_IF_EMPTY: ReadonlySet<string> = new Set([...ARRANGEMENT, 'appearance', 'caption', 'scenario', 'deleted']);

/** A view with other values, or the same view if none differs. Empty values are removed, so that resetting one restores the original file text. */
export function withPatch(view: View, patch: ViewPatch): View {
  if (Object.keys(patch).length === 0) return view;
  const merged = { ...view, ...patch };
  const named = new Set(merged.deleted && elementsOfView(merged as View));
  const deleted = Object.fromEntries(Object.entries(merged.deleted ?? {}).filter(([id]) => named.has(id)));
  const entries = Object.entries({ ...merged, deleted }).filter(
    ([key, value]) =>
      value !== undefined &&
      value !== EMPTY_GRID &&
      !(key === 'graphviz' && value === false) &&
      !(OMITTED_IF_EMPTY.has(key) && Object.keys(value).length === 0),
  );
  const patched = Object.fromEntries(entries) as unknown as View;
  return JSON.stringify(patched) === JSON.stringify(view) ? view : patched;
}

/** Replaces all views. An empty list changes nothing, because a design always has a view. */
export function withViews(design: Design, all: readonly View[]): Design {
  const [view, ...others] = all;
  const before = viewsOf(design);
  if (!view || (all.length === before.length && all.every((one, at) => one === before[at]))) return design;
  const { views: _, ...rest } = design;
  const views = others.map((one) => (one.name === undefined ? { ...one, name: viewName(one) } : one));
  return { ...rest, view, ...(views.length > 0 && { views }) };
}

/** Changes each view. */
export function patchViews(design: Design, patchOf: (view: View, at: number) => ViewPatch): Design {
  return withViews(
    design,
    viewsOf(design).map((view, at) => withPatch(view, patchOf(view, at))),
  );
}

/** Changes the view at a position. */
export function patchView(design: Design, patch: ViewPatch, at = 0): Design {
  return patchViews(design, (_view, own) => (own === at ? patch : {}));
}

/** Prepares the views for the deletion of elements: they lose their places and appearance, and a view that refers to them keeps their names. */
export function releaseFromViews(design: Design, ids: ReadonlySet<ElementId>): Design {
  const kept = <T>(record: Readonly<Record<ElementId, T>> = {}): Record<ElementId, T> =>
    Object.fromEntries(Object.entries(record).filter(([id]) => !ids.has(id)));
  const names = Object.fromEntries([...ids].map((id) => [id, design.elements[id]?.name ?? '']));
  return patchViews(design, ({ grid, positions, memberLayouts, appearance, deleted }) => ({
    grid: grid && filterGrid(grid, (id) => !ids.has(ownerOf(id))),
    appearance: filterAppearances(appearance, (key) => !keyNames(key, (id) => ids.has(id))),
    positions: kept(positions),
    memberLayouts: kept(memberLayouts),
    deleted: { ...deleted, ...names },
  }));
}

/** The change that removes deleted elements from a view's selection and scenario. If no selected element is left, the view shows everything. */
export function withoutDeleted(design: Design, { selection = [], scenario }: View): ViewPatch {
  const kept = selection.filter((id) => Object.hasOwn(design.elements, id));
  return { selection: kept.length > 0 ? kept : undefined, scenario: eventsIn(design, scenario) };
}

/** Gives an element the place that another one has in each view. */
export function withArrangementOf(design: Design, id: ElementId, modelId: ElementId): Design {
  return patchViews(design, (view) => {
    const records = Object.entries(view).filter(([key]) => ARRANGEMENT.has(key));
    const copies = records.flatMap(([key, record]: [string, Record<ElementId, unknown>]) =>
      Object.hasOwn(record, modelId) ? [[key, { ...record, [id]: record[modelId] }]] : [],
    );
    return Object.fromEntries(copies) as ViewPatch;
  });
}

/** Makes each view refer to an element instead of the one that it replaces. */
export function withSuccessor(design: Design, id: ElementId, formerId: ElementId): Design {
  const follow = (one: ElementId): ElementId => (one === formerId ? id : one);
  const followIn = (key: string): string => mapKey(key, (one) => (one === formerId ? id : undefined));
  return patchViews(withArrangementOf(design, id, formerId), ({ grid, appearance = {}, selection, scenario }) => ({
    grid: grid && mapGrid(grid, followIn),
    appearance: Object.fromEntries(Object.entries(appearance).map(([key, own]) => [followIn(key), own])),
    selection: selection?.map(follow),
    scenario: scenario?.map((event) => ({ ...event, elementId: follow(event.elementId) })),
  }));
}
