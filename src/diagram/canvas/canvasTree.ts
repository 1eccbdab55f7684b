import type { MemberLayout, Position } from '../../core/model/design.ts';
import type { ElementBase, ElementId } from '../../core/model/element.ts';
import type { CanvasBox, CanvasLine } from './canvasPart.ts';

/** A box with what is inside it, in sibling order; chips come last, as they stand at the foot. */
export interface CanvasNode {
  readonly id: ElementId;
  readonly element: ElementBase;
  readonly box: CanvasBox;
  /** The form of the box. A container becomes a chip if all its children are shown elsewhere, like a rack of clustered servers. */
  readonly form: CanvasBox['form'];
  readonly parentId: ElementId | undefined;
  readonly children: readonly CanvasNode[];
  /** Only for a cluster or pool with several members: the author's choice, if any. */
  readonly memberLayout?: MemberLayout | 'automatic';
}

/** A line whose ends are boxes on the canvas. */
export interface CanvasLink extends CanvasLine {
  /** Unique among the lines. */
  readonly id: string;
}

/** The boxes and lines of one independent group. It keeps its identity until the group changes. */
export interface CanvasSection {
  /** Its outermost boxes. They are at the root or in a shared container, such as a site. */
  readonly tops: readonly CanvasNode[];
  /** The lines that run inside one of the outermost boxes. */
  readonly innerLinks: readonly CanvasLink[];
  /** The other lines. Their lanes depend on other sections. */
  readonly outerLinks: readonly CanvasLink[];
  readonly links: readonly CanvasLink[];
  readonly nodes: ReadonlyMap<ElementId, CanvasNode>;
  /** The elements that are shown as a pill on a line. */
  readonly pills: ReadonlySet<ElementId>;
}

/** The nesting of the boxes on the canvas, and the lines between them, before layout. */
export interface CanvasTree {
  readonly roots: readonly CanvasNode[];
  readonly links: readonly CanvasLink[];
  readonly sections: readonly CanvasSection[];
  /** The stored positions. Those of anything but a top-level box have no effect. */
  readonly positions: ReadonlyMap<ElementId, Position>;
  /** The section of the element's group; it is empty for a shared element. */
  sectionOf(id: ElementId): CanvasSection;
  node(id: ElementId | undefined): CanvasNode | undefined;
  /** The container in which the element is shown; undefined at the root, and for what has no box. */
  containerOf(id: ElementId): ElementId | undefined;
}
