import { NO_EFFECTS, type Effects } from './defect.ts';
import type { ElementId } from './element.ts';

/**
 * A network partition. A server or location keeps running, but has no connection to anything outside it, clients included.
 * With `fromId`, it loses only the connection to that server or location.
 */
export interface Isolation {
  readonly elementId: ElementId;
  readonly fromId?: ElementId;
}

/** An event in a failure scenario. Order matters: isolate, promote, heal causes split brain. */
export type ScenarioEvent =
  | { readonly type: 'fail'; readonly elementId: ElementId }
  | { readonly type: 'recover'; readonly elementId: ElementId }
  | (Isolation & { readonly type: 'isolate' })
  | (Isolation & { readonly type: 'reconnect' })
  /** An operator stops production and starts its standby. Their relation counts as failed until it recovers, which is the way back. */
  | { readonly type: 'take-over'; readonly elementId: ElementId }
  /** An operator (not the cluster manager) makes the storage element usable for writing on the server. */
  | { readonly type: 'promote'; readonly elementId: ElementId; readonly serverId: ElementId };

/** The scenario in which nothing happens; one object, so that its analyses are shared. */
export const NO_EVENTS: readonly ScenarioEvent[] = [];

/** Where a managed resource runs. `promotedOn` is a subset of `startedOn`, and is empty if the resource is not promotable. */
export interface Placement {
  readonly startedOn: readonly ElementId[];
  readonly promotedOn: readonly ElementId[];
  /** True if the resource was started in partitions that cannot communicate, so neither can stop the other's instance. */
  readonly apart?: boolean;
  /** True if the manager that promoted the resource is one that a fence handler cannot reach, such as drbd-reactor. */
  readonly takesNoBans?: boolean;
  /** The servers on which the resource runs but is blocked, like a lock manager waiting for fencing or quorum. */
  readonly stalledOn?: readonly ElementId[];
  /** The server outside the cluster on which an operator has started the resource. */
  readonly takenOverBy?: ElementId;
}

/** An entry in the event log of a simulation. */
export interface SimulationStep {
  /** The index of the scenario event that caused this step, or -1 for the initial start. */
  readonly event: number;
  readonly elementIds: readonly ElementId[];
  /** One sentence with names: "bob is promoted for r0." */
  readonly text: string;
  /** The cause, in one sentence. Empty if `text` already gives it. */
  readonly why: string;
  readonly mood: 'good' | 'bad' | 'neutral';
}

/** The state of the deployment after the events so far. */
export interface SimulationState {
  /** Elements that the events broke directly, or that start down. */
  readonly broken: ReadonlySet<ElementId>;
  /** All elements that are down, including indirect failures such as the servers in a failed rack, and fenced servers. */
  readonly failed: ReadonlySet<ElementId>;
  /** The network partitions in effect. */
  readonly isolations: readonly Isolation[];
  /** Servers that the cluster powered off by fencing. */
  readonly fenced: ReadonlySet<ElementId>;
  /** Servers that are fenced from storage but still powered on, with the disks that reject their writes. */
  readonly revoked: ReadonlyMap<ElementId, readonly ElementId[]>;
  /** What the defects of the design do. No event changes it. */
  readonly effects: Effects;
  /** Where each managed resource runs, by resource id. */
  readonly placements: ReadonlyMap<string, Placement>;
  /** The private state of each element kind, by kind id, such as replica states, pending brick heals and quorum. */
  readonly facts: Readonly<Record<string, unknown>>;
  readonly steps: readonly SimulationStep[];
  /** Set if the cluster manager did not converge after an event. */
  readonly isUnsettled?: true;
}

/** The state before any event, with no resource started. */
export const INITIAL_STATE: SimulationState = {
  broken: new Set(),
  failed: new Set(),
  isolations: [],
  fenced: new Set(),
  revoked: new Map(),
  effects: NO_EFFECTS,
  placements: new Map(),
  facts: {},
  steps: [],
};

const NOWHERE: Placement = { startedOn: [], promotedOn: [] };

/** Where a managed resource runs. An unknown resource runs nowhere. */
export function placementOf(simulation: SimulationState, managedId: string): Placement {
  return simulation.placements.get(managedId) ?? NOWHERE;
}
