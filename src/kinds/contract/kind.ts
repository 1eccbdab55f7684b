import type { Edit } from '../../core/edits/edit.ts';
import type { Action, PaletteItem, Payload, Verdict } from '../../core/edits/verdict.ts';
import type { ViewSettings } from '../../core/model/design.ts';
import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementBase, ElementId, ElementType } from '../../core/model/element.ts';
import type { SimulationState } from '../../core/model/simulationState.ts';
import type { ManagedResource, ResourceManager } from '../../core/resources/managedResource.ts';
import type { SimulationBehavior } from '../../core/simulation/behavior.ts';
import type { Caveat } from '../../core/simulation/caveat.ts';
import type { Offer, PathContext, StorageLayers } from '../../core/storage/offer.ts';
import type { CardDiagramPart } from '../../diagram/model/cardParts.ts';
import type { DiagramLayer, DiagramPart } from '../../diagram/model/diagram.ts';
import type { HostCell } from './hostCell.ts';

/** A design and who manages what in it. */
export interface ManagerInfo {
  readonly index: DesignIndex;
  readonly managers: readonly ResourceManager[];
}

/** What edits may look at. */
export interface EditContext {
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly managers: readonly ResourceManager[];
  /** The container that an element is nested in: dragging it out means leaving that one. */
  containerOf(id: ElementId): ElementId | undefined;
}

/** What may be dropped, connected and done; undefined answers mean "not my business". */
export interface KindEdits {
  readonly palette: readonly PaletteItem[];
  /** `targetId` undefined is the background. */
  drop?(payload: Payload, targetId: ElementId | undefined, context: EditContext): Verdict | undefined;
  connect?(fromId: ElementId, toId: ElementId, context: EditContext): Verdict | undefined;
  actions?(element: ElementBase, context: EditContext): readonly Action[];
  /** What an edit by hand brings along in this kind: where somebody else manages its servers now, or a mount lies elsewhere. */
  settle?(before: ManagerInfo, after: ManagerInfo): Edit;
  /** Of fresh copies those that cannot be beside their originals: nobody mounts the same data once more. */
  surplus?(index: DesignIndex, copyIds: ReadonlySet<ElementId>): readonly ElementId[];
  /** The hostnames, addresses and device names of this kind, for the host table. */
  hostCells?(index: DesignIndex): readonly HostCell[];
}

/** What drawing and configuration may look at. */
export interface ViewContext {
  readonly index: DesignIndex;
  readonly paths: PathContext;
  readonly simulation: SimulationState;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
  offerOf(elementId: ElementId | undefined, serverId: ElementId): Offer;
  /** The state of the element's independent group if the element fails next. */
  afterLossOf(elementId: ElementId): ViewContext;
}

/** What a kind draws from. `index` may cover only one independent group, so facts about the whole design come separately. */
export interface DrawContext extends ViewContext {
  readonly settings: ViewSettings;
  /** The position of an element of one of the `coloredTypes` in the palette's series. */
  colorOf(elementId: ElementId | undefined): number;
}

/** Raises one kind's elements by one version; `elements` are plain JSON of the older form. */
export interface Migration {
  readonly to: number;
  readonly name: string;
  up(elements: Readonly<Record<string, Record<string, unknown>>>): Record<string, Record<string, unknown>>;
}

/** One topology kind: a folder that tells the engine everything about its elements; what it writes is its `KindGenerator`. */
export interface Kind {
  readonly id: string;
  readonly title: string;
  /** Schema version of its elements; raised together with a migration. */
  readonly version: number;
  readonly elements: readonly ElementType[];
  readonly storage: StorageLayers;
  /** Element types that offer no storage, with the reason; the contract test wants every type here or in `storage`. */
  readonly noStorage: Readonly<Record<string, string>>;
  readonly simulation?: SimulationBehavior;
  readonly edits: KindEdits;
  readonly layers: readonly DiagramLayer[];
  /** Name of the DOT graph when this kind takes part; the most specific kind comes last in the list of kinds. */
  readonly graphName?: string;
  /** Its parts of a diagram in the docs style, and the stand-ins and marks that both styles use. */
  diagram(context: DrawContext): readonly DiagramPart[];
  /** Its parts of a diagram in the workbench style. */
  cards(context: DrawContext): readonly CardDiagramPart[];
  /** The types whose elements each get a color of their own. */
  readonly coloredTypes?: readonly ElementType[];
  /** How its elements stand now, one sentence for each thing: for readers who cannot see the figure. */
  describeState(context: ViewContext): readonly string[];
  /** The imported statements that this state depends on, but that are not simulated. */
  caveats?(context: ViewContext): readonly Caveat[];
  managed?(index: DesignIndex, paths: PathContext): readonly ManagedResource[];
  /** Who starts and moves what all kinds name in `managed`. */
  managers?(index: DesignIndex): readonly ResourceManager[];
  readonly migrations: readonly Migration[];
}

/** Marks the front door of a kind; checked by the kind contract test. */
export function defineKind(kind: Kind): Kind {
  return kind;
}
