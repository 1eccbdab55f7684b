import { memoize } from '../lazy.ts';
import { ICON_LABELS, isCallout, ownerOf } from '../model/appearance.ts';
import { groupBy } from '../model/groupBy.ts';
import { describeScenario } from '../model/describeScenario.ts';
import { memberLayoutOf, type Design, type View, type ViewSettings } from '../model/design.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementId } from '../model/element.ts';
import { filterGrid, idsIn } from '../model/grid.ts';
import { STYLE_NAMES, styleOf, viewName, viewsOf } from '../model/views.ts';
import type { FieldChange } from './fieldChange.ts';

const DIRECTIONS = { LR: 'Left to right', TB: 'Top to bottom' } as const;
const TITLES = { names: 'Names', roles: 'Roles (Master, Slave)' } as const;
const LINES = { curved: 'Curved', straight: 'Straight', angular: 'Angular' } as const;
const FRAMES = { filled: 'Filled', outlined: 'Outlined' } as const;
const CLIENTS = { automatic: 'Automatic', collapsed: 'Collapsed', separate: 'Separate' } as const;
const MEMBER_LAYOUTS = { automatic: 'Automatic', row: 'Side by side', column: 'Stacked' } as const;

/** The added, removed and changed views. */
export function viewChanges(before: DesignIndex, after: DesignIndex): FieldChange[] {
  const namesOf = ({ design }: DesignIndex): string => viewsOf(design).map(viewName).join(', ');
  const changes = pairViews(before.design, after.design).flatMap(([old, now]) =>
    [
      { label: 'Style', before: styleName(before.design, old), after: styleName(after.design, now) },
      ...contentChanges(old, now, after),
      ...settingChanges(old, now),
    ].map((change) => ({
      ...change,
      label: labelIn(after.design, now, change.label),
    })),
  );
  return [{ label: 'Views', before: namesOf(before), after: namesOf(after) }, ...changes].filter(
    (change) => change.before !== change.after,
  );
}

/** The views that both designs have. A view with a new name is paired with the one that had its position, if that name is gone. */
function pairViews(before: Design, after: Design): (readonly [View, View])[] {
  const [olds, nows] = [viewsOf(before), viewsOf(after)];
  const namesake = (view: View, among: readonly View[]): View | undefined =>
    among.find((one) => viewName(one) === viewName(view));
  return nows.flatMap((now, at) => {
    const old = namesake(now, olds) ?? (olds[at] && !namesake(olds[at], nows) ? olds[at] : undefined);
    return old ? [[old, now] as const] : [];
  });
}

/** Only a style that the view stores, so that adding a view or moving a box is not also a change of style. */
function styleName(design: Design, view: View): string | undefined {
  const style = (view.style ?? view.graphviz) === undefined ? undefined : styleOf(design, view);
  return style && STYLE_NAMES[style];
}

function labelIn({ views }: Design, view: View, label: string): string {
  return views ? `${label} in “${viewName(view)}”` : label;
}

/** Both sides use the current names of the elements, so that renaming one does not change a view. */
function contentChanges(old: View, now: View, index: DesignIndex): FieldChange[] {
  const fields: Readonly<Record<string, (view: View) => string | undefined>> = {
    Caption: ({ caption }) => caption,
    Selection: ({ selection }) => selection?.map((id) => index.get(id)?.name ?? 'a deleted element').join(', '),
    Scenario: ({ scenario }) => scenario && describeScenario(scenario, index),
  };
  return Object.entries(fields).map(([label, valueOf]) => ({ label, before: valueOf(old), after: valueOf(now) }));
}

/** The diagram settings, with the labels that the inspector uses. */
function settingChanges(before: ViewSettings, after: ViewSettings): FieldChange[] {
  const settingsOf = (view: ViewSettings): readonly (readonly [string, string])[] => [
    ['Direction', view.autoDirection === true ? 'Automatic' : DIRECTIONS[view.direction]],
    ['Direction of the workbench style', DIRECTIONS[view.workbenchDirection ?? 'TB']],
    ['Page width', view.pageWidth === undefined ? 'Any' : `${view.pageWidth} mm`],
    ['Layers of the Graphviz style', describeDocsLayers(view)],
    ['Server labels', TITLES[view.titles]],
    ['Line style', LINES[view.lines ?? 'curved']],
    ['Frame style', FRAMES[view.frames ?? 'filled']],
    ['Identical clients', CLIENTS[view.clients ?? 'automatic']],
  ];
  const now = new Map(settingsOf(after));
  return [
    ...settingsOf(before).map(([label, value]) => ({ label, before: value, after: now.get(label) })),
    before.grid === undefined && after.grid === undefined ? positionChange(before, after) : gridChange(before, after),
    { label: 'Hidden layers', before: undefined, after: addedLayers(before, after) },
    { label: 'Restored layers', before: undefined, after: addedLayers(after, before) },
  ];
}

