import type { ClaimType } from '#core/claims/claim.ts';
import type { Edit } from '#core/edits/edit.ts';
import type { Action, PaletteItem, Payload, Verdict } from '#core/edits/verdict.ts';
import type { Connection } from '#core/model/connection.ts';
import type { Design, ViewSettings } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId, ElementType } from '#core/model/element.ts';
import type { ImportedOption } from '#core/model/imported.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import type { Unlisted } from '#core/model/unlisted.ts';
import type { ManagedResource, ResourceManager } from '#core/resources/managedResource.ts';
import type { SimulationBehavior } from '#core/simulation/behavior.ts';
import type { Caveat } from '#core/simulation/caveat.ts';
import type { Offer, PathContext, StorageLayers } from '#core/storage/offer.ts';
import type { DiagramLayer, DiagramPart } from '#diagram/model/diagram.ts';
import type { HostCell } from './hostCell.ts';
import type { Line } from './line.ts';
import type { StandbyPair } from './standbyPair.ts';

/** A design, and which cluster manager controls each of its resources. */
export interface ManagerInfo {
  readonly index: DesignIndex;
  readonly managers: readonly ResourceManager[];
}

/** A design before or after an edit, with the routes from its servers to its storage. */
export interface EditState extends ManagerInfo {
  readonly paths: PathContext;
}

export interface GroupedState extends EditState {
  /** The independent group of an element. If two designs give the same object, nothing that the element depends on has changed. */
  groupOf(id: ElementId): object;
}

/** The read-only context that edit handlers receive. Through `drop` and `link`, a handler can build on the gestures of other kinds. */
export interface EditContext extends EditState {
  /** The container of an element. Dragging the element out of the container removes it from there. */
  containerOf(id: ElementId): ElementId | undefined;
  isStorage(element: ElementBase): boolean;
  /** The elements that an element stands for in a gesture, according to all kinds. */
  representedBy(element: ElementBase): readonly ElementBase[];
  drop(payload: Payload, targetId: ElementId | undefined): Verdict;
  link(fromId: ElementId, toId: ElementId): Verdict;
  /** The context of another design, for the later steps of an edit. */
  at(design: Design): EditContext;
}

/** The drops, connections and actions that a kind supports. A handler returns undefined to leave the decision to other kinds. */
export interface KindEdits {
  readonly palette: readonly PaletteItem[];
  /** An undefined `targetId` means the diagram background. */
  drop?(payload: Payload, targetId: ElementId | undefined, context: EditContext): Verdict | undefined;
  connect?(fromId: ElementId, toId: ElementId, context: EditContext): Verdict | undefined;
  /**
   * The elements that an element stands for in the diagram, such as the volume for the disk of a brick or the exports for a filer. A link that
   * has no meaning for the element itself applies to them.
   */
  represents?(element: ElementBase, index: DesignIndex): readonly ElementBase[];
  /** For each element type, a sentence that says what it can be linked to. It completes the refusal of other links. */
  readonly linkAdvice?: Readonly<Record<string, string>>;
  /** What the line of an element's part with this key stands for. Undefined for a line that only follows from other settings. */
  line?(element: ElementBase, key: string, context: EditContext): Line | undefined;
  /** Prepares the deletion of elements, so that what can outlive them does. */
  beforeRemoval?(ids: ReadonlySet<ElementId>, context: EditContext): Edit;
  actions?(element: ElementBase, context: EditContext): readonly Action[];
  /** Applies the follow-up changes that a user's edit requires, for example after a server joins a cluster or a mount changes storage. */
  settle?(before: GroupedState, after: GroupedState): Edit;
  /** Fits pasted copies to their originals: connects them to shared storage, and discards those that would conflict. */
  fitCopies?(copyIds: ReadonlySet<ElementId>, context: EditContext): Edit;
  /** The hostnames, addresses and device names of this kind, for the host table. */
  hostCells?(index: DesignIndex): readonly HostCell[];
}

/** The read-only context for drawing diagrams and generating configuration. */
export interface ViewContext {
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly simulation: SimulationState;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
  offerOf(elementId: ElementId | undefined, serverId: ElementId): Offer;
  /** The simulated state of the element's independent group after the element fails as the next event. */
  afterLossOf(elementId: ElementId): ViewContext;
}

