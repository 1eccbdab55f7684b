import { isUnclaimed } from '#core/claims/allocate.ts';
import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { nextFreeValue } from '#core/edits/nextValue.ts';
import { firstUnusedName, nextName } from '#core/edits/unused.ts';
import { allow, choiceOf, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase, type ElementId, type FieldsOf } from '#core/model/element.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { SERVER_NAME } from '../model/claims.ts';
import { dataMountOf } from '../model/dataMount.ts';
import { membersOf, tiersOf } from '../model/dependencies.ts';
import { Address, Box, Disk, Filesystem, Mount, Server, Service, type Tier } from '../model/elements/index.ts';
import { HOST_NAMES } from '../model/namespaces.ts';
import { presetOf, type Role } from '../model/servicePresets.ts';
import { addDisk } from './disks.ts';
import { isExclusiveMount } from './failoverServers.ts';
import { fitCopies } from './fitCopies.ts';
import { ensureFilesystem } from './mounts.ts';
import { assignAddress } from './networks.ts';
import { refuseSecondService } from './refuseSecondService.ts';
import { addServer } from './servers.ts';
import { addService, newServiceName } from './services.ts';
import { addToTier, formTier, joinTier, type Member } from './tiers.ts';

/** Adds a copy of a service with a server of its own, or a copy of a box, to the original's tier. The tier is made if there is none. */
export function addMemberLike(model: Member, context: EditContext): Verdict {
  const { index } = context;
  const [tier] = tiersOf(model, index);
  const what = isA(Service, model) ? 'server' : 'box';
  const label = tier ? `Add another ${what} to ${tier.name}` : `Add a second ${what} like ${model.name}, as a tier`;
  const addCopy: Edit = (design, newId) => {
    const copyIds = new Set<ElementId>();
    const added = buildEdit(index.catalog, (builder) => {
      const current = builder.index.get(model.id) as Member;
      const copy = isA(Service, current)
        ? copyService(builder, current, copyIds)
        : builder.add(Box, nextName(builder.index.all(Box), current.name), ownFields(current));
      joinTier(builder, tiersOf(model, builder.index)[0]?.id ?? '', copy);
    })(design, newId);
    return fitCopies(copyIds, context.at(added))(added, newId);
  };
  return allow(label, inSequence([laterStep(context, () => (tier ? undefined : formTier([model], index))), addCopy]));
}

function ownFields<T extends ElementBase>(element: T): FieldsOf<T> {
  const common = ['id', 'type', 'name', 'order', 'note', 'frameId', 'imported', 'identifiers', 'valueOrigins'];
  return Object.fromEntries(Object.entries(element).filter(([key]) => !common.includes(key))) as FieldsOf<T>;
}

/** The new server has the networks and the shared mounts of the original's, and a disk of its own for data that only one server can mount. */
function copyService(builder: EditBuilder, model: Service, copyIds: Set<ElementId>): Service {
  const { index } = builder;
  const host = index.find(Server, model.serverId);
  const hostName = nextFreeValue(host?.hostName ?? '', (text) => isUnclaimed(index, SERVER_NAME, text));
  const server = addServer(builder, { siteId: host?.siteId, ...(hostName !== undefined && { hostName }) });
  const serverId = server.id;
  if (host && host.name !== host.hostName) builder.patch(server, { name: nextName(index.all(Server), host.name) });
  if (host?.domainIds) builder.patch(server, { domainIds: host.domainIds });
  for (const { networkId } of index.by(Address, 'serverId', model.serverId))
    assignAddress(builder, serverId, networkId);
  const dataMount = dataMountOf(model, model.serverId, index);
  for (const mount of index.by(Mount, 'serverId', model.serverId)) {
    const own = isExclusiveMount(mount, index) ? index.find(Filesystem, mount.sourceId) : undefined;
    if (own && mount !== dataMount) continue;
    const disk = own && addDisk(builder, serverId, 'data', index.find(Disk, own.backingId));
    const source = disk && { sourceId: ensureFilesystem(builder, disk.id, own.fsType).id };
    const { id } = builder.add(Mount, mount.name, { ...ownFields(mount), serverId, standbyIds: [], ...source });
    if (!own) copyIds.add(id);
  }
  const copy = addServiceLike(builder, model, serverId);
  copyIds.add(serverId).add(copy.id);
  return copy;
}

function addServiceLike(builder: EditBuilder, model: Service, serverId: ElementId): Service {
  // Placement constraints and raw volumes concern the original's servers.
  const {
    rawVolumes: _raw,
    runsOn: _on,
    runsWithIds: _with,
    apartFromIds: _apart,
    startAfterIds: _after,
    ...fields
  } = ownFields(model);
  return builder.add(Service, nextName(builder.index.all(Service), model.name), {
    ...fields,
    serverId,
    standbyIds: [],
  });
}

/** Adds a server with a new service to a tier. */
export function addFirstMember(role: Role, tier: Tier, { index }: EditContext): Verdict {
  return allow(
    `Add a server with ${presetOf({ role }).name} to ${tier.name}`,
    buildEdit(index.catalog, (builder) => {
      const hostName = firstUnusedName(
        builder.index,
        (at) => `${role === 'custom' ? 'app' : role}${at + 1}`,
        HOST_NAMES,
      );
      const { id: serverId } = addServer(builder, { hostName });
      addService(builder, role, { serverId, managers: [] });
      for (const service of builder.index.by(Service, 'serverId', serverId)) joinTier(builder, tier.id, service);
    }),
  );
}

/** Adds a server's matching service to a tier. A server without one gets the service that the other members have. */
export function addServerToTier(server: Server, tier: Tier, { index }: EditContext): Verdict | undefined {
  const model = membersOf(tier, index).findLast((member) => isA(Service, member));
  const services = index.by(Service, 'serverId', server.id);
  const matching = services.filter(({ role }) => !model || presetOf({ role }).layer === presetOf(model).layer);
  if (!model || matching.length > 0) return choiceOf(matching.map((service) => addToTier(service, tier, index)));
  const { role } = model;
  return (
    refuseSecondService({ role, name: newServiceName(role, index) }, [server.id], index) ??
    allow(
      `Add ${presetOf(model).name} to ${server.name} as a member of ${tier.name}`,
      buildEdit(index.catalog, (builder) => joinTier(builder, tier.id, addServiceLike(builder, model, server.id))),
    )
  );
}