function describeDocsLayers({ shownLayers }: ViewSettings): string {
  if (!shownLayers) return 'Same as workbench';
  return ['Default', ...shownLayers.toSorted().map((layer) => layer.replaceAll('-', ' '))].join(', ');
}

/** Adding or deleting an element does not count as a move. */
function gridChange(before: ViewSettings, after: ViewSettings): FieldChange {
  const label = 'Diagram layout';
  const [was, is] = [before, after].map(({ grid, positions }) => ((grid ?? positions) ? 'Manual' : 'Automatic'));
  if (was !== is) return { label, before: was, after: is };
  const shared = ({ grid }: ViewSettings, other: ViewSettings): string => {
    const ids = new Set(idsIn(other.grid));
    return JSON.stringify(grid && filterGrid(grid, (id) => ids.has(id)));
  };
  return {
    label,
    before: undefined,
    after: shared(before, after) === shared(after, before) ? undefined : 'Rearranged',
  };
}

/** Reports all position changes as one line, because the first manual move stores a position for every top-level box. */
function positionChange({ positions: before }: ViewSettings, { positions: after }: ViewSettings): FieldChange {
  const label = 'Diagram layout';
  if (!before || !after)
    return { label, before: before ? 'Manual' : 'Automatic', after: after ? 'Manual' : 'Automatic' };
  const moved = Object.entries(after).filter(([id, { x, y, row }]) => {
    const old = Object.hasOwn(before, id) ? before[id] : undefined;
    return old !== undefined && (old.x !== x || old.y !== y || old.row !== row);
  }).length;
  return {
    label,
    before: undefined,
    after: moved === 0 ? undefined : `${moved} ${moved === 1 ? 'box' : 'boxes'} moved`,
  };
}

/** The changes to how the views draw an element and its lines. */
export function drawingChanges(before: Design, after: Design, id: ElementId): FieldChange[] {
  if (before.view === after.view && before.views === after.views) return [];
  return pairViews(before, after).flatMap(([old, now]) => {
    const fields = {
      'Member layout': (view: View) => MEMBER_LAYOUTS[memberLayoutOf(view, id) ?? 'automatic'],
      Appearance: (view: View) => describeAppearance(view).get(id) ?? 'Default',
    };
    return Object.entries(fields).flatMap(([label, valueOf]) =>
      valueOf(old) === valueOf(now)
        ? []
        : { label: labelIn(after, now, label), before: valueOf(old), after: valueOf(now) },
    );
  });
}

const describeAppearance = memoize(({ appearance = {} }: View): ReadonlyMap<ElementId, string> => {
  const sorted = Object.entries(appearance).sort(([a], [b]) => (a < b ? -1 : 1));
  const describe = ([key, { label, color, icon, hidden, labelAt, callout, text }]: (typeof sorted)[number]): string =>
    (key === ownerOf(key) || isCallout(key) ? '' : 'line: ') +
    [
      text ? `callout “${text}”` : callout && 'note as a callout',
      label && `“${label}”`,
      color,
      icon && `icon ${ICON_LABELS[icon]}`,
      labelAt !== undefined && `label at ${Math.round(100 * labelAt)}%`,
      hidden && 'hidden',
    ]
      .filter(Boolean)
      .join(', ');
  return new Map([...groupBy(sorted, ([key]) => ownerOf(key))].map(([id, own]) => [id, own.map(describe).join('; ')]));
});

/** Layers that only the second view hides. */
function addedLayers(one: ViewSettings, other: ViewSettings): string | undefined {
  const layers = other.hiddenLayers.filter((layer) => !one.hiddenLayers.includes(layer));
  return layers.length === 0 ? undefined : layers.map((layer) => layer.replaceAll('-', ' ')).join(', ');
}
