/** The built-in looks. */
export const LOOK_NAMES = ['modern', 'kolab'] as const;
export type LookName = (typeof LOOK_NAMES)[number];
export const LOOK_TITLES: Readonly<Record<LookName, string>> = { modern: 'Modern', kolab: 'Kolab' };

// What a frame, box or line is in the picture, with its title. A role is also a class in DOT.
export const FRAME_ROLES = {
  server: 'Server',
  active: 'Active server',
  frame: 'Frame',
  down: 'Failed server',
} as const;
export const BOX_ROLES = {
  plain: 'Box',
  writable: 'Writable storage',
  passive: 'Passive copy',
  shared: 'Shared volume',
  standby: 'Standby',
  'read-only': 'Read-only storage',
  outdated: 'Outdated copy',
  unavailable: 'Unavailable',
  failed: 'Failed',
} as const;
export const LINE_ROLES = {
  line: 'Line',
  replication: 'Replication',
  dependency: 'Dependency',
  interrupted: 'Interrupted line',
} as const;
export const ROLE_TITLES = { ...FRAME_ROLES, ...BOX_ROLES, ...LINE_ROLES } as const;
export type FrameRole = keyof typeof FRAME_ROLES;
export type BoxRole = keyof typeof BOX_ROLES;
export type LineRole = keyof typeof LINE_ROLES;
export type Role = keyof typeof ROLE_TITLES;

/** Graphviz's names, except `rounded`, which is a box with round corners. A frame can have only the first two. */
export const SHAPE_TITLES = {
  box: 'Rectangle',
  rounded: 'Rounded rectangle',
  ellipse: 'Ellipse',
  cylinder: 'Cylinder',
  folder: 'Folder',
  box3d: 'Cuboid',
  hexagon: 'Hexagon',
  octagon: 'Octagon',
} as const;
export type ShapeName = keyof typeof SHAPE_TITLES;
export const FRAME_SHAPES = ['box', 'rounded'] as const satisfies readonly ShapeName[];

/** What has a shape of its own. */
export const SHAPED_TITLES = {
  frame: 'Servers and frames',
  disk: 'Disks and LUNs',
  volume: 'Volumes and exports',
  service: 'Services',
  box: 'Boxes without an icon',
  other: 'All other elements',
} as const;
export type Shaped = keyof typeof SHAPED_TITLES;

/** The usual labels that a look can replace, by where they stand. The words for failures are fixed. */
export const WORDS = {
  server: ['Master', 'Slave', 'Standby'],
  line: ['One-Way Replication', 'Two-Way Replication'],
  disk: ['Data Disk', 'OS Disk'],
  state: ['read-write', 'running', 'mounted', 'copy, no access', 'read-only', 'standby'],
} as const;
export type Word = (typeof WORDS)[keyof typeof WORDS][number];

/** In points. */
export const FONT_SIZES = { least: 8, most: 24 } as const;
export const MAX_WORD_LENGTH = 40;
/** A font name reaches DOT, SVG, CSS and Word, so it has no character that means anything there. */
export const FONT_NAME = /^[A-Za-z][A-Za-z0-9 -]{0,39}$/;

/** As #rrggbb. A line has no fill. */
export interface RoleColors {
  readonly line?: string;
  readonly fill?: string;
}

/** What the author has changed in a built-in look. Its colors are those on a light background. */
export interface OwnLook {
  readonly base: LookName;
  readonly font?: string;
  readonly fontSize?: number;
  readonly textColor?: string;
  readonly colors?: Readonly<Partial<Record<Role, RoleColors>>>;
  readonly shapes?: Readonly<Partial<Record<Shaped, ShapeName>>>;
  readonly words?: Readonly<Partial<Record<Word, string>>>;
}

export type LookChoice = LookName | OwnLook;

/** A design without a look has that of the releases that knew no other. */
export function lookChoiceOf({ look = 'kolab' }: { readonly look?: LookChoice }): LookChoice {
  return look;
}

export function baseOf(look: LookChoice): LookName {
  return typeof look === 'string' ? look : look.base;
}

export function asOwnLook(look: LookChoice): OwnLook {
  return typeof look === 'string' ? { base: look } : look;
}

/** The shortest form of a look: without empty entries, and its name if nothing is changed. */
export function simplestLook(look: OwnLook): LookChoice {
  const pruned = prune(look) as OwnLook;
  return Object.keys(pruned).length === 1 ? look.base : pruned;
}

function prune(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value)
    .map(([key, inner]) => [key, prune(inner)] as const)
    .filter(([, inner]) => inner !== undefined);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** The label that a look has in place of a usual one. Any other text stays. */
export function wordIn(look: LookChoice, text: string): string {
  const { words = {} } = asOwnLook(look);
  return (Object.hasOwn(words, text) ? words[text as Word] : undefined) ?? text;
}

/** A disk that still has its usual name takes the word of the look. */
export function diskNameIn(look: LookChoice, name: string): string {
  return WORDS.disk.some((usual) => usual === name) ? wordIn(look, name) : name;
}

/** The role of a server, such as "Master for r0", in the words of a look. */
export function roleNameIn(look: LookChoice, role: string): string {
  return role.replace(/^\w+/, (word) => wordIn(look, word));
}

/** What a look changes, as pairs of a title and a value. */
export function listLookSettings(look: LookChoice): (readonly [title: string, value: string])[] {
  const { font, fontSize, textColor, colors = {}, shapes = {}, words = {} } = asOwnLook(look);
  const all: (readonly [string, string | undefined])[] = [
    ['Font', font],
    ['Font size', fontSize === undefined ? undefined : `${fontSize} pt`],
    ['Text color', textColor],
    ...keysOf(ROLE_TITLES).map((role) => {
      const { line, fill } = colors[role] ?? {};
      return [ROLE_TITLES[role], [line && `line ${line}`, fill && `fill ${fill}`].filter(Boolean).join(', ')] as const;
    }),
    ...keysOf(SHAPED_TITLES).map((type) => {
      const shape = shapes[type];
      return [SHAPED_TITLES[type], shape && SHAPE_TITLES[shape].toLowerCase()] as const;
    }),
    ...Object.entries(words).map(([usual, own]) => [`“${usual}”`, `“${own}”`] as const),
  ];
  return all.flatMap(([title, value]) => (value ? [[title, value] as const] : []));
}

export function keysOf<Key extends string>(record: Readonly<Partial<Record<Key, unknown>>>): Key[] {
  return Object.keys(record) as Key[];
}
