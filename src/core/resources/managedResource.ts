import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementId } from '../model/element.ts';
import type { Identity } from '../model/identifiers.ts';
import type { Option } from '../model/optionList.ts';
import type { SimulationState } from '../model/simulationState.ts';
import type { Need } from '../storage/offer.ts';

/** An operation such as monitor, start or stop, with its timing in Pacemaker notation ("29s"). */
export interface ManagedOperation {
  readonly name: string;
  readonly interval: string;
  /** The timeout, at least what the agent's metadata advises. Pacemaker ignores that advice and defaults to 20 s. */
  readonly timeout: string;
  readonly role?: 'Promoted' | 'Unpromoted';
  readonly onFail?: 'restart' | 'fence';
  /** The depth of the monitor check (OCF_CHECK_LEVEL). The levels depend on the agent; the default is 0. */
  readonly checkLevel?: number;
}

/** How the cluster manager runs a resource: alone, in a group or as a clone. */
export type ManagedForm =
  | { readonly type: 'primitive' }
  /** A member of a resource group. It is started on the same server as the other members, in the order of `rank`. */
  | { readonly type: 'member'; readonly group: string; readonly rank: number }
  | { readonly type: 'clone'; readonly interleave: boolean }
  | {
      readonly type: 'promotable';
      readonly promotedMax: number;
      readonly cloneMax: number;
      readonly interleave: boolean;
    };

/** Whether a resource may be promoted on a server now. Higher scores win; `null` forbids promotion. */
export interface Eligibility {
  readonly score: number | null;
  readonly why: string;
  /** Set if the data is not on an up-to-date local disk: the disk is still syncing, or peers serve it over the network. */
  readonly data?: 'syncing' | 'remote';
}

/** The quorum of the replicated storage itself, which decides who may use it (drbd.conf(5), quorum). */
export interface StorageQuorum {
  /** If false, the storage does not prevent two partitions from using it at once. */
  readonly isOn: boolean;
  /** The seconds until a silent peer is declared lost, during writes and when idle. */
  readonly peerTimeout: { readonly busy: number; readonly idle: number };
}

/** A cluster manager that starts, stops and moves the managed resources of some servers. */
export interface ResourceManager {
  readonly elementId: ElementId;
  readonly serverIds: readonly ElementId[];
  /** What decides where resources may run: node votes with fencing (`votes`), or the quorum of the replicated storage (`data`). */
  readonly decidesBy: 'votes' | 'data';
  /** True if the manager does not fence a lost node. */
  readonly isFencingOff?: true;
  /** The ids under which an imported cluster runs replicated resources, by the name of the resource. */
  readonly importedIds?: ReadonlyMap<string, { readonly id: string; readonly cloneId: string }>;
}

/** A mandatory constraint: run on the same server as another resource, on a different one, or only once it is running. */
export interface Relation {
  readonly type: 'with' | 'apart' | 'after';
  readonly managedId: string;
}

/** A resource that a cluster manager starts, stops and moves. The generated CIB and the simulation use the same list. */
export interface ManagedResource {
  /** Pacemaker id, unique in the cluster: "p_drbd_r0". */
  readonly id: string;
  /** Where a plan stores the id to keep it. Absent if the id follows from the name of what the resource controls. */
  readonly identity?: Identity;
  readonly agent: { readonly standard: 'ocf' | 'systemd'; readonly provider?: string; readonly type: string };
  readonly parameters: Readonly<Record<string, string>>;
  readonly operations: readonly ManagedOperation[];
  /** If true, only the listed operations are configured, even if the agent's metadata lists more. */
  readonly omitsOperations?: boolean;
  readonly form: ManagedForm;
  /** The servers that may run the resource, the preferred server first. */
  readonly serverIds: readonly ElementId[];
  /** Whether the first of `serverIds` gets a location preference, as when two groups share the load. */
  readonly prefersFirst: boolean;
  /** The location score of the first server, if the user has set one. */
  readonly preference?: number;
  readonly relations?: readonly Relation[];
  /** A node attribute that must be positive on a server that runs the resource. The simulation uses `eligible` instead. */
  readonly requiredAttribute?: string;
  /** Managed resources that must be active on the same server first. */
  readonly needs: readonly Need[];
  readonly elementIds: readonly ElementId[];
  /** Its name in the event log: "LDAP on ldap.example.org". */
  readonly title: string;
  /** True for a helper that starts and stops with its element's main resource. It is omitted from descriptions and adds no priority or stickiness. */
  readonly isAuxiliary?: true;
  /** Identifies an auxiliary resource within its element, independently of the element's other resources: "lun0". */
  readonly part?: string;
  /** Set for replicated storage. Managers that rely on storage quorum read it. */
  readonly storageQuorum?: StorageQuorum;
  /** Whether a planned move is a live migration instead of a stop and a start. */
  readonly allowsMigration?: true;
  /** For an NFS export, the lease time of its server. */
  readonly leaseSeconds?: number;
  /** Meta attributes that the user entered. They are written to the configuration, but most are not simulated. */
  readonly metaOptions?: readonly Option[] | undefined;
  /** Why the resource cannot be stopped on a server in this state, so that it moves only after fencing. Undefined if it can be stopped. */
  whyStuck?(serverId: ElementId, simulation: SimulationState): string | undefined;
  /** Why a server that runs the resource resets itself in this state, regardless of the cluster manager. Otherwise undefined. */
  whyReset?(serverId: ElementId, simulation: SimulationState): string | undefined;
  /** Whether the server may run the resource in this state, or promote it if it is promotable. Default: always. */
  eligible?(serverId: ElementId, simulation: SimulationState, index: DesignIndex): Eligibility;
}
