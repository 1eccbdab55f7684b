import { joinDeployments, type Deployment } from '../../src/bundle/runbook/deployment.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import type { ElementId } from '../../src/core/model/element.ts';
import { nextAddress } from '../../src/core/network/addressAllocation.ts';
import { canonicalIp } from '../../src/core/network/subnet.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster, FenceDevice, Member } from '../../src/kinds/cluster/index.ts';
import { drillWrites } from '../../src/kinds/common/generate/runbook/storage/drillWrites.ts';
import {
  Address,
  dataMountOf,
  Disk,
  FloatingAddress,
  isIscsiTarget,
  logicalUnitsOf,
  Mount,
  Network,
  Server,
  Service,
  workloadOf,
} from '../../src/kinds/common/index.ts';
import { planResource } from '../../src/kinds/drbd/generate/config/planResource.ts';
import { planSwitchovers } from '../../src/kinds/drbd/generate/config/planSwitchovers.ts';
import { Resource } from '../../src/kinds/drbd/index.ts';
import { generators } from '../../src/kinds/generators.ts';
import { Filer } from '../../src/kinds/nas/index.ts';
import { SanController } from '../../src/kinds/san/index.ts';
import { LabError } from '../support/system.ts';
import { GATEWAY, whyUnsupported } from './whyUnsupported.ts';
import { subnetOf, subnetsOfNetwork, Subnet } from '#kinds/common/index.ts';
import { isA } from '#core/model/element.ts';

/** Everything that the lab sets up for a design. */
export interface LabPlan {
  readonly analysis: Analysis;
  readonly deployment: Deployment;
  readonly bridges: readonly Bridge[];
  readonly guests: readonly GuestPlan[];
  /** The addresses of fence devices, filers and iSCSI portals. */
  readonly deviceAddresses: readonly string[];
  readonly writers: readonly WriterPlan[];
  /** What an administrator switches over, in a design without a cluster. */
  readonly switchover: SwitchoverPlan | undefined;
}

export interface Bridge {
  readonly name: string;
  /** Undefined for the lab's own network. */
  readonly networkId: ElementId | undefined;
  /** Set for the bridge of a routed subnet. The lab is its router. */
  readonly subnetId?: ElementId;
  /** The other subnets of its network. */
  readonly routes: readonly string[];
  /** The lab's address, with its prefix length. */
  readonly address: string;
  readonly mtu: number;
}

export interface GuestPlan {
  readonly id: ElementId;
  readonly hostName: string;
  readonly sshAddress: string;
  readonly isClusterNode: boolean;
  readonly interfaces: readonly Interface[];
  /** In the order of the kernel's names, from /dev/vdb. Undefined reserves a name. */
  readonly disks: readonly (Disk | undefined)[];
  /** The packages of 10-packages.sh: first those of the cluster, which most designs share, then the others. */
  readonly packageSets: readonly (readonly string[])[];
}

export interface Interface {
  readonly tap: string;
  readonly bridge: Bridge;
  readonly addresses: readonly string[];
}

/**
 * A client that writes records through a virtual IP address to the mount or the LUN that fails over with it, or through
 * a server to its NFS or GlusterFS mount.
 */
export interface WriterPlan {
  readonly ip: string;
  readonly networkId?: ElementId;
  readonly place: { readonly path: string } | LunPlan;
  /** The storage of that mount or LUN. */
  readonly storageId: ElementId | undefined;
  /** The id of the address in the cluster. */
  readonly managedId?: string;
  /** The server that has the address, if that is not a virtual one. */
  readonly serverId?: ElementId;
}

export interface LunPlan {
  readonly iqn: string;
  readonly lun: number;
  /** The name under which the lab logs in. */
  readonly initiator: string;
}

/** The hosts of a switchover script, the first primary first, and a mount that it moves. */
export interface SwitchoverPlan {
  readonly script: string;
  readonly serverIds: readonly [ElementId, ElementId];
  readonly mount: Mount;
}

const OWN_BRIDGE: Bridge = { name: 'lab', networkId: undefined, routes: [], address: `${GATEWAY}/24`, mtu: 1500 };

