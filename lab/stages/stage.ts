import type { ElementId } from '../../src/core/model/element.ts';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import type { StorageDevices } from '../devices/startDevices.ts';
import type { Guest } from '../hosts/guest.ts';
import type { LabPlan } from '../plan/planLab.ts';

/** A running lab. */
export interface Lab {
  readonly plan: LabPlan;
  readonly guests: readonly Guest[];
  readonly folder: string;
  readonly history: History;
  /** Set when the lab has booted. */
  storage?: StorageDevices;
}

export function guestOf({ guests }: Lab, serverId: ElementId): Guest {
  const guest = guests.find(({ plan }) => plan.id === serverId);
  if (!guest) throw new Error(`${serverId} has no guest.`);
  return guest;
}

/** What the earlier stages have done. A checkpoint saves it. */
export interface History {
  /** The failures and recoveries that lead the simulation to the current state. */
  events: readonly ScenarioEvent[];
  /** The times at which data was stored in the services. */
  stored: readonly string[];
  /** The failed actions that Pacemaker still lists, and that were already checked. */
  readonly failures: string[];
}

/** A part of a run. A resumed run continues after the last stage that was completed. */
export interface Stage {
  readonly name: string;
  /** Throws if it cannot finish. The checks that it has reported until then are kept. */
  run(lab: Lab, report: Report): Promise<void>;
}

export type Report = (group: CheckGroup) => void;

/** The checks of one event, such as a fault. */
export interface CheckGroup {
  readonly title: string;
  readonly checks: readonly Check[];
}

/** One row of the report. It fails if the two values differ. A measurement has no expected value. */
export interface Check {
  readonly subject: string;
  readonly expected?: string;
  readonly observed: string;
  /** The number that the table of a release takes from this row. */
  readonly figure?: { readonly name: 'outage' | 'records'; readonly value: number };
}

export function isFailed({ expected, observed }: Check): boolean {
  return expected !== undefined && expected !== observed;
}
