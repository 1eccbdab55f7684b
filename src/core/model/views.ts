import { memoize } from '../lazy.ts';
import type { Design, DrawingStyle, View, ViewSettings } from './design.ts';
import type { ElementId } from './element.ts';
import { NO_EVENTS, type ScenarioEvent } from './simulationState.ts';

export const MAX_VIEWS = 100;
export const MAX_VIEW_NAME_LENGTH = 80;
export const MAX_CAPTION_LENGTH = 1_000;
export const MAX_SCENARIO_LENGTH = 1_000;

export function viewsOf({ view, views = [] }: Design): readonly [View, ...View[]] {
  return [view, ...views];
}

/** The view at a position, from 0. The first view stands in for one that does not exist. */
export function viewAt({ view, views }: Design, at: number): View {
  return views?.[at - 1] ?? view;
}

export function viewName({ name }: Pick<View, 'name'>): string {
  return name ?? 'Main';
}

/**
 * The style that a view specifies. Only Workbench can show an arrangement. Undefined for the only view of a design if it has neither a style nor an
 * arrangement: the command then draws it in Graphviz, and the app in the style that the user chose last.
 */
export function styleOf({ views }: Design, { style, graphviz, grid, positions }: View): DrawingStyle | undefined {
  if (graphviz === true) return style ?? 'docs';
  if ((grid ?? positions) !== undefined) return 'workbench';
  return style ?? (views && 'workbench');
}

/** The fields with which a view specifies a style, whatever its arrangement is. */
export function styleFields(style: DrawingStyle): Required<Pick<View, 'style' | 'graphviz'>> {
  return { style, graphviz: style === 'docs' };
}

export const STYLE_NAMES: Readonly<Record<DrawingStyle, string>> = { docs: 'Graphviz', workbench: 'Workbench' };
export const STYLES = ['docs', 'workbench'] as const;

/** The diagram settings of a view, which draw the whole design. */
export const settingsOf = memoize((view: View): ViewSettings => {
  const {
    name: _n,
    caption: _c,
    style: _s,
    graphviz: _g,
    selection: _l,
    scenario: _e,
    deleted: _d,
    ...settings
  } = view;
  return Object.keys(settings).length === Object.keys(view).length ? view : settings;
});

/** With four bytes per character, a file name stays below the usual limit of 255 bytes. */
const MAX_STEM_LENGTH = 60;

/**
 * The name of a view's file, without the extension. It has only letters, digits and hyphens, so it cannot leave a folder. Names that differ only in
 * case or accents get the same stem, because some file systems cannot tell them apart.
 */
export function viewStem(name: string): string {
  const plain = name
    .normalize('NFKD')
    .toUpperCase()
    .toLowerCase()
    .normalize('NFKD')
    .replace(/(?<=[a-z])\p{M}+|\p{Default_Ignorable_Code_Point}/gu, '')
    .normalize('NFC');
  const words = plain.match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? ['view'];
  const stem = [...words.join('-')].slice(0, MAX_STEM_LENGTH).join('').replace(/-$/, '');
  // Windows reserves these names for devices, with any extension.
  return /^(?:con|prn|aux|nul|com\d|lpt\d)$/.test(stem) ? `${stem}-view` : stem;
}

/** Why a view cannot have this name beside the other views. Undefined if it can. */
export function whyNotViewName(name: string, others: readonly Pick<View, 'name'>[]): string | undefined {
  if (name.trim() === '') return 'A view needs a name.';
  const stem = viewStem(name);
  const other = others.map(viewName).find((one) => viewStem(one) === stem);
  if (other === name) return `Another view is named “${name}”.`;
  return (
    other && `The view “${other}” has the same file name, ${stem}.svg. Choose a name that differs in a letter or digit.`
  );
}

/** The elements that an event refers to. */
export function elementsOfEvent(event: ScenarioEvent): ElementId[] {
  const otherId = 'serverId' in event ? event.serverId : 'fromId' in event ? event.fromId : undefined;
  return otherId === undefined ? [event.elementId] : [event.elementId, otherId];
}

/** The events whose elements all exist. The result is the same array if they all do. */
export function eventsIn({ elements }: Design, events: readonly ScenarioEvent[] = NO_EVENTS): readonly ScenarioEvent[] {
  const kept = events.filter((event) => elementsOfEvent(event).every((id) => Object.hasOwn(elements, id)));
  return kept.length === 0 ? NO_EVENTS : kept.length === events.length ? events : kept;
}

/** The elements that a view's selection and scenario refer to. */
export function elementsOfView({ selection = [], scenario = [] }: View): ElementId[] {
  return [...new Set([...selection, ...scenario.flatMap(elementsOfEvent)])];
}

/** The names of the elements that a view refers to and that no longer exist. An id stands in for a name that is not known. */
export function deletedNames({ elements }: Design, view: View): string[] {
  const names = new Map(Object.entries(view.deleted ?? {}));
  return elementsOfView(view).flatMap((id) => (Object.hasOwn(elements, id) ? [] : [names.get(id) || id]));
}
