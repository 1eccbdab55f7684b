import type { Assumptions, ComponentClass } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import type { ServiceStatus } from '#core/resilience/serviceStatus.ts';
import type { Result } from '#core/result.ts';
import type { PathContext } from '#core/storage/offer.ts';
import type { HardwareContext, HardwarePart } from './hardware.ts';
import type { ViewContext } from './kind.ts';
import type { Remedy, RemedyContext } from './remedy.ts';

/** A number, or the reason why the design does not determine it. */
export type Estimate = Result<number, string>;

/** What is analyzed: a service, a mount whose storage no service uses, or storage that clients use directly. */
export interface Subject {
  readonly element: ElementBase;
  /** The servers that can run the subject. */
  readonly serverIds: readonly ElementId[];
  /** The storage that the subject uses directly. */
  readonly storageIds: readonly ElementId[];
  /** The storage in `storageIds` and all layers below it. */
  readonly stack: readonly ElementBase[];
}

/** One failure that a subject has survived. */
export interface Recovery {
  readonly subject: Subject;
  readonly before: ViewContext;
  readonly after: ViewContext;
  /** The server that runs or uses the subject afterward. It is `ANY_CLIENT` for network storage. */
  readonly serverId: ElementId;
  /** What failed over: the subject, and the mounts of its storage. */
  readonly moves: readonly { readonly element: ElementBase; readonly fromId: ElementId; readonly toId: ElementId }[];
  readonly assumptions: Assumptions;
  /** How long the server's cluster takes to detect and fence the peers that it lost. Empty if it lost none, and infinite if fencing fails. */
  peerLossPhases(serverId: ElementId): readonly RecoveryPhase[];
}

/** Storage that is analyzed as a subject of its own. */
export interface ServedStorage {
  /** How clients reach the storage. It is analyzed if nothing in the design uses it, or if it is network storage with a client that has no standby. */
  readonly access: 'network' | 'block';
  /** The servers that provide the storage. */
  readonly serverIds: readonly ElementId[];
  /** The servers, filers or controllers that serve the storage in the given state. Empty if no client can use it. */
  hostsIn(view: ViewContext): readonly ElementId[];
  /** The server whose I/O pauses are measured. */
  userIn(view: ViewContext): ElementId;
}

export interface CapacityFigures {
  readonly rawBytes: Estimate;
  readonly usableBytes: Estimate;
  readonly resyncSeconds: Estimate;
}

/** The state of stored data. `degraded` means that it has lost some redundancy. */
export type DataStatus = Exclude<ServiceStatus, 'unavailable'>;

/** Servers that the simulation takes as connected, even if the design gives them no network or no link to it. */
export interface AssumedConnection {
  readonly serverIds: readonly ElementId[];
  readonly networkIds: readonly ElementId[];
  readonly purpose: 'replication' | 'storage';
  /** The fields by which the element names a network, if it has none. */
  fieldsFor(networkId: ElementId): Readonly<Record<string, unknown>>;
}

/** What a kind adds to the resilience analysis. Each function returns nothing for the elements of other kinds. */
export interface KindResilience {
  componentClass(element: ElementBase, index: DesignIndex): ComponentClass | undefined;
  /** What must be bought for an element. A kind can also add parts to the devices of others, such as an adapter to a server. */
  hardware?(element: ElementBase, context: HardwareContext): readonly HardwarePart[];
  assumedConnection?(element: ElementBase, index: DesignIndex): AssumedConnection | undefined;
  servedStorage?(element: ElementBase, paths: PathContext): ServedStorage | undefined;
  /**
   * Defined for the elements of which a volume consists, from its disks to its services. It overrides the fields that only name or size the element
   * with what the simulation derives from them. Volumes that are then equal are simulated once.
   */
  volumeTraits?(element: ElementBase, index: DesignIndex): object | undefined;
  /** True if the number or the order of the volumes can have decided something on the way to this state. */
  countsVolumes?(view: ViewContext): boolean;
  /** The servers that work differently after a failure elsewhere, in a group without volumes and without a cluster manager. */
  serversAffected?(before: ViewContext, after: ViewContext): readonly ElementId[];
  /** By default, storage has the worst status of the layers below it. `statusOf` returns the status of other storage. */
  dataStatus?(storage: ElementBase, view: ViewContext, statusOf: (id: ElementId) => DataStatus): DataStatus | undefined;
  /** True if the subject has lost redundancy outside its storage. */
  isDegraded?(subject: Subject, view: ViewContext): boolean;
  /** Consecutive recovery phases. A `stall` phase runs in parallel with the others. */
  recoveryPhases?(recovery: Recovery): readonly RecoveryPhase[];
  /** True if the subject goes on although neither fencing nor quorum makes sure that the lost servers have stopped. */
  isUnfenced?(recovery: Recovery): boolean;
  peerLossPhases?(serverId: ElementId, recovery: Recovery): readonly RecoveryPhase[];
  /** Why losing the server can lose an unknown amount of acknowledged writes. */
  whyWritesAreLost?(storage: ElementBase, lostServerId: ElementId, view: ViewContext): string | undefined;
  /** The design changes that the search for a resilience goal may combine. */
  remedies?(context: RemedyContext): readonly Remedy[];
  /** The elements for which a second power feed is no remedy. */
  singleFeedIds?(index: DesignIndex): readonly ElementId[];
  capacity?(element: ElementBase, paths: PathContext, assumptions: Assumptions): CapacityFigures | undefined;
  /** Describes the partitions, and the data each side of a split brain would lose if discarded. Empty without a partition or split brain. */
  describeDivision?(view: ViewContext): readonly string[];
}