/**
 * Plans the lab. Throws if it cannot host the design.
 * @param changed What the design becomes during the run. The guests have its disks and packages from the start.
 */
export function planLab(design: Design, changed: Design = design): LabPlan {
  if (changed !== design) return { ...planLab(design), guests: planLab(changed).guests };
  const analysis = engine.analyze(design);
  const { index } = analysis;
  const floating = index.all(FloatingAddress).flatMap((address) => planWriter(address, analysis));
  const writers = [...floating, ...planShareWriters(analysis, floating)];
  const reasons = [...whyUnsupported(index)];
  const switchover = planSwitchover(analysis);
  if (index.all(Cluster).length > 0 && writers.length === 0)
    reasons.push('The clients of the lab need a virtual IP address that fails over with a mount or a service.');
  if (index.all(Cluster).length === 0 && !switchover && writers.length === 0)
    reasons.push(
      'Without a cluster, the lab needs a mount on DRBD that has a standby server, or an NFS or GlusterFS mount.',
    );
  if (reasons.length > 0) throw new LabError(['The lab cannot host this design:', ...reasons].join('\n- '));
  const deployment = joinDeployments(generators.map((kind) => kind.deploy(analysis.view)));
  const deviceAddresses = [
    ...[...index.all(FenceDevice), ...index.all(Filer)].map(({ ip }) => ip),
    ...index.all(SanController).map(({ port }) => port),
  ];
  const taken = [...deviceAddresses, ...[...index.all(Address), ...index.all(FloatingAddress)].map(({ ip }) => ip)];
  const bridges = [
    OWN_BRIDGE,
    ...[...index.all(Network), ...index.all(Subnet)].map((subnet, at) => planBridge(subnet, at, taken, index)),
  ];
  return {
    analysis,
    deployment,
    bridges,
    guests: index.all(Server).map((server, at) => planGuest(server, at, { analysis, deployment, bridges })),
    deviceAddresses: [...new Set(deviceAddresses)].filter((address) => address !== ''),
    writers,
    switchover,
  };
}

/** The volume group and the name of the logical volume at a device path, or undefined if it is another device. */
export function logicalVolumeAt(device: string): { readonly group: string; readonly name: string } | undefined {
  const [, group, name] = /^\/dev\/(?!mapper\/|md\/)([^/]+)\/([^/]+)$/.exec(device) ?? [];
  return group && name ? { group, name } : undefined;
}

function planBridge(subnet: Network | Subnet, at: number, taken: readonly string[], index: DesignIndex): Bridge {
  const { id, name, cidr } = subnet;
  const network = isA(Subnet, subnet) ? index.find(Network, subnet.networkId) : subnet;
  const routes = (network ? subnetsOfNetwork(network, index) : []).flatMap((one) => (one === subnet ? [] : one.cidr));
  const ip = nextAddress(cidr, (candidate) => !taken.some((other) => canonicalIp(other) === canonicalIp(candidate)), 1);
  if (ip === undefined) throw new LabError(`The lab needs one free address in ${name} (${cidr}).`);
  return {
    name: `net${at}`,
    networkId: network?.id,
    ...(network !== subnet && { subnetId: id }),
    routes,
    address: cidr.replace(/^[^/]*/, ip),
    mtu: network?.mtu ?? 1500,
  };
}

function planGuest(
  { id, hostName }: Server,
  at: number,
  { analysis: { index }, deployment, bridges }: Pick<LabPlan, 'analysis' | 'deployment' | 'bridges'>,
): GuestPlan {
  const sshAddress = sshAddressAt(at);
  const own = index.by(Address, 'serverId', id);
  const interfaces = bridges.flatMap((bridge): Interface[] => {
    const ips = bridge.networkId
      ? own.filter((a) => subnetOf(a, index)?.id === (bridge.subnetId ?? bridge.networkId)).map(({ ip }) => ip)
      : [sshAddress];
    const addresses = ips.map((ip) => bridge.address.replace(/^[^/]*/, ip));
    return ips.length > 0 ? [{ tap: `${bridge.name}-${at}`, bridge, addresses }] : [];
  });
  const disks = index.by(Disk, 'serverId', id).filter(({ purpose }) => purpose === 'data');
  return {
    id,
    hostName,
    sshAddress,
    isClusterNode: index.by(Member, 'serverId', id).length > 0,
    interfaces,
    disks: inKernelOrder(disks),
    packageSets: packageSets(id, disks, deployment, index),
  };
}

