import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import type { SimulationState } from '../model/simulationState.ts';

export type Access = 'read-write' | 'read-only' | 'none';

/** The access that a storage element provides to one server. Storage layers of different element kinds stack through this interface. */
export interface Offer {
  readonly medium: 'block' | 'file';
  readonly access: Access;
  /** True if several servers may use it read-write at once without harm (cluster filesystem, NFS, GlusterFS, raw LUN). */
  readonly concurrent: boolean;
  /** True if the server sees the device, although a layer on it, such as an inactive volume group, allows no access. */
  readonly isAttached?: true;
  /** The reason for this access level, for tooltips and the failure list. */
  readonly why?: string;
}

/** How the operating system of a server names a piece of storage: for fstab, Filesystem agents and mount units. */
export interface SystemPath {
  /** The device or mount source: "/dev/drbd0", "nas1:/export/kolab", "n1:/gv0". */
  readonly device: string;
  /** The filesystem type, only for storage that can be mounted: "xfs", "nfs4", "glusterfs". */
  readonly fstype?: string;
  readonly options?: readonly string[];
  /** The underlying SCSI device, which can hold a persistent reservation. */
  readonly scsi?: { readonly device: string; readonly isMultipath: boolean } | undefined;
  /** What happens if the server loses this storage. Set only for storage that one server can lose while another keeps it. */
  readonly loss?: StorageLoss;
  /** Set for a network filesystem. */
  readonly share?: NetworkShare;
}

/** How the server of a network filesystem treats its clients. */
export interface NetworkShare {
  /** How many seconds it keeps the locks of a dead client, and the setting that decides this. Absent if they never expire. */
  readonly lease?: { readonly seconds: number; readonly setting: string };
  /** The mount options with which locks never reach the server. */
  readonly localLockOptions?: readonly string[];
  readonly squashesRoot?: boolean;
}

/** What happens when a server loses its connection to remote storage. */
export interface StorageLoss {
  /** The longest time, in seconds, that I/O can wait and still complete. */
  readonly longestWait: number;
  /** How many seconds I/O can stall while another path or controller takes over. Absent without a second path. */
  readonly failoverStall?: number | undefined;
  /** True if I/O blocks forever after the loss, so that the resources on the storage cannot be stopped. */
  readonly isEndless: boolean;
  /** Why the server cannot use the storage in this state. Undefined if it can. */
  whyLost(simulation: SimulationState): string | undefined;
}

/** A managed resource that must be active on a server before storage can be used there. */
export interface Need {
  readonly managedId: string;
  readonly action: 'start' | 'promote';
}

/** The context in which a storage layer computes the access that it provides. */
export interface StorageContext {
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  /** The access that `elementId` provides to the server. Valid only for elements that `restsOn` returns. */
  offerOf(elementId: ElementId, serverId: ElementId): Offer;
}

/** Defines how the elements of one type provide storage, and what they depend on. */
export interface StorageLayer<T extends ElementBase = ElementBase> {
  /** What data on it is stored on, as in "/data moves to a SAN". Omitted for a layer that only passes storage on, such as a filesystem. */
  readonly technology?: string;
  /** The storage directly below this element, whether it works or not. Elements in a dependency cycle provide no access. */
  restsOn(element: T, index: DesignIndex): readonly ElementId[];
  offer(element: T, serverId: ElementId, context: StorageContext): Offer;
  /** The device path on a server. Undefined if the server has no path to the element. */
  systemPath?(element: T, serverId: ElementId, paths: PathContext): SystemPath | undefined;
  needs?(element: T, index: DesignIndex): readonly Need[];
  /** True if other hosts serve this storage. The cluster resources that it requires on those hosts are not required on the client. */
  readonly servesOverNetwork?: true;
  /** The servers that could use the element if nothing has failed, whatever their current role. */
  reaches(element: T, paths: PathContext): readonly ElementId[];
  /** The servers outside its cluster that have a copy of the element, and that an operator can let take over. */
  recoveryServers?(element: T, paths: PathContext): readonly ElementId[];
  /** Its capacity in bytes, if specified. Omitted if the kind checks the capacity itself. */
  size?(element: T, paths: PathContext): number | undefined;
}

/** Queries on the storage stack that do not depend on the simulated state. */
export interface PathContext {
  readonly index: DesignIndex;
  systemPath(elementId: ElementId | undefined, serverId: ElementId): SystemPath | undefined;
  /** The resources that the element and the storage below it require, down to storage that other hosts serve. */
  needs(elementId: ElementId | undefined): readonly Need[];
  reaches(elementId: ElementId | undefined): readonly ElementId[];
  recoveryServers(elementId: ElementId | undefined): readonly ElementId[];
  /** The storage directly below the element. Empty for an element in a cycle. */
  restsOn(elementId: ElementId | undefined): readonly ElementId[];
  /** Its capacity in bytes. Undefined if it is not specified. */
  sizeOf(elementId: ElementId | undefined): number | undefined;
}

export type StorageLayers = Readonly<Record<string, StorageLayer<never>>>;

/** An `Offer` that grants no access to the storage, with the reason. */
export function noOffer(medium: Offer['medium'], why: string): Offer {
  return { medium, access: 'none', concurrent: false, why };
}
