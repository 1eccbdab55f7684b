import type { ElementBase } from '#core/model/element.ts';

/** Something that takes over from production when an operator decides so. */
export interface StandbyPair {
  /** The element that a `take-over` event names. */
  readonly element: ElementBase & {
    readonly lagSeconds?: number | undefined;
    readonly takeoverMinutes?: number | undefined;
  };
  readonly production: ElementBase;
  readonly standby: ElementBase;
  /** False if the bundle leaves the replication and the takeover to the user. */
  readonly isConfigured: boolean;
}
