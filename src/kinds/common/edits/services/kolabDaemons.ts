import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import type { Action } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { directUsersOf, statedDependenciesOf, tiersOf, type Dependent } from '../../model/services/dependencies.ts';
import { Service } from '../../model/elements/index.ts';
import { findConflictingService } from '../../model/findConflictingService.ts';
import { KOLAB_PARTNERS, KOLAB_PRESETS, type KolabDaemon } from '../../model/presets/kolabPresets.ts';
import { presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { freeDataPath, newServiceName } from './services.ts';

const MANAGE_SIEVE_PORT = '4190';

/** The action that adds the missing Kolab daemons to every IMAP and SMTP service of the design. */
export function kolabActions({ role }: Service, index: DesignIndex): readonly Action[] {
  if (!['ldap', 'imap', 'smtp'].includes(role)) return [];
  if (!KOLAB_PARTNERS.some((pair) => nextPartner(pair, index))) return [];
  return [{ id: 'add-kolab-daemons', label: 'Add the Kolab daemons', edit: buildEdit(index.catalog, addDaemons) }];
}

/** The first service that lacks the daemon. One kolabd is enough for a directory, so a design gets no second one. */
function nextPartner({ daemon, role }: (typeof KOLAB_PARTNERS)[number], index: DesignIndex): Service | undefined {
  const services = index.all(Service);
  const existing = services.filter((service) => isDaemon(service, daemon, index));
  if (daemon === 'kolabd' && existing.length > 0) return undefined;
  const isFree = (serverId: ElementId): boolean =>
    !existing.some((one) => candidateServersOf(one).includes(serverId)) &&
    !findConflictingService({ role: daemon }, serverId, index);
  return services.find((service) => service.role === role && candidateServersOf(service).every(isFree));
}

/** Also true for a custom service with the unit of the daemon. */
function isDaemon(service: Service, daemon: KolabDaemon, index: DesignIndex): boolean {
  const { unit = '' } = workloadOf(service, index.design.targetOs);
  return service.role === daemon || KOLAB_PRESETS[daemon].pattern.test(unit);
}

function addDaemons(builder: EditBuilder): void {
  for (const pair of KOLAB_PARTNERS) {
    for (let partner; (partner = nextPartner(pair, builder.index));) addDaemon(builder, pair.daemon, partner);
  }
}

/** A data directory on the mount of its partner puts a daemon into the same group, where it starts after the older members. */
function addDaemon(builder: EditBuilder, role: KolabDaemon, partner: Service): void {
  const { index } = builder;
  const { serverId, standbyIds, runsOn } = partner;
  const mount = dataMountOf(partner, serverId, index);
  const { inMount, local } = presetOf({ role }).dataPath;
  const callsIds = [
    ...(role === 'guam' ? [] : directoriesOf(partner, index)),
    ...(role === 'guam' || role === 'kolabd' ? [partner.id] : []),
  ];
  const added = builder.add(Service, newServiceName(role, index), {
    serverId,
    standbyIds,
    role,
    dataPath: mount && mount.path !== '/' ? freeDataPath(index, mount, inMount) : local,
    ...(callsIds.length > 0 && { callsIds }),
    ...(runsOn !== undefined && role !== 'kolabd' && { runsOn }),
  });
  if (role === 'guam') putInFront(builder, partner, added);
  else if (role !== 'kolabd') for (const user of usersOf(added, partner, index)) addDependency(builder, user, added);
}

/** The LDAP services or tiers on which a service depends, or else the only LDAP service of the design. */
function directoriesOf(service: Service, index: DesignIndex): readonly ElementId[] {
  const all = index.all(Service).filter(({ role }) => role === 'ldap');
  const ids = all.flatMap((one) => [one.id, ...tiersOf(one, index).map(({ id }) => id)]);
  const stated = [service, ...tiersOf(service, index)]
    .flatMap((one) => statedDependenciesOf(one, index))
    .flatMap(({ id }) => (ids.includes(id) ? [id] : []));
  return stated.length > 0 || all.length !== 1 ? [...new Set(stated)] : all.map(({ id }) => id);
}

/** The services that fail without the daemon: those of its partner's servers that use it. */
function usersOf({ role }: Service, partner: Service, index: DesignIndex): readonly Service[] {
  const roles: readonly Role[] = KOLAB_PARTNERS.flatMap((pair) => (pair.daemon === role ? [pair.role] : []));
  const servers = candidateServersOf(partner).join(' ');
  return index.all(Service).filter((one) => roles.includes(one.role) && candidateServersOf(one).join(' ') === servers);
}

/** Whoever connects to Cyrus now goes through Guam. Cyrus keeps the IMAP ports in the design, so they stay open if Guam is deleted. */
function putInFront(builder: EditBuilder, imap: Service, guam: Service): void {
  const { index } = builder;
  builder.patch(imap, { ports: [...new Set([...workloadOf(imap, index.design.targetOs).ports, MANAGE_SIEVE_PORT])] });
  for (const user of directUsersOf(imap, index)) {
    const isMailDelivery = index.find(Service, user.id)?.role === 'smtp';
    if (user.id !== guam.id && !isMailDelivery) addDependency(builder, user, guam);
  }
}

function addDependency(builder: EditBuilder, user: Dependent, { id }: Service): void {
  builder.patch(user, { callsIds: [...(user.callsIds ?? []), id] });
}
