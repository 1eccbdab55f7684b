import type { Assumptions, ComponentClass } from '../model/assumptions.ts';
import type { Defect } from '../model/defect.ts';
import type { ElementId } from '../model/element.ts';
import type { Caveat } from '../simulation/caveat.ts';
import type { CutSet } from './cutSets.ts';
import type { Contribution, RatedComponent } from './downtime.ts';
import type { ServiceStatus } from './serviceStatus.ts';

/** The phases of a recovery, in order. A `stall` is an I/O pause without a failover. */
export const PHASE_LABELS = {
  detection: 'Detection',
  membership: 'New membership',
  quorum: 'Quorum device vote',
  fencing: 'Fencing',
  stop: 'Stop',
  promotion: 'Promotion',
  mount: 'Mount',
  retry: 'Start is repeated',
  locks: 'Stale locks expire',
  start: 'Service start',
  clients: 'Clients reconnect',
  stall: 'I/O stall',
} as const;

export interface RecoveryPhase {
  readonly phase: keyof typeof PHASE_LABELS;
  readonly seconds: number;
  /** The setting or assumption that determines the duration of this phase. */
  readonly basis: string;
}

/** The result of the resilience analysis. It is plain JSON, and the output of `quorate analyze --format json`. */
export interface ResilienceReport {
  readonly title: string;
  /** The requested maximum number of failures in a cut set. */
  readonly order: number;
  /** The findings that bear on the figures. */
  readonly defects: readonly Defect[];
  readonly services: readonly ServiceResilience[];
  /** For each site, what its loss does to each service that works without a failure. */
  readonly siteLosses: readonly SiteLoss[];
  readonly standbys: readonly StandbySummary[];
  readonly capacity: readonly Capacity[];
  /** All components whose failure was simulated. */
  readonly components: readonly Component[];
  /** The site that is implied for the machines without one. Only the downtime with site loss and `siteLosses` count it. */
  readonly implied: readonly ImpliedDomain[];
  /** The classes of the components that an import assumed to exist. Their failures are not counted. */
  readonly unknownClasses: readonly ComponentClass[];
  readonly assumptions: Assumptions;
  /** Why the results may be wrong or incomplete. They include the defects and the caveats as text. */
  readonly warnings: readonly string[];
  readonly caveats: readonly Caveat[];
}

/** An element that can fail, or a network partition, whose id is `isolate:ID` or `isolate:ID:ID`. */
export interface Component extends RatedComponent {
  readonly id: ElementId;
  readonly name: string;
  /** Present if the name has two parts, as “OS Disk of alice” does. */
  readonly part?: { readonly name: string; readonly of: string };
  /** Present for a network, link or storage system that the design leaves out, and cannot work without. */
  readonly isImplied?: true;
  /** Present for a server or storage system that is in no site. */
  readonly lacksSite?: true;
  /** Present for a bond, or a network with specified switches: what its failure stands for. It has no probability. */
  readonly remark?: string;
}

/** The effect of one failure on a service. */
export interface SingleFailure {
  readonly elementId: ElementId;
  readonly status: ServiceStatus;
  /** How long the failure interrupts the service. Null if the service does not come back by itself. */
  readonly interruptionSeconds: number | null;
  /** Present for a failover or an isolation that nothing fences. It can corrupt the data, so the figures count it as a split brain. */
  readonly isUnfenced?: true;
  /** Present if an operator can end the outage by switching to a standby: the stated takeover time, or else that of a manual recovery. */
  readonly takeoverSeconds?: number;
}

/** A remote copy or a standby link. */
export interface StandbySummary {
  readonly id: ElementId;
  /** The name of what takes over. */
  readonly name: string;
  /** Present if the replication and the takeover are assumed. */
  readonly remark?: string;
}

/** What the loss of a site does to a service. For each figure that is null, `reasons` says why. */
export interface SiteLoss {
  readonly siteId: ElementId;
  readonly siteName: string;
  readonly serviceId: ElementId;
  /** With `takeover`, an operator switches to standbys. With `rebuild`, they have the data but do not start the service. */
  readonly outcome: 'continues' | 'failover' | 'takeover' | 'rebuild' | 'stops';
  readonly standbyIds: readonly ElementId[];
  readonly rtoSeconds: number | null;
  readonly rpoSeconds: number | null;
  readonly reasons: Partial<Readonly<Record<'rtoSeconds' | 'rpoSeconds', string>>>;
}

