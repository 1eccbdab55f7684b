import type { ElementId } from '#core/model/element.ts';
import type { Typeface } from '#formats/fonts.ts';
import type { Point } from '../layout/layout.ts';

/** The SVG presentation attributes of a shape. Colors are hex values or "none", and in Graphviz's picture also names. */
export interface Paint {
  readonly fill?: string;
  readonly stroke?: string;
  readonly strokeWidth?: number;
  readonly strokeDasharray?: string;
  readonly strokeLinecap?: 'round';
  readonly strokeLinejoin?: 'round';
  readonly opacity?: number;
}

/** One shape of the drawing; lengths in points. */
export type Shape =
  | ({
      readonly tag: 'rect';
      readonly x: number;
      readonly y: number;
      readonly width: number;
      readonly height: number;
      readonly rx?: number;
    } & Paint)
  | ({
      readonly tag: 'ellipse';
      readonly cx: number;
      readonly cy: number;
      readonly rx: number;
      readonly ry: number;
    } & Paint)
  | ({ readonly tag: 'path'; readonly d: string; readonly transform?: string } & Paint)
  | ({ readonly tag: 'polygon'; readonly points: string } & Paint)
  | ({
      readonly tag: 'text';
      readonly x: number;
      readonly y: number;
      readonly text: string;
      readonly fontSize: number;
      /** The width that the text is condensed to. */
      readonly textLength?: number;
      readonly lengthAdjust?: 'spacingAndGlyphs';
      readonly fontWeight?: 'bold';
      readonly textAnchor?: 'middle' | 'end';
    } & Paint);

/** All that is drawn for one element, or for one of its arrows. */
export interface DrawingItem {
  /** Unique in the drawing, and stable for as long as the element is drawn. */
  readonly key: string;
  readonly elementId: ElementId;
  /** Further elements that the item represents, such as the other clients of a collapsed card. */
  readonly alsoIds?: readonly ElementId[];
  /** The ids of further lines that the item's line is merged from. */
  readonly mergedIds?: readonly string[] | undefined;
  readonly kind: 'group' | 'box' | 'arrow';
  /** The accessible label: "Data Disk, read-write, in alice". */
  readonly label: string;
  /** The words of the label for what colors and badges show: "read-write". */
  readonly state?: string;
  /** What a line means, if it reads as a sentence between its ends: "depends on". */
  readonly verb?: string | undefined;
  /** The rectangle for hit testing and the selection frame. Arrows are hit along their line instead. */
  readonly frame?: { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
  readonly shapes: readonly Shape[];
  /** The title of another item, or a decoration: it cannot be selected, and is not read out. */
  readonly isCaption?: boolean;
  /** No line of its text continues the one before it. */
  readonly isUnwrapped?: boolean;
  /** True for an element's row on a standby server. */
  readonly isStandby?: boolean;
  /** The key of the item that contains this item. */
  readonly parentKey?: string;
  /** The ends of the line, if the item is a network. */
  readonly bus?: readonly [Point, Point];
  /** What an arrow connects, and its corners from the first end to the second. */
  readonly connector?: {
    readonly fromKey: string;
    readonly toKey: string;
    readonly points: readonly Point[];
    readonly heads: 'forward' | 'both' | 'none';
  };
}

/** The `verb` of a line, by its meaning. */
export const VERBS: Readonly<Partial<Record<string, string>>> = { dependency: 'depends on', member: 'includes' };

/** What an item stands for, whatever its shapes are. */
export type Subject = Pick<
  DrawingItem,
  'key' | 'elementId' | 'alsoIds' | 'mergedIds' | 'kind' | 'label' | 'state' | 'verb' | 'isCaption' | 'isStandby'
>;

export interface LineSubject extends Subject {
  readonly ends: Omit<NonNullable<DrawingItem['connector']>, 'points'>;
}

export interface BoxSubject extends Subject {
  /** For each line of its text, the member of the group that it is about, if any. */
  readonly texts: readonly (Subject | undefined)[];
}

/** The subjects of the Graphviz style, by the ids of its parts. */
export interface Subjects {
  readonly frames: ReadonlyMap<string, Subject>;
  readonly boxes: ReadonlyMap<string, BoxSubject>;
  readonly lines: ReadonlyMap<string, LineSubject>;
}

/** A finished diagram as a list of shapes. The page and the image files render the same list. */
export interface Drawing {
  /** The bounds of the drawing, in points. */
  readonly view: { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
  readonly paper: string;
  /** The text color for this background. Selection frames use it. */
  readonly ink: string;
  readonly font: Typeface;
  /** In painting order: groups from outside to inside, arrows, captions, boxes. */
  readonly items: readonly DrawingItem[];
  /** The shapes of an image file that belong to no element: the title and the legend. */
  readonly around?: readonly Shape[];
}
