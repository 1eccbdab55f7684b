import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { agree, isKnown, type Explanation, type KindExplainer, type Names } from '#kinds/contract/kindExplainer.ts';
import { Arrow, Box, Disk, Filesystem, Mount, Service, Standby, Tier } from '../model/elements/index.ts';
import { isClusterFilesystem } from '../model/elements/filesystem.ts';
import {
  dependenciesOf,
  neededMembers,
  tiersOf,
  withRequired,
  type Dependent,
} from '../model/services/dependencies.ts';
import { floatingAddressesOf } from '../model/services/floatingAddresses.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { candidateServersOf, mountsOfService } from '../model/storage/dataMount.ts';
import { rawStorageOf } from '../model/storage/rawVolumes.ts';
import { stackOf } from '../simulation/availability.ts';
import { activeHosts } from '../simulation/currentHost.ts';

const BACKUPS = {
  none: 'It has no backup.',
  'same-storage': 'Its only backup is snapshots on the same storage.',
  'other-machine': 'It is backed up to another machine.',
  'other-site': 'It is backed up to another site.',
} as const;

export const explainer: KindExplainer = (view, names) => {
  const { index } = view;
  const loose = index.all(Service).filter((service) => tiersOf(service, index).length === 0);
  const byPlace = groupBy(loose, (service) => groupOf(service.id, index)?.id ?? candidateServersOf(service).join());
  // Servers that each run the same services by themselves share a paragraph.
  const together = groupBy([...byPlace], ([place, services]) =>
    place === services[0].serverId ? JSON.stringify(services.map(({ name }) => name)) : place,
  );
  const mounts = groupBy(index.all(Mount), ({ sourceId, path }) => `${sourceId} ${path}`);
  const usersFirst = [...index.all(Box), ...index.all(Tier)].sort(
    (a, b) => withRequired(b, index).size - withRequired(a, index).size,
  );
  return [
    ...usersFirst.map((one) => (isA(Box, one) ? explainBox(one, view, names) : explainTier(one, view, names))),
    ...[...together.values()].map(([[, services], ...more]) =>
      explainServices(
        services,
        more.flatMap(([, alike]) => alike),
        view,
        names,
      ),
    ),
    ...[...mounts.values()].map((alike) => explainMounts(alike, view, names)),
    ...index.all(Standby).map((link): Explanation => ({
      topic: 'services',
      element: index.get(link.standbyId) ?? link,
      others: [link],
      sentences: [`It stands by for ${names(link.productionId)}, and takes over only if an operator switches to it.`],
    })),
  ];
};

function explainBox(box: Box, view: ViewContext, names: Names): Explanation {
  const arrows = view.index
    .by(Arrow, 'toId', box.id)
    .map(({ fromId, name }) => `${names(fromId)}${name && ` (${name})`}`);
  return {
    topic: 'services',
    element: box,
    sentences: [
      ...explainNeeds([box], view, names, box.icon === 'users' ? 'They' : 'It'),
      box.availabilityPercent !== undefined && `Its availability is stated as ${box.availabilityPercent}%.`,
      arrows.length > 0 &&
        `The design draws ${agree(arrows, 'a connection', 'connections')} to it from ${joinNames(arrows)}, which the simulation does not cover.`,
    ],
  };
}

function explainTier(tier: Tier, view: ViewContext, names: Names): Explanation {
  const { index } = view;
  const members = [...new Set(tier.memberIds)].flatMap((id) => index.get(id) ?? []);
  const services = members.filter((member) => isA(Service, member));
  const places = members.map((member) => (isA(Service, member) ? member.serverId : member.id));
  const needed = neededMembers(tier);
  return {
    topic: 'services',
    element: tier,
    others: members,
    sentences: [
      members.length > 0 &&
        `It runs on ${names(places)}, and works while ${needed} of these ${members.length} ${needed === 1 ? 'does' : 'do'}.`,
      ...explainNeeds(services.length > 0 ? services : [tier], view, names, 'It'),
    ],
  };
}

/** `twins` are the same services on other servers. */
function explainServices(
  services: readonly [Service, ...Service[]],
  twins: readonly Service[],
  view: ViewContext,
  names: Names,
): Explanation {
  const [first, ...others] = services;
  const they = agree(services, 'It', 'They');
  return {
    topic: 'services',
    element: first,
    others: [...others, ...twins],
    sentences: [
      ...explainPlace(first, view, names, agree(services, 'It runs', 'They run')),
      twins.length > 0 && `The same runs separately on ${names(twins.map(({ serverId }) => serverId))}.`,
      ...explainNeeds([...services, ...twins], view, names, they),
    ],
  };
}

