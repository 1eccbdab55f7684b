import type { DesignIndex } from '#core/model/designIndex.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';

/** Something that takes over from production when an operator decides so. */
export interface StandbyPair {
  /** The element that a `take-over` event names. */
  readonly element: ElementBase & {
    readonly lagSeconds?: number | undefined;
    readonly takeoverMinutes?: number | undefined;
  };
  readonly production: ElementBase;
  readonly standby: ElementBase;
  /** What the standby cannot work without, besides its machines. */
  readonly partIds: readonly ElementId[];
  /** False if the bundle leaves the replication and the takeover to the user. */
  readonly isConfigured: boolean;
  /** True if production writes without the standby in this state. */
  isBehind?(state: { readonly index: DesignIndex; readonly simulation: SimulationState }): boolean;
}