/** Puts a disk such as /dev/vdd where the kernel gives it that name. The others follow, and get their names from udev. */
function inKernelOrder(disks: readonly Disk[]): readonly (Disk | undefined)[] {
  const slotOf = ({ device }: Disk): number => (/^\/dev\/vd[b-z]$/.test(device) ? device.charCodeAt(7) - 98 : -1);
  const length = Math.max(-1, ...disks.map(slotOf)) + 1;
  const named = Array.from({ length }, (_, slot) => disks.find((disk) => slotOf(disk) === slot));
  return [...named, ...disks.filter((disk) => slotOf(disk) === -1)];
}

function packageSets(
  serverId: ElementId,
  disks: readonly Disk[],
  deployment: Deployment,
  index: DesignIndex,
): GuestPlan['packageSets'] {
  const needs = deployment.packages.filter(({ hostIds }) => hostIds.includes(serverId));
  const isOfCluster = (id: ElementId): boolean =>
    index.find(Cluster, id) !== undefined || index.find(FenceDevice, id)?.agent === 'fence_ipmilan';
  const shared = needs.filter((need) => need.elementIds.every(isOfCluster)).flatMap((need) => need.packages);
  const all = needs.flatMap((need) => need.packages);
  if (disks.some(({ device }) => logicalVolumeAt(device))) all.push('lvm2');
  return [shared, all.filter((name) => !shared.includes(name))]
    .filter((names) => names.length > 0)
    .map((names) => [...new Set(names)].sort());
}

function planWriter(
  { id, ip, networkId, followsId }: FloatingAddress,
  { index, managed, view }: Analysis,
): WriterPlan[] {
  const service = index.find(Service, followsId);
  const mount = service ? dataMountOf(service, service.serverId, index) : index.find(Mount, followsId);
  const managedId = managed.find(({ elementIds }) => elementIds.includes(id))?.id;
  if (managedId === undefined) return [];
  const { targetOs } = index.design;
  const [unit] = service && isIscsiTarget(service, targetOs) ? logicalUnitsOf(service, view.paths) : [];
  if (!service || !unit)
    return mount ? [{ ip, networkId, place: { path: mount.path }, storageId: mount.sourceId, managedId }] : [];
  const { iqn = '' } = workloadOf(service, targetOs).parameters;
  const initiator = service.allowedInitiators?.[0] ?? 'iqn.2026-01.org.example:lab';
  return [{ ip, networkId, place: { iqn, lun: unit.lun, initiator }, storageId: unit.storageId, managedId }];
}

function sshAddressAt(position: number): string {
  return GATEWAY.replace(/\d+$/, String(11 + position));
}

/** One client for each mount of a network filesystem to which no virtual IP address leads. */
function planShareWriters({ index, view }: Analysis, others: readonly WriterPlan[]): readonly WriterPlan[] {
  return drillWrites(view).flatMap(({ storageId, directory: path, hostIds: [serverId = '', ...standbyIds] }) => {
    const isShare = view.paths.systemPath(storageId, serverId)?.share !== undefined;
    if (!isShare || standbyIds.length > 0 || others.some((other) => other.storageId === storageId)) return [];
    const ip = sshAddressAt(index.all(Server).findIndex(({ id }) => id === serverId));
    return { ip, serverId, place: { path }, storageId };
  });
}

function planSwitchover({ index, view }: Analysis): SwitchoverPlan | undefined {
  if (index.all(Cluster).length > 0) return undefined;
  const [first] = planSwitchovers(
    index.all(Resource).map((resource) => planResource(resource, view)),
    view,
  );
  const mount = first?.resources.flatMap(({ elementIds }) => index.find(Mount, elementIds[0]) ?? [])[0];
  const standbyId = mount?.standbyIds[0];
  return first && mount && standbyId
    ? { script: `/${first.path}`, serverIds: [mount.serverId, standbyId], mount }
    : undefined;
}
