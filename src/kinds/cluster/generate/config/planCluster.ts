import { ConfigProblem, requireGrammar } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import { isHostName } from '#core/network/isHostName.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { mergedCib } from '../../model/effectiveCib.ts';
import { FenceDevice, Member, QuorumDevice, type Cluster } from '../../model/elements.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { isClusterName } from '../../model/isClusterName.ts';
import { isReactor } from '../../model/managers.ts';
import { constrainedId } from '../../model/unitConstraints.ts';
import { arrangeUnits, type Unit } from '../../model/units.ts';
import { fenceIds } from './fenceIds.ts';
import { planFence, type FencePlan } from './planFence.ts';
import { planSbd, type SbdPlan } from './planSbd.ts';

const REQUIRED = ['device', 'directory', 'fstype'] as const;

/**
 * Rejects a Filesystem resource that lacks a required parameter. Pacemaker would accept it and then fail to start it
 * (ocf_heartbeat_Filesystem(7)).
 *
 * @throws ConfigProblem that names the element and what is missing.
 */
function requireFilesystem(resource: ManagedResource): void {
  const { agent, parameters, elementIds, title } = resource;
  if (agent.type !== 'Filesystem') return;
  const missing = REQUIRED.find((name) => !parameters[name]);
  if (missing === undefined) return;
  const field = missing === 'directory' ? 'path' : 'sourceId';
  throw new ConfigProblem(`The filesystem "${title.slice(0, 80)}" has no ${missing}.`, elementIds[0], field);
}

/** A cluster with everything that its files refer to. All strings are validated. */
export interface ClusterPlan {
  readonly cluster: Cluster;
  readonly name: string;
  /** Sorted by node id. */
  readonly members: readonly { readonly member: Member; readonly host: string }[];
  readonly device: QuorumDevice | undefined;
  readonly units: readonly Unit[];
  readonly ids: CibIds;
  readonly fences: readonly FencePlan[];
  /** The SBD configuration, if the cluster has an SBD device. */
  readonly sbd: SbdPlan | undefined;
  /** The hostname of a member. */
  hostOf(serverId: ElementId): string;
  readonly hasElement: (id: ElementId) => boolean;
}

/**
 * Collects everything that the files of a cluster refer to.
 *
 * @throws ConfigProblem if a string is invalid, a filesystem has no device, type or path, or an SBD disk is not
 * available on all nodes.
 */
export function planCluster(cluster: Cluster, context: ViewContext): ClusterPlan {
  const { index, managed } = context;
  const hostOf = (serverId: ElementId): string => {
    const hostName = index.find(Server, serverId)?.hostName ?? '';
    return requireGrammar(hostName, isHostName, { elementId: serverId, field: 'hostName' });
  };
  const members = [...index.by(Member, 'clusterId', cluster.id)]
    .sort((a, b) => a.nodeId - b.nodeId)
    .map((member) => ({ member, host: hostOf(member.serverId) }));
  const memberIds = members.map(({ member }) => member.serverId);
  const units = arrangeUnits(managed, memberIds).filter((unit) => unit.serverIds.length > 0);
  const devices = isReactor(cluster) ? [] : index.by(FenceDevice, 'clusterId', cluster.id);
  const sbd = planSbd(devices, memberIds, context);
  const resources = units.flatMap((unit) => unit.resources);
  resources.forEach(requireFilesystem);
  // Imported ids are written to the runbook.
  for (const { id } of importedCibOf(cluster)?.resources ?? [])
    requireGrammar(id, (text) => /^[A-Za-z_][\w.-]*$/.test(text), { elementId: cluster.id, field: 'manager' });
  const ids = fenceIds(devices, memberIds, units);
  return {
    cluster,
    name: requireGrammar(cluster.clusterName, isClusterName, { elementId: cluster.id, field: 'clusterName' }),
    members,
    device: index.by(QuorumDevice, 'clusterId', cluster.id)[0],
    units,
    ids: cibIds(cluster, units, memberIds),
    fences: devices.flatMap((device) => {
      const targets = members
        .filter(({ member }) => device.targetIds.includes(member.serverId))
        .map(({ member, host }) => ({ serverId: member.serverId, host }));
      const id = ids.get(device.id)?.id;
      return id === undefined ? [] : [planFence(device, id, targets, { cluster, sbd, context })];
    }),
    sbd,
    hostOf,
    hasElement: (id) => index.get(id) !== undefined,
  };
}

/** The resource ids in a cluster's CIB. An imported cluster's ids differ from the generated ids. */
interface CibIds {
  /** The primitive id of a managed resource. Undefined if the imported cluster has no such primitive. */
  primitiveOf(managedId: string): string | undefined;
  /** The id of the group or clone that contains a unit's resources, or else of its only primitive. */
  outermostOf(unit: Unit): string;
  /** The primitives that the cluster was imported with. */
  readonly imported: readonly string[];
}

function cibIds(cluster: Cluster, units: readonly Unit[], memberIds: readonly ElementId[]): CibIds {
  const imported = importedCibOf(cluster);
  if (!imported) return { primitiveOf: (id) => id, outermostOf: constrainedId, imported: [] };
  const { cib, primitiveIds } = mergedCib(imported, units, memberIds, { withAbsentUnits: false });
  const parents = new Map(
    cib.resources.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds.map((id) => [id, one.id] as const))),
  );
  return {
    primitiveOf: (id) => primitiveIds.get(id),
    outermostOf: (unit) => {
      const [id = unit.id] = unit.resources.flatMap((resource) => primitiveIds.get(resource.id) ?? []);
      const parent = parents.get(id) ?? id;
      return parents.get(parent) ?? parent;
    },
    imported: cib.resources.flatMap(({ form, id }) => (form === 'primitive' ? id : [])),
  };
}
