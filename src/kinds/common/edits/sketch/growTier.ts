import { isUnclaimed } from '#core/claims/allocate.ts';
import { inSequence, putElements, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { nextFreeValue } from '#core/edits/nextValue.ts';
import { namesOf, nextName } from '#core/edits/unused.ts';
import { allow, choiceOf, mapEdit, type Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId, type FieldsOf } from '#core/model/element.ts';
import { laterStep, forEachOf } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { SERVER_NAME } from '../../model/claims.ts';
import { dataMountOf } from '../../model/storage/dataMount.ts';
import { membersOf, tiersOf } from '../../model/services/dependencies.ts';
import { Address, Box, Disk, Filesystem, Mount, Server, Service, type Tier } from '../../model/elements/index.ts';
import { presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { moveDependency } from './dependencies.ts';
import { addDisk, userOf } from '../storage/disks.ts';
import { isExclusiveMount } from '../servers/failoverServers.ts';
import { fitCopies } from '../services/fitCopies.ts';
import { ensureFilesystem } from '../storage/mounts.ts';
import { assignAddress } from '../networks/networks.ts';
import { serversAt } from '../services/provideStorage.ts';
import { refuseSecondService } from '../services/refuseSecondService.ts';
import { addServer, continueHostNames } from '../servers/servers.ts';
import { newServiceName, addServerWith } from '../services/services.ts';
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
        : builder.add(Box, nextName(namesOf(builder.index.all(Box)), current.name), ownFields(current));
      joinTier(builder, tiersOf(model, builder.index)[0]?.id ?? '', copy);
    })(design, newId);
    return fitCopies(copyIds, context.at(added))(added, newId);
  };
  return allow(label, inSequence([laterStep(context, () => (tier ? undefined : formTier([model], index))), addCopy]));
}

function ownFields<T extends ElementBase>(element: T): FieldsOf<T> {
  const common = ['id', 'type', 'name', 'order', 'note', 'frameId', 'imported', 'identifiers', 'valueOrigins'];
  // A copy of owned hardware has yet to be bought.
  const omitted = [...common, 'procurement'];
  return Object.fromEntries(Object.entries(element).filter(([key]) => !omitted.includes(key))) as FieldsOf<T>;
}

/** The new server is a whole copy, without what fails over. It gets a disk of its own for data that only one server can mount. */
function copyService(builder: EditBuilder, model: Service, copyIds: Set<ElementId>): Service {
  const { index } = builder;
  const host = index.find(Server, model.serverId);
  const hostName =
    continueHostNames(host ? [host] : [], index) ??
    nextFreeValue(host?.hostName ?? '', (text) => isUnclaimed(index, SERVER_NAME, text));
  const server = addServer(builder, { siteId: host?.siteId, ...(hostName !== undefined && { hostName }) });
  const serverId = server.id;
  if (host && host.name !== host.hostName)
    builder.patch(server, { name: nextName(namesOf(index.all(Server)), host.name) });
  if (host?.domainIds) builder.patch(server, { domainIds: host.domainIds });
  for (const { networkId } of index.by(Address, 'serverId', model.serverId))
    assignAddress(builder, serverId, networkId);
  const services = index
    .by(Service, 'serverId', model.serverId)
    .filter((one) => one.id !== model.id && one.standbyIds.length === 0);
  const dataMounts = [model, ...services].map((one) => dataMountOf(one, model.serverId, index));
  const disks = copyDisks(builder, model.serverId, serverId);
  for (const mount of index.by(Mount, 'serverId', model.serverId)) {
    const own = isExclusiveMount(mount, index) ? index.find(Filesystem, mount.sourceId) : undefined;
    if (own && !disks.has(own.backingId) && !dataMounts.includes(mount)) continue;
    const disk = own && (disks.get(own.backingId) ?? addDisk(builder, serverId, 'data'));
    const source = disk && { sourceId: ensureFilesystem(builder, disk.id, own.fsType).id };
    const { id } = builder.add(Mount, mount.name, { ...ownFields(mount), serverId, standbyIds: [], ...source });
    if (!own) copyIds.add(id);
  }
  const copies = new Map(
    [model, ...services].sort(bySiblingOrder).map((one) => [one.id, addServiceLike(builder, one, serverId)]),
  );
  for (const { id, callsIds = [] } of copies.values()) {
    copyIds.add(serverId).add(id);
    for (const [toId, to] of copies) if (callsIds.includes(toId)) moveDependency(builder, [id, toId], [id, to.id]);
  }
  const copyOf = ({ id }: Service): Service => builder.index.get(copies.get(id)?.id) as Service;
  for (const service of services)
    for (const tier of tiersOf(service, index)) joinTier(builder, tier.id, copyOf(service));
  return copyOf(model);
}

/** Copies the disks that are free or have a filesystem, and returns the copies by the ids of the originals. */
function copyDisks(builder: EditBuilder, modelId: ElementId, serverId: ElementId): ReadonlyMap<ElementId, Disk> {
  const { index } = builder;
  builder.remove(index.by(Disk, 'serverId', serverId).map(({ id }) => id));
  const local = index
    .by(Disk, 'serverId', modelId)
    .filter(({ id }) => !userOf(index, id) || isA(Filesystem, userOf(index, id)));
  return new Map(local.map((disk) => [disk.id, builder.add(Disk, disk.name, { ...ownFields(disk), serverId })]));
}

/** "nginx #2", because "nginx 2" would read as a version. A number in the name is continued. */
function instanceName({ name }: Service, index: DesignIndex): string {
  return nextName(namesOf(index.all(Service)), /(?<![A-Z\d.])\d+$/.test(name) ? name : `${name.slice(0, 200)} #2`);
}

/** The numbered copies of a service follow its name. */
export function followInstanceNames(before: DesignIndex, after: DesignIndex): Edit {
  const renamed = changedElements(before.design.elements, after.design.elements).added.flatMap(({ id, name }) => {
    const old = before.find(Service, id);
    return old && old.name !== name ? { old, name: name.slice(0, 200) } : [];
  });
  return (design) =>
    putElements(
      design,
      renamed.flatMap(({ old, name }) =>
        after.all(Service).flatMap((one) => {
          const number = / #\d+$/.exec(one.name)?.[0];
          const current = design.elements[one.id];
          return current && one.id !== old.id && number && one.name === old.name + number
            ? { ...current, name: name + number }
            : [];
        }),
      ),
    );
}

/** Adds a service to each server of a tier that lacks it. */
export function addToEachMember(role: Role, tier: Tier, context: EditContext): Verdict | undefined {
  const label = `Add ${presetOf({ role }).name} to each server of ${tier.name}`;
  const servers = serversAt(tier, context);
  const verdict = forEachOf(servers, label, context, ({ id }, later) => later.drop({ new: `service-${role}` }, id));
  const number = buildEdit(context.index.catalog, (builder) => {
    const [first, ...others] = builder.index.all(Service).filter(({ id }) => !context.index.get(id));
    for (const [at, one] of others.entries()) builder.patch(one, { name: `${first?.name} #${at + 2}` });
  });
  return verdict && mapEdit(verdict, (edit) => inSequence([edit, number]));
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
  return builder.add(Service, instanceName(model, builder.index), {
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
      const { id: serverId } = addServerWith(builder, role);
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