/** Where a service or mount is active, what stands by, and at which address clients reach it. */
function explainPlace(
  element: Service | Mount,
  view: ViewContext,
  names: Names,
  runs: string,
): Explanation['sentences'] {
  const group = groupOf(element.id, view.index);
  const all = group?.serverIds ?? candidateServersOf(element);
  const active = activeHosts(element, view);
  const idle = all.filter((id) => !active.includes(id));
  const addresses = (group ? floatingAddressesOf(group, view.index) : []).flatMap(({ ip }) => ip || []);
  return [
    !isKnown<Service | Mount>(element, 'serverId')
      ? `${runs} on one of ${names(all)}.`
      : active.length === 0
        ? `The design names ${names(all)} for this, but in the simulation nothing starts it.`
        : `${runs} on ${names(active)}${idle.length === 0 ? '' : `, with ${names(idle)} as standby`}.`,
    addresses.length > 0 &&
      `Clients use the virtual IP ${agree(addresses, 'address', 'addresses')} ${joinNames(addresses)}, which ${agree(addresses, 'moves', 'move')} along.`,
  ];
}

/** The data and the dependencies of a paragraph's subjects. What only some of them have is said with their names. */
function explainNeeds(
  users: readonly Dependent[],
  { index }: ViewContext,
  names: Names,
  subject: string,
): Explanation['sentences'] {
  const say = (verb: string, rest: string, idsOf: (user: Dependent) => readonly ElementId[]): readonly string[] => {
    const alike = groupBy(users, (user) =>
      idsOf(user)
        .map((id) => index.find(Mount, id)?.path ?? id)
        .join(),
    );
    return [...alike.values()].flatMap((own) => {
      const who = alike.size === 1 ? subject : names(own.map(({ id }) => id));
      const isPlural = alike.size === 1 ? subject === 'They' : new Set(own.map(({ name }) => name)).size > 1;
      return idsOf(own[0]).length === 0 ? [] : `${who} ${verb}${isPlural ? '' : 's'} ${rest} ${names(idsOf(own[0]))}.`;
    });
  };
  return [
    ...say('keep', 'data on', (user) =>
      isA(Service, user)
        ? [...mountsOfService(user, user.serverId, index).map(({ id }) => id), ...rawStorageOf(user)]
        : [],
    ),
    ...say('depend', 'on', (user) =>
      dependenciesOf(user, index)
        .filter((one) => !users.includes(one))
        .map(({ id }) => id),
    ),
  ];
}

/** The mounts of one source at one path. */
function explainMounts(mounts: readonly [Mount, ...Mount[]], view: ViewContext, names: Names): Explanation {
  const { index, paths } = view;
  const [first, ...others] = mounts;
  const [source, below] = stackOf([first.sourceId ?? []].flat(), paths);
  const filesystem = isA(Filesystem, source) ? source : undefined;
  const storage = filesystem ? below : source;
  const isShared = filesystem !== undefined && isClusterFilesystem(filesystem);
  const hasServices = index
    .all(Service)
    .some((service) => mountsOfService(service, first.serverId, index).includes(first));
  const backup = index.by(Mount, 'sourceId', first.sourceId ?? '').find((mount) => mount.backup !== undefined)?.backup;
  const type = filesystem && isKnown(filesystem, 'fsType') ? filesystem.fsType : undefined;
  return {
    topic: 'data',
    element: first,
    others: [...others, ...(filesystem ? [filesystem] : [])],
    ...(isA(Disk, storage) && { storage: 'local disks' }),
    sentences: [
      storage
        ? `This directory${first.name === first.path ? '' : `, ${first.path},`} is on ${describeStorage(storage, view, names)}.`
        : 'This directory has no storage.',
      type !== undefined &&
        (isShared
          ? `Its cluster filesystem (${type.toUpperCase()}) lets several servers write at the same time.`
          : `Its filesystem (${type === 'xfs' ? 'XFS' : type}) allows one server at a time.`),
      ...(others.length > 0
        ? [`It is mounted on ${names(mounts.map(({ serverId }) => serverId))}.`]
        : explainPlace(first, view, names, 'It is mounted').slice(0, hasServices ? 1 : undefined)),
      backup && BACKUPS[backup],
    ],
  };
}

function describeStorage(storage: ElementBase, { index }: ViewContext, names: Names): string {
  const parent = index.parentOf(storage);
  const label = (index.catalog.get(storage.type)?.label ?? '').replace(/^[A-Z][a-z]+\b/, (word) => word.toLowerCase());
  const isNamedAfter =
    parent !== undefined && (storage.name.startsWith(`${parent.name}/`) || label.includes(parent.name));
  return `${storage.name.startsWith(label) ? '' : `the ${label} `}“${names(storage.id)}”${parent && !isNamedAfter ? ` of ${names(parent.id)}` : ''}`;
}
