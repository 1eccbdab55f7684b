import { RemoteCopy, Resource } from '../model/elements.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import type { Server } from '#kinds/common/index.ts';
import {
  findOrAddMatchingDisk,
  Address,
  assignAddress,
  addSubnet,
  hasAddress,
  Network,
  siteOf,
  Disk,
} from '#kinds/common/index.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Verdict } from '#core/edits/verdict.ts';
import { versionSuffix, backingsFrom, replicasOf } from './resources.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { replicationNetworks } from '../model/replicationNetworks.ts';
import { firstUnclaimed } from '#core/claims/allocate.ts';
import { REPLICA_NODE_ID } from '../model/claims.ts';
import { choiceOf, allow } from '#core/edits/verdict.ts';
import { inSequence } from '#core/edits/edit.ts';
import { switchToDrbd9 } from '../model/switchToDrbd9.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';

/** Offers a remote copy of each resource of a cluster. */
export function copyClusterTo(cluster: ElementBase, { id }: Server, index: DesignIndex): Verdict | undefined {
  const memberIds = containerMembers(index).get(cluster.id) ?? [];
  return choiceOf(
    index.all(Resource).map((resource) => {
      const replica = replicasOf(index, resource.id).find(({ serverId }) => memberIds.includes(serverId));
      if (!replica || remoteCopiesOf(resource.id, index).some(({ serverId }) => serverId === id)) return undefined;
      const model = index.find(Disk, replica.disks[0]?.backingId);
      return addRemoteCopy(resource, id, (builder) => findOrAddMatchingDisk(builder, model, id), index);
    }),
  );
}

/** Offers a remote copy on a server that is in no cluster, at a site where a clustered pair has no replica. */
export function addRemoteCopy(
  resource: Resource,
  serverId: ElementId,
  diskIn: (builder: EditBuilder) => Disk,
  index: DesignIndex,
): Verdict | undefined {
  const [site, replicas] = [siteOf(serverId, index), replicasOf(index, resource.id)];
  const isMember = (id: ElementId): boolean =>
    [...containerMembers(index)].some(([owner, ids]) => index.get(owner)?.type === 'cluster' && ids.includes(id));
  const isPair =
    replicas.length === 2 && resource.mode === 'single-primary' && replicas.every((one) => isMember(one.serverId));
  if (!site || !isPair || isMember(serverId) || replicas.some((one) => siteOf(one.serverId, index) === site))
    return undefined;
  const host = formatName(index, serverId);
  const add = buildEdit(index.catalog, (builder) => {
    const served = index
      .all(Network)
      .filter(({ id, purpose }) => purpose === 'client' && replicas.some((one) => hasAddress(index, one.serverId, id)));
    for (const network of [...replicationNetworks(resource, index).slice(0, 1), ...served]) {
      // A network stays stretched if another server, or an address that the user has entered, shows that it reaches the site.
      const there = index.by(Address, 'networkId', network.id).filter((one) => siteOf(one.serverId, index) === site);
      if (there.every((one) => one.serverId === serverId && one.valueOrigins?.['ip']?.startsWith('example:')))
        addSubnet(builder, network, site);
      assignAddress(builder, serverId, network.id);
    }
    builder.add(RemoteCopy, `${resource.resourceName} on ${host}`, {
      resourceId: resource.id,
      serverId,
      nodeId: firstUnclaimed(index, { ...REPLICA_NODE_ID, scopes: [resource.id] }, (at) => at),
      disks: backingsFrom(builder, resource, diskIn(builder)),
    });
  });
  return allow(
    `Add an asynchronous remote copy of ${resource.resourceName} on ${host}${versionSuffix(resource, index)}`,
    inSequence([switchToDrbd9(resource, index).edit, add]),
  );
}