/** The context for drawing. `index` may cover only one independent group, so design-wide data is passed separately. */
export interface DrawContext extends ViewContext {
  readonly settings: ViewSettings;
  /** The index into the color palette for an element of one of the `coloredTypes`. */
  colorOf(elementId: ElementId | undefined): number;
}

/** A kind's share of the simulated state of an element. The engine completes it. */
export interface KindState {
  /** The servers on which it runs, if it is something that runs. */
  readonly hostIds?: readonly ElementId[];
  /** The role, such as "Primary", of an element that has no shape of its own in the diagram. */
  readonly role?: string;
  /** For the element of a standby pair: an operator has switched to it. The simulation lists it as failed until the way back. */
  readonly hasTakenOver?: boolean;
}

/** Upgrades a kind's elements by one schema version. `elements` is plain JSON in the older form. */
export interface Migration {
  readonly to: number;
  readonly name: string;
  up(elements: Readonly<Record<string, Record<string, unknown>>>): Record<string, Record<string, unknown>>;
}

/**
 * A storage technology or topology, such as DRBD or NAS. A kind defines its element types and how they are edited, simulated and
 * drawn. Its configuration files come from a separate `KindGenerator`.
 */
export interface Kind {
  readonly id: string;
  readonly title: string;
  /** The schema version of its elements. Each increment needs a migration. */
  readonly version: number;
  readonly elements: readonly ElementType[];
  /** The addresses, ports, devices, paths and names that its elements own. */
  readonly claims?: readonly ClaimType[];
  readonly storage: StorageLayers;
  /** The element types that provide no storage, with the reason. The contract test requires each type to be here or in `storage`. */
  readonly noStorage: Readonly<Record<string, string>>;
  readonly simulation?: SimulationBehavior;
  readonly edits: KindEdits;
  readonly layers: readonly DiagramLayer[];
  /** The name of the DOT graph if the design uses this kind. The last such kind in the list, the most specific one, wins. */
  readonly graphName?: string;
  /** Describes the kind's elements as cards, rows, frames and links, with their status. Both styles are derived from it. */
  diagram(context: DrawContext): readonly DiagramPart[];
  /** The types whose elements each get a color of their own. */
  readonly coloredTypes?: readonly ElementType[];
  /** Describes the simulated state of its elements, one sentence each. This is the text alternative to the diagram. */
  describeState(context: ViewContext): readonly string[];
  /** The imported statements that affect this state but are not simulated. */
  caveats?(context: ViewContext): readonly Caveat[];
  /**
   * The values that an unknown field could have, if the imported files allow fewer than its schema does or if other fields change with it.
   * Each candidate is a set of fields.
   */
  placeholderCandidates?(element: ElementBase, field: string, index: DesignIndex): readonly object[] | undefined;
  /**
   * What else may exist, given the unknown fields of a group: a quorum device if the votes are unknown, for example. A result that these
   * elements change is treated like one that depends on a placeholder.
   */
  unlistedElements?(group: Pick<ViewContext, 'index' | 'managed'>): readonly Unlisted[];
  /** The ids of the rules for mistakes in imported files that affect failure behavior, but that the simulation treats as corrected. */
  readonly unsimulatedMistakes?: readonly string[];
  /** The options in the imported statements that are stored in an element. */
  importedOptions?(element: ElementBase): readonly ImportedOption[];
  /** Returns updated elements, without the imported values that later edits have replaced. */
  withoutReplacedValues?(index: DesignIndex, managed: readonly ManagedResource[]): readonly ElementBase[];
  /** What only this kind knows of the simulated state of one of its elements. */
  stateOf?(element: ElementBase, context: ViewContext): KindState | undefined;
  /** The network connections for the bundle's README. The design document takes those to external storage. */
  connections?(index: DesignIndex): readonly Connection[];
  standbys?(index: DesignIndex): readonly StandbyPair[];
  managed?(index: DesignIndex, paths: PathContext): readonly ManagedResource[];
  /** The cluster managers that start and move the resources that all kinds list in `managed`. */
  managers?(index: DesignIndex): readonly ResourceManager[];
  readonly migrations: readonly Migration[];
}

/** Declares a kind. The kind contract test checks every declared kind. */
export function defineKind(kind: Kind): Kind {
  return kind;
}
