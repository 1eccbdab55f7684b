import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { FstabEntry } from '#formats/fstab/parseFstab.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import type { HostDocument } from '#import/config/documents.ts';
import type { Mount, Server } from '../../model/elements/index.ts';
import type { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import type { SharedStorage } from './devices.ts';
import type { RemoteMount } from './remoteMount.ts';

/** What a storage kind offers to the steps that import mounts and cluster resources. */
export interface StorageProvider {
  /** Finds or adds the storage behind a `host:path` mount. Undefined if another kind handles this filesystem type. */
  findRemote?(fsType: string, request: RemoteMount, clients: readonly Server[]): ElementBase | undefined;
  /** Adds a block device that several servers reach and that no file describes. */
  addShared?(device: UnknownDevice): SharedStorage;
  /** Gives the servers access to storage of this kind. */
  connect?(storage: ElementBase, servers: readonly Server[], at: SourceLine): void;
  /** Filters the options of a mount of this kind's storage, removing the options that the storage itself implies. */
  mountOptions?(storage: ElementBase, options: readonly string[]): readonly string[] | undefined;
  /** Whether a machine, or one of its fstab entries, is already represented by an element of this kind. */
  isTaken?(document: HostDocument, entry?: FstabEntry): boolean;
  /** Called for each block device that an fstab mounts. */
  mounted?(fact: FstabMount): void;
  /** Imports the cluster resources that share the given mounts over the network, such as NFS exports. */
  importExports?(primitives: readonly Primitive[], mounts: readonly Mount[], address?: FloatingAddress): void;
  readonly replication?: Replication;
}

/** What is known of a shared block device that no storage kind has imported. */
export interface UnknownDevice {
  readonly name: string;
  /** Its path, if a file names the device itself and not a volume group on it. */
  readonly path: string | undefined;
  readonly size: number | undefined;
  /** The cluster that uses the device. */
  readonly owner: ElementBase;
  readonly at: SourceLine;
}

/** An fstab entry and what it was imported as. */
export interface FstabMount {
  readonly document: HostDocument<'fstab'>;
  readonly entry: FstabEntry;
  readonly server: Server;
  readonly mount: Mount;
  readonly storage: ElementBase;
}

/** The replicated storage of an import, which a cluster manager promotes. */
export interface Replication {
  readonly resources: readonly ReplicatedResource[];
  /** Adds a resource that a cluster manager runs but no input file defines. */
  addUndefined(name: string, servers: readonly Server[], at: SourceLine): ReplicatedResource;
}

export interface ReplicatedResource {
  readonly resource: ElementBase & { readonly resourceName: string; readonly mode: 'single-primary' | 'dual-primary' };
  readonly volumes: readonly SharedStorage[];
  readonly replicas: readonly {
    readonly server: Server;
    readonly replica: ElementBase & {
      readonly role: 'primary' | 'secondary' | 'tie-breaker';
      readonly disks: readonly { readonly backingId?: ElementId | undefined }[];
    };
  }[];
  /** False if no file defines the resource and only a cluster manager's configuration mentions it. */
  readonly isDefined: boolean;
  /** The servers that status output shows as primary. */
  readonly shownPrimaries: readonly Server[];
  /** Adds a volume with the given device path to a resource that no file defines. */
  addVolume(path: string, at: SourceLine): SharedStorage;
  /** Makes the servers primary. `at` is undefined if no file specifies the roles. An empty list selects the first servers with a disk. */
  setPrimaries(servers: readonly Server[], at: SourceLine | undefined): void;
}

/** The providers of all storage kinds. */
export interface Storage {
  readonly providers: StorageProvider[];
  /** The storage of a network mount. Undefined for a block device. */
  findRemote(request: FstabEntry & Pick<RemoteMount, 'isMounted'>, clients: readonly Server[]): ElementBase | undefined;
  addShared(device: UnknownDevice): SharedStorage | undefined;
  connect(storage: ElementBase, servers: readonly Server[], at: SourceLine): void;
  isTaken(document: HostDocument, entry?: FstabEntry): boolean;
  replication(): Replication | undefined;
}

export function createStorage(): Storage {
  const providers: StorageProvider[] = [];
  return {
    providers,
    findRemote: ({ source, fsType, options, at, isMounted }, clients) => {
      const [, bracketed, plain, path] = /^(?:\[([^\]]+)\]|([^/:]+)):(.+)$/s.exec(source) ?? [];
      const host = bracketed ?? plain;
      if (host === undefined || path === undefined) return undefined;
      return providers
        .map((one) => one.findRemote?.(fsType, { host, path, options, at, isMounted }, clients))
        .find(Boolean);
    },
    addShared: (device) => providers.find((one) => one.addShared)?.addShared?.(device),
    connect: (storage, servers, at) => {
      for (const provider of providers) provider.connect?.(storage, servers, at);
    },
    isTaken: (document, entry) => providers.some((provider) => provider.isTaken?.(document, entry)),
    replication: () => providers.find(({ replication }) => replication)?.replication,
  };
}
