import { patchElement, type Edit, type NewId } from '#core/edits/edit.ts';
import { plainMeaning, type Action, type Payload, type Verdict } from '#core/edits/verdict.ts';
import { createWorkingCopy } from '#core/edits/workingCopy.ts';
import type { Design } from '#core/model/design.ts';
import { bySiblingOrder, indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId, ElementType, FieldsOf } from '#core/model/element.ts';
import { Cluster, FenceDevice, Member } from '#kinds/cluster/index.ts';
import {
  Address,
  Disk,
  Filesystem,
  FloatingAddress,
  Mount,
  Network,
  presetOf,
  Server,
  Service,
} from '#kinds/common/index.ts';
import { Replica, Resource, Volume } from '#kinds/drbd/index.ts';

export const GIB = 1024 ** 3;
export const TIB = 1024 ** 4;

/** The part of the engine that checks and performs a user's edits. */
export interface DesignEditor {
  readonly catalog: ElementCatalog;
  dropVerdict(design: Design, payload: Payload, targetId: ElementId | undefined): Verdict;
  connectVerdict(design: Design, fromId: ElementId, toId: ElementId): Verdict;
  /** Renames an element, along with the names, paths and addresses that derive from the old name. */
  rename(elementId: ElementId, name: string): Edit;
  /** Sets a field. If the field refers to another element, this has the same effect as connecting the two in the editor. */
  fieldVerdict(design: Design, elementId: ElementId, field: string, value: unknown): Verdict;
  actions(design: Design, elementId: ElementId): readonly Action[];
}

/** An edit was refused. `parameter` is the wizard parameter that has to change, if that is known. */
export class BuildError extends Error {
  readonly parameter: string | undefined;

  constructor(reason: string, parameter?: string) {
    super(reason);
    this.parameter = parameter;
  }
}

/**
 * Builds designs for templates and wizards. The methods from `drop` to `rename` edit as a user does: the engine picks free names and addresses, and
 * a refused edit throws a `BuildError`. The other methods write exactly what they are given, with ids derived from names.
 */
export interface Builder {
  readonly design: Design;
  readonly index: DesignIndex;
  /** In the design's element order. */
  readonly elements: readonly ElementBase[];
  /** The most recently added element of the type. */
  newest(type: string): ElementId;
  /** Drops a palette item, and returns the first element that this creates. */
  drop(item: string, targetId?: ElementId): ElementId;
  move(id: ElementId, targetId: ElementId): void;
  link(fromId: ElementId, toId: ElementId): void;
  /** Runs an action of the element's menu. */
  act(id: ElementId, actionId: string): void;
  set(id: ElementId, field: string, value: unknown): void;
  rename(id: ElementId, name: string): void;
  apply(edit: Edit): void;
  /** Overwrites fields, by element id. */
  patch(fields: Readonly<Record<ElementId, Readonly<Record<string, unknown>>>>): void;
  add<T extends ElementBase>(type: ElementType<T>, id: ElementId, name: string, fields: FieldsOf<T>): ElementId;
  network(key: string, cidr: string, purpose: Network['purpose']): ElementId;
  /** A server with one address in each named network, and an OS disk. */
  server(hostName: string, addresses: Readonly<Record<string, string>>, name?: string): ElementId;
  dataDisk(serverId: ElementId, device: string, size?: number): ElementId;
  filesystem(backingId: ElementId, fsType: Filesystem['fsType']): ElementId;
  mount(path: string, sourceId: ElementId, serverIds: readonly [ElementId, ...ElementId[]], name?: string): ElementId;
  service(
    role: Service['role'],
    dataPath: string,
    serverIds: readonly [ElementId, ...ElementId[]],
    name?: string,
  ): ElementId;
  /** A Pacemaker cluster of the servers with an IPMI fence device for each; `fenceIps` in the order of the servers. */
  cluster(options: ClusterOptions): ElementId;
  floatingAddress(ip: string, networkId: ElementId, clusterId: ElementId, followsId: ElementId): ElementId;
  /** Adds a DRBD resource with one volume, and returns the volume. The first replica is primary, or both in dual-primary mode. */
  drbd(options: DrbdOptions): ElementId;
}

export interface ClusterOptions {
  readonly clusterName: string;
  readonly name?: string;
  readonly serverIds: readonly ElementId[];
  readonly ringNetworkIds: readonly ElementId[];
  /** The addresses of the fence devices, in the order of the servers. Without them, the cluster gets no fence devices. */
  readonly fenceIps?: readonly string[];
  readonly noQuorumPolicy?: Cluster['noQuorumPolicy'];
}

export interface DrbdOptions {
  readonly resourceName: string;
  /** Default: DRBD 9. */
  readonly generation?: Resource['generation'];
  readonly minor: number;
  readonly port: number;
  readonly networkIds: readonly ElementId[];
  readonly mode?: Resource['mode'];
  readonly protocol?: Resource['protocol'];
  /** Server and backing disk of each replica, the preferred primary first. */
  readonly replicas: readonly (readonly [ElementId, ElementId])[];
}

