import type { Appearances } from './appearance.ts';
import type { Assumptions } from './assumptions.ts';
import type { DocumentSettings } from './documentSettings.ts';
import type { ElementBase, ElementId } from './element.ts';
import type { Goal } from './goal.ts';
import type { Grid } from './grid.ts';
import type { DesignOrigin } from './imported.ts';
import type { LookChoice } from './look.ts';
import { MAX_NAME_LENGTH } from './nameLength.ts';
import type { ScenarioEvent } from './simulationState.ts';

/** The supported target operating systems. The choice determines packages, paths and service names. */
export const TARGET_OS = {
  'debian-12': 'Debian 12',
  'debian-13': 'Debian 13',
  'ubuntu-22.04': 'Ubuntu 22.04 LTS',
  'ubuntu-24.04': 'Ubuntu 24.04 LTS',
  'ubuntu-26.04': 'Ubuntu 26.04 LTS',
  'el-8': 'RHEL, Alma, Rocky 8',
  'el-9': 'RHEL, Alma, Rocky 9',
  'el-10': 'RHEL, Alma, Rocky 10',
  'sles-15': 'SLES 15',
  'sles-16': 'SLES 16',
} as const;
export type TargetOs = keyof typeof TARGET_OS;

/** The target OS of a new design. */
export const DEFAULT_TARGET_OS: TargetOs = 'debian-13';

/** How strictly the design is checked. `lab` is lenient about findings that only affect redundancy. */
export type Profile = 'production' | 'lab';

/** The failure domain levels, smallest first. Copies of the same data must be in different domains of the chosen level. */
export const SEPARATION = { rack: 'Rack', room: 'Room', site: 'Site' } as const;
export type Separation = keyof typeof SEPARATION;

/** The diagram settings. They are saved with the design, so that everyone sees the diagram as its author arranged it. */
export interface ViewSettings {
  /** The layers that the diagram omits. The kinds define them. */
  readonly hiddenLayers: readonly string[];
  /** If present, the docs style also omits the layers that it hides by default, except these. */
  readonly shownLayers?: readonly string[];
  readonly direction: 'LR' | 'TB';
  /** If true, the direction follows from the content, and `direction` is ignored. */
  readonly autoDirection?: boolean;
  /** Labels on servers: their own names, or the roles of the Kolab diagrams ("Master", "Slave"). */
  readonly titles: 'names' | 'roles';
  /** The line style. The default is curved, which leaves the most room for labels. */
  readonly lines?: 'curved' | 'straight' | 'angular';
  /** The style of container frames. The default is filled. */
  readonly frames?: 'filled' | 'outlined';
  /** Whether identical clients share one card in the diagram. By default they do when there are more than four. */
  readonly clients?: 'collapsed' | 'separate';
  /** The direction of the workbench style, which ignores `direction`. The default is top to bottom. */
  readonly workbenchDirection?: 'LR' | 'TB';
  /** The width of the figure in a document, in millimeters. Automatic rows wrap to it. */
  readonly pageWidth?: number;
  /** What the author has placed. Each container takes from it the order of its own children. */
  readonly grid?: Grid;
  /** Where releases up to 0.3 stored top-level boxes. It orders what `grid` does not place. */
  readonly positions?: Readonly<Record<ElementId, Position>>;
  /** The arrangement of members that the author chose for each cluster or pool in the diagram. */
  readonly memberLayouts?: Readonly<Record<ElementId, MemberLayout>>;
  /** The labels, colors and icons that the author chose, what is hidden, and the callouts. */
  readonly appearance?: Appearances;
}

/** `docs` is the Graphviz style, which Graphviz draws from the exported DOT. The user arranges the `workbench` style. */
export type DrawingStyle = 'docs' | 'workbench';

/** One figure of the design: its diagram settings, and what it shows. */
export interface View extends ViewSettings {
  /** The name also gives the figure's file its name. Only the first view can lack one. */
  readonly name?: string;
  readonly caption?: string;
  /** See `styleOf`. */
  readonly style?: DrawingStyle;
  /** If true, the view is in the Graphviz style even if it has an arrangement, unless `style` is `workbench`. */
  readonly graphviz?: boolean;
  /** The only elements to show, with their contents. */
  readonly selection?: readonly ElementId[];
  readonly scenario?: readonly ScenarioEvent[];
  /** The last names of the deleted elements that `selection` or `scenario` still refers to. */
  readonly deleted?: Readonly<Record<ElementId, string>>;
}

