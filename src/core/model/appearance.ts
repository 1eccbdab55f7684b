import type { ElementBase, ElementId } from './element.ts';

/** The icons that the author can choose, with their labels. */
export const ICON_LABELS = {
  server: 'Server',
  storage: 'Storage',
  database: 'Database',
  backup: 'Backup',
  tape: 'Tape',
  mount: 'Folder',
  document: 'Document',
  controller: 'Processor',
  container: 'Container',
  package: 'Package',
  service: 'Service',
  terminal: 'Terminal',
  users: 'Users',
  user: 'User',
  desktop: 'Desktop',
  laptop: 'Laptop',
  smartphone: 'Smartphone',
  printer: 'Printer',
  internet: 'Internet',
  cloud: 'Cloud',
  router: 'Router',
  switch: 'Switch',
  network: 'Network',
  wireless: 'Wireless',
  'load-balancer': 'Load balancer',
  firewall: 'Firewall',
  shield: 'Shield',
  lock: 'Lock',
  key: 'Key',
  web: 'Web',
  mail: 'Mail',
  chat: 'Chat',
  calendar: 'Calendar',
  telephone: 'Telephone',
  monitoring: 'Monitoring',
  clock: 'Clock',
  scale: 'Scale',
  power: 'Power',
  building: 'Building',
  factory: 'Factory',
  none: 'None',
} as const;
export type IconName = keyof typeof ICON_LABELS;

/** How one view draws an element or a line. It has no effect on the checks or the configuration. */
export interface Appearance {
  readonly label?: string;
  /** As #rrggbb. */
  readonly color?: string;
  readonly icon?: IconName;
  readonly hidden?: boolean;
  /** Where the label of a line is, from 0 at its start to 1 at its end. */
  readonly labelAt?: number;
  /** Under the key that `calloutIdOf` gives: the element's note is a box in the diagram instead of a footnote. */
  readonly callout?: boolean;
  /** Under the same key: the text of that box in this view. Default: the note. */
  readonly text?: string;
}

/** By element id or, for a line, by the id of its element, `~` and its key. The key of a line can contain further ids. */
export type Appearances = Readonly<Record<string, Appearance>>;

export function appearanceAt(all: Appearances | undefined, key: string): Appearance | undefined {
  return all && Object.hasOwn(all, key) ? all[key] : undefined;
}

export function isHiddenIn(all: Appearances | undefined, key: string | undefined): boolean {
  return key !== undefined && appearanceAt(all, key)?.hidden === true;
}

/** The name that a view gives an element in a sentence. */
export function nameIn(all: Appearances | undefined, { id, name }: ElementBase): string {
  return isHiddenIn(all, id) ? HIDDEN_NAME : (appearanceAt(all, id)?.label ?? (name || 'unnamed'));
}

export const HIDDEN_NAME = 'a hidden element';

/** The element that a key or a callout belongs to. */
export function ownerOf(key: string): ElementId {
  return key.split('~', 1)[0] ?? key;
}

/** Replaces the ids in a key. In the key of a line, an id can follow a word, as in `needs-service-1`. */
export function mapKey(key: string, replace: (id: ElementId) => string | undefined): string {
  const replaceInLine = (part: string): string => {
    const word = part.slice(0, part.indexOf('-') + 1);
    return replace(part) ?? word + (replace(part.slice(word.length)) ?? part.slice(word.length));
  };
  const [owner = '', ...rest] = key.split('~');
  // Both orders of two ends name the same line, so a key lists them sorted.
  const parts = rest.map(replaceInLine);
  return [replace(owner) ?? owner, ...parts.slice(0, 1), ...parts.slice(1).sort()].join('~');
}

/** True if a key contains the id of an element that passes the test. */
export function keyNames(key: string, test: (id: ElementId) => boolean): boolean {
  return mapKey(key, (id) => (test(id) ? ' ' : undefined)).includes(' ');
}

export function filterAppearances(all: Appearances | undefined, keeps: (key: string) => boolean): Appearances {
  return Object.fromEntries(Object.entries(all ?? {}).filter(([key]) => keeps(key)));
}

export const CALLOUT_KEY = 'note';

/** The id of an element's callout, in a view's appearance and grid. */
export function calloutIdOf(id: ElementId): string {
  return `${id}~${CALLOUT_KEY}`;
}

/** The text of an element's callout in a view. Empty if it has none. */
export function calloutTextOf(all: Appearances | undefined, { id, note = '' }: ElementBase): string {
  const { text, callout } = appearanceAt(all, calloutIdOf(id)) ?? {};
  const shown = text ?? (callout ? note : '');
  return shown.trim() === '' ? '' : shown;
}

/** True for a callout, and for the line that ties it to its element. */
export function isCallout(id: string): boolean {
  return id.split('~')[1] === CALLOUT_KEY;
}