export function createBuilder(editor: DesignEditor, start: Design, newId: NewId): Builder {
  const copy = createWorkingCopy(editor.catalog, start);
  const elements = (): ElementBase[] => Object.values(copy.design.elements).sort(bySiblingOrder);

  const apply = (edit: Edit): ElementId | undefined => {
    const before = copy.design;
    copy.change((design) => edit(design, newId));
    return Object.keys(copy.design.elements).find((id) => !Object.hasOwn(before.elements, id));
  };
  const applyVerdict = (verdict: Verdict): ElementId | undefined => {
    if (!verdict.ok) throw new BuildError(verdict.why);
    return apply(verdict.edit);
  };
  const add: Builder['add'] = (type, wantedId, name, fields) => {
    const stem = wantedId
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/-+$/, '');
    let id = stem;
    for (let count = 2; copy.has(id); count += 1) id = `${stem}-${count}`;
    return copy.add(type, id, name, fields).id;
  };

  return {
    get design() {
      return copy.design;
    },
    get index() {
      return indexDesign(copy.design, editor.catalog);
    },
    get elements() {
      return elements();
    },
    newest: (type) => {
      const found = elements().findLast((element) => element.type === type);
      if (!found) throw new Error(`The design has no ${type}.`);
      return found.id;
    },
    drop: (item, targetId) => {
      const verdict = editor.dropVerdict(copy.design, { new: item }, targetId);
      const added = applyVerdict(plainMeaning(verdict) ?? verdict);
      if (added === undefined) throw new Error(`Dropping ${item} added no element.`);
      return added;
    },
    move: (id, targetId) => void applyVerdict(editor.dropVerdict(copy.design, { move: id }, targetId)),
    link: (fromId, toId) => void applyVerdict(editor.connectVerdict(copy.design, fromId, toId)),
    act: (id, actionId) => {
      const action = editor.actions(copy.design, id).find((each) => each.id === actionId);
      if (!action) throw new BuildError(`This action is not available for ${copy.design.elements[id]?.name ?? id}.`);
      apply(action.edit);
    },
    set: (id, field, value) => void applyVerdict(editor.fieldVerdict(copy.design, id, field, value)),
    rename: (id, name) => void apply(editor.rename(id, name)),
    apply,
    patch: (fields) => {
      for (const [id, patch] of Object.entries(fields)) apply((before) => patchElement(before, id, patch));
    },
    add,
    network: (key, cidr, purpose) => add(Network, `network-${key}`, key, { cidr, purpose }),
    server: (hostName, addresses, name = hostName) => {
      const serverId = add(Server, `server-${hostName}`, name, { hostName });
      for (const [networkId, ip] of Object.entries(addresses)) {
        add(Address, `address-${hostName}-${networkId.replace(/^network-/, '')}`, ip, { serverId, networkId, ip });
      }
      add(Disk, `disk-${hostName}-os`, 'OS Disk', { serverId, purpose: 'os', size: 20 * GIB, device: '/dev/sda' });
      return serverId;
    },
    dataDisk: (serverId, device, size = 500 * GIB) =>
      add(Disk, `${serverId.replace(/^server/, 'disk')}-${device.replace(/^.*\//, '')}`, 'Data Disk', {
        serverId,
        purpose: 'data',
        size,
        device,
      }),
    filesystem: (backingId, fsType) =>
      add(Filesystem, `filesystem-${backingId}`, fsType.toUpperCase(), { backingId, fsType }),
    mount: (path, sourceId, [serverId, ...standbyIds], name = path) =>
      add(Mount, `mount-${serverId.replace(/^server-/, '')}${path}`, name, {
        serverId,
        standbyIds,
        sourceId,
        path,
        options: [],
      }),
    service: (role, dataPath, [serverId, ...standbyIds], name = presetOf({ role }).name) =>
      add(Service, `service-${role}`, name, { serverId, standbyIds, role, dataPath }),
    cluster: (options) => addCluster(add, options),
    floatingAddress: (ip, networkId, clusterId, followsId) =>
      add(FloatingAddress, `floating-address-${ip}`, ip, { clusterId, networkId, ip, followsId }),
    drbd: (options) => addDrbd(add, options),
  };
}

function addCluster(add: Builder['add'], options: ClusterOptions): ElementId {
  const clusterId = add(Cluster, `cluster-${options.clusterName}`, options.name ?? options.clusterName, {
    clusterName: options.clusterName,
    ringNetworkIds: [...options.ringNetworkIds],
    fencing: 'on',
    noQuorumPolicy: options.noQuorumPolicy ?? 'stop',
    stickiness: 200,
  });
  options.serverIds.forEach((serverId, at) => {
    const host = serverId.replace(/^server-/, '');
    add(Member, `member-${host}`, host, { clusterId, serverId, nodeId: at + 1, votes: 1 });
    if (!options.fenceIps) return;
    add(FenceDevice, `fence-${host}`, `fence_${host}`, {
      clusterId,
      targetIds: [serverId],
      agent: 'fence_ipmilan',
      ip: options.fenceIps[at] ?? '',
      delay: at === 0 ? 5 : 0,
    });
  });
  return clusterId;
}

function addDrbd(add: Builder['add'], options: DrbdOptions): ElementId {
  const mode = options.mode ?? 'single-primary';
  const resourceId = add(Resource, `drbd-${options.resourceName}`, options.resourceName, {
    resourceName: options.resourceName,
    generation: options.generation ?? '9',
    mode,
    protocol: options.protocol ?? 'C',
    fencing: 'resource-and-stonith',
    quorum: 'off',
    onNoQuorum: 'io-error',
    port: options.port,
    networkIds: [...options.networkIds],
  });
  const volumeId = add(Volume, `drbd-${options.resourceName}-volume-0`, `${options.resourceName}/0`, {
    resourceId,
    number: 0,
    minor: options.minor,
  });
  options.replicas.forEach(([serverId, backingId], at) => {
    const host = serverId.replace(/^server-/, '');
    add(Replica, `drbd-${options.resourceName}-${host}`, `${options.resourceName} on ${host}`, {
      resourceId,
      serverId,
      nodeId: at,
      role: at === 0 || mode === 'dual-primary' ? 'primary' : 'secondary',
      disks: [{ volumeId, backingId }],
    });
  });
  return volumeId;
}