/** How the members of a cluster or pool are drawn: side by side, or stacked. */
export type MemberLayout = 'row' | 'column';

/** The usual widths of a figure, and the limits of any other, in millimeters. */
export const PAGE_WIDTHS = { page: 170, slide: 300, least: 50, most: 2_000 } as const;

/** The largest distance of a position from the origin, on either axis. */
export const MAX_COORDINATE = 1_000_000;

/** The place of a top-level box. Only the order of positions matters, and whether they are in the same row. */
export interface Position {
  readonly x: number;
  readonly y: number;
  /** The row of the box among the connected boxes beside it, from 0. The links of a box take precedence, unless `keepsRow` is true. */
  readonly row?: number;
  readonly keepsRow?: boolean;
}

/** A finding that the author has accepted, with the reason. */
export interface Waiver {
  readonly ruleId: string;
  readonly elementId: ElementId;
  readonly reason: string;
}

/** The saved document: plain JSON with the elements keyed by id. Everything else is derived from it. */
export interface Design {
  /** An optional JSON Schema URL for text editors. It is preserved but never fetched. */
  readonly $schema?: string;
  readonly format: 'cluster-design';
  /** Schema version of each kind that the design was written with. */
  readonly versions: Readonly<Record<string, number>>;
  readonly title: string;
  /** The author's annotation of the whole design. */
  readonly note?: string;
  readonly targetOs: TargetOs;
  readonly profile: Profile;
  /** The failure domain level at which replicas, quorum votes and filer heads must be separated. */
  readonly separation: Separation;
  /** The values that differ from the defaults of the resilience analysis. */
  readonly assumptions?: Partial<Assumptions>;
  /** The resilience goal that the design must meet. */
  readonly goal?: Goal;
  readonly document?: DocumentSettings;
  /** Present if the design was imported from configuration files. */
  readonly imported?: DesignOrigin;
  /** The look of all views. See `lookChoiceOf`. */
  readonly look?: LookChoice;
  /** The first view. */
  readonly view: View;
  /** The other views, in order. */
  readonly views?: readonly View[];
  readonly elements: Readonly<Record<ElementId, ElementBase>>;
  /** The waivers, keyed by `<ruleId> <elementId>`. */
  readonly waivers: Readonly<Record<string, Waiver>>;
}

/** The base for templates and imports, whose layers and direction apply to both styles. */
export const FIXED_VIEW: ViewSettings = { hiddenLayers: [], direction: 'LR', titles: 'names' };

/** The settings of a new design: each style uses its own defaults. */
const DEFAULT_VIEW: ViewSettings = { ...FIXED_VIEW, shownLayers: [], autoDirection: true, pageWidth: PAGE_WIDTHS.page };

/** The key of a waiver in `Design.waivers`. */
export function waiverKey(ruleId: string, elementId: ElementId): string {
  return `${ruleId} ${elementId}`;
}

export function emptyDesign(title: string, versions: Readonly<Record<string, number>>): Design {
  return {
    format: 'cluster-design',
    versions,
    title,
    targetOs: DEFAULT_TARGET_OS,
    profile: 'production',
    separation: 'rack',
    look: 'modern',
    view: DEFAULT_VIEW,
    elements: {},
    waivers: {},
  };
}

export function withGoal(design: Design, goal: Goal | undefined): Design {
  if (design.goal === goal) return design;
  const { goal: _, ...rest } = design;
  return goal ? { ...rest, goal } : rest;
}

/** The title for display, with a placeholder if it is empty. */
export function shownTitle({ title }: Design): string {
  return title.trim() || 'Untitled design';
}

/** Appends a suffix such as " (copy)", and shortens the title to stay within the length limit. */
export function titleWithSuffix(design: Design, ending: string): string {
  // Do not cut a surrogate pair in half.
  const start = shownTitle(design)
    .slice(0, MAX_NAME_LENGTH - ending.length)
    .replace(/[\ud800-\udbff]$/, '');
  return `${start}${ending}`;
}

/** The member layout that the author chose for a cluster or pool. */
export function memberLayoutOf({ memberLayouts = {} }: ViewSettings, id: ElementId): MemberLayout | undefined {
  return Object.hasOwn(memberLayouts, id) ? memberLayouts[id] : undefined;
}