/**
 * `service`: a service, or a mount that no service uses. `client`: a service or mount on network storage, with no standby server. `storage`: a
 * client's NFS export or GlusterFS volume, or unused storage. `users`: a box at which dependencies start. `tier`: a tier, and `member` one of its services.
 */
export type SubjectRole = 'service' | 'storage' | 'client' | 'users' | 'tier' | 'member';

/** The results for a service, a client or storage. For each figure that is null, `reasons` says why. */
export interface ServiceResilience {
  readonly id: ElementId;
  readonly name: string;
  readonly role: SubjectRole;
  /** Present if it only stands by for production. It then counts neither toward a goal nor as the worst service. */
  readonly isStandby?: true;
  /** If this client or tier member is identical to an earlier one, the id of the first. Reports show them as one row. */
  readonly sameAs: ElementId | null;
  /** Services with the same number belong to one independent cluster, and have the same `failures`. */
  readonly group: number;
  /** Its status when nothing has failed. */
  readonly status: ServiceStatus;
  /** The maximum cut set size that was searched. */
  readonly order: number;
  readonly singlePointsOfFailure: readonly ElementId[];
  readonly cutSets: readonly (readonly ElementId[])[];
  /** The cut sets with their outcomes. */
  readonly scenarios: readonly CutSet[];
  readonly failures: readonly SingleFailure[];
  /** The fraction of time in which the service works, from 0 to 1. */
  readonly availability: number | null;
  /** The sum of the unavailability from cut sets and from failovers. Like all figures that do not say otherwise, it leaves out the loss of a site. */
  readonly unavailability: number | null;
  readonly unavailabilityWithSiteLoss: number | null;
  /** The unavailability if an operator switches to a standby wherever that ends an outage. Null if that helps with no single failure. */
  readonly unavailabilityWithTakeover: number | null;
  readonly unavailabilityWithSiteLossAndTakeover: number | null;
  readonly staticUnavailability: number | null;
  readonly failoverUnavailability: number | null;
  /** The most that larger cut sets can add to `unavailability`. */
  readonly truncationBound: number;
  readonly outagesPerYear: number | null;
  readonly contributions: readonly Contribution[];
  /** The server, filer or controller whose loss is the typical failure, which `rtoSeconds` and `rpoSeconds` describe. */
  readonly activeServerId: ElementId;
  readonly rtoSeconds: number | null;
  readonly rtoPhases: readonly RecoveryPhase[];
  /** The longest interruption from a single failure that the service survives. Null if `rtoSeconds` is null, or if a failover is blocked. */
  readonly worstRtoSeconds: number | null;
  /** The component whose failure causes `worstRtoSeconds`. */
  readonly worstRtoCauseId: ElementId | null;
  readonly worstRtoPhases: readonly RecoveryPhase[];
  /** The single points of failure that affect only its active server, such as an unmonitored link. They miss an RTO goal. Empty without a worst RTO. */
  readonly missedFailovers: readonly ElementId[];
  readonly rpoSeconds: number | null;
  readonly reasons: Partial<
    Readonly<Record<'unavailability' | 'rtoSeconds' | 'worstRtoSeconds' | 'rpoSeconds', string>>
  >;
}

/** The reason given for a service without an RPO. Such a service cannot miss an RPO goal. */
export const NO_DATA = 'It has no data on the storage of the design.';

export interface Capacity {
  readonly id: ElementId;
  readonly name: string;
  readonly rawBytes: number | null;
  readonly usableBytes: number | null;
  /** The time to copy all data to a replaced disk. */
  readonly resyncSeconds: number | null;
  readonly reasons: Partial<Readonly<Record<'rawBytes' | 'usableBytes' | 'resyncSeconds', string>>>;
}

/** The site that a design does not specify. */
export interface ImpliedDomain {
  readonly id: ElementId;
  readonly sort: 'site';
  /** The servers and storage systems that share it. */
  readonly elementIds: readonly ElementId[];
  readonly message: string;
}
