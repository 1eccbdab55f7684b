import type { ElementId } from '#core/model/element.ts';
import type { Builder } from '../builder.ts';

/** The storage that some servers need for one filesystem. */
export interface StorageNeed {
  /** The preferred server first. */
  readonly serverIds: readonly ElementId[];
  readonly size: number | undefined;
  /** Several servers use the data at the same time. */
  readonly isConcurrent: boolean;
}

/** One way to store data redundantly, built with the steps of its wizard. */
export interface StorageType {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  /** The type of the element that holds the data. */
  readonly elementType: string;
  /** The mode that the parent of that element has, if two storage types share an element type. */
  readonly mode?: string;
  readonly needsCluster: boolean;
  /** How many servers can use the data. Default: any number. */
  readonly maxServers?: number;
  /** The filesystem of a block device. Undefined for storage that is mounted over the network. */
  fsType(need: StorageNeed): 'xfs' | 'gfs2' | undefined;
  /** Adds the storage and returns it. `device` is the parent of the storage that the same change added before. */
  add(builder: Builder, need: StorageNeed, device: ElementId | undefined): ElementId;
  /** If the storage can serve the exports of an NFS server itself, moves them there and returns the device. */
  adoptExports?(builder: Builder, need: StorageNeed, nfsServerId: ElementId): ElementId;
}
