import { isHiddenIn } from '#core/model/appearance.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { printSize } from '#core/model/size.ts';
import type { Icon, LinkPart, RowPart } from '#diagram/model/cardParts.ts';
import type { DiagramMark, DiagramPart } from '#diagram/model/diagram.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, dataMountOf } from '../model/storage/dataMount.ts';
import {
  Box,
  Subnet,
  Address,
  Disk,
  FailureDomain,
  Filesystem,
  Mount,
  Network,
  Server,
  Service,
  Site,
} from '../model/elements/index.ts';
import { isClusterFilesystem } from '../model/elements/filesystem.ts';
import { dependentsOf } from '../model/servers/failureDomains.ts';
import { linkLabels } from '../model/links/links.ts';
import { lunsOf } from '../model/services/iscsiTarget.ts';
import { logicalVolumesOn } from '../model/storage/logicalVolumes.ts';
import { migratesLive, rawStorageOf } from '../model/storage/rawVolumes.ts';
import { placementLabels } from '../model/services/servicePlacement.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { isCorrupted } from '../simulation/availability.ts';
import { activeHosts, currentHost } from '../simulation/currentHost.ts';
import { sourceOffer } from '../simulation/externalStorage.ts';
import { hasStorage } from '../simulation/standby.ts';
import { dependencyParts } from './dependencyParts.ts';
import { sketchParts } from './sketchParts.ts';
import { standbyParts } from './standbyParts.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { storageServing } from '../model/storage/externalClients.ts';
import type { ElementBase } from '#core/model/element.ts';
import { routedSubnetAt } from '../model/servers/subnets.ts';
import { failoverLabels } from '../model/services/otherFailover.ts';

/** Describes servers as cards with their addresses, services, mounts and disks, locations as frames, and networks as buses. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const { index, colorOf } = context;
  return [
    ...index.all(Site).map(siteFrame),
    ...index.all(Server).map(serverCard),
    ...index.all(Network).map((network) => networkBus(network, context)),
    ...index
      .all(Address)
      .toSorted((a, b) => colorOf(a.networkId) - colorOf(b.networkId))
      .flatMap((address) =>
        cardAddress(
          { ...address, elementId: address.id, cardId: address.serverId, details: linkLabels(address) },
          context,
        ),
      ),
    ...index.all(FailureDomain).flatMap((domain) => domainParts(domain, context)),
    ...index.all(Service).flatMap((service) => serviceParts(service, context)),
    ...index.all(Mount).flatMap((mount) => mountParts(mount, context)),
    ...index.all(Disk).flatMap((disk) => diskParts(disk, context)),
    // A filesystem is not drawn, so lines to it end at its underlying storage.
    ...index
      .all(Filesystem)
      .map(({ id, backingId }): DiagramPart => ({ part: 'stand-in', elementId: id, drawnAs: backingId })),
    ...index.all(Subnet).flatMap(subnetParts),
    ...standbyParts(context),
    ...clientLinks(index),
    ...sketchParts(context),
    ...dependencyParts(context),
  ];
}

/** The size text for a card row. Empty while sizes are hidden. */
export function sizeDetail(size: number | undefined, context: DrawContext): string[] {
  return size === undefined || !isLayerShown('sizes', context) ? [] : [printSize(size)];
}

export function isLayerShown(layer: string, { settings }: DrawContext): boolean {
  return !settings.hiddenLayers.includes(layer);
}

/** False for an element that the view hides. No other part may then name it. */
export function mayName(id: ElementId, { settings }: DrawContext): boolean {
  return !isHiddenIn(settings.appearance, id);
}

/** The row on the server that runs the element now, and a standby row on each server that could take over. */
export function floatingRows(
  row: Omit<RowPart, 'part' | 'cardId'>,
  currentId: ElementId | undefined,
  candidateIds: readonly ElementId[],
): RowPart[] {
  return [
    { ...row, part: 'row', cardId: currentId },
    ...candidateIds
      .filter((id) => id !== currentId)
      .map((cardId): RowPart => ({ ...row, part: 'row', cardId, isStandby: true })),
  ];
}

/** The line of the docs style from an element's box on a further server. */
export function arrowOn(
  serverId: ElementId,
  { elementId, key = 'line', from, to, layer }: Pick<LinkPart, 'elementId' | 'key' | 'from' | 'to' | 'layer'>,
): DiagramPart {
  const line = { part: 'arrow', meaning: 'use', heads: 'forward' } as const;
  return { ...line, elementId, key: `${key}~${serverId}`, from, to, serverId, ...(layer !== undefined && { layer }) };
}

/** The row of a mount or service on a server that is not among its standbys, but on which an operator can start it. */
export function standbyRowOn(cardId: ElementId, element: ElementBase | undefined, context: DrawContext): DiagramPart[] {
  const [row, ...others] = isA(Service, element)
    ? serviceParts(element, context)
    : isA(Mount, element)
      ? mountParts(element, context)
      : [];
  if (row?.part !== 'row' || row.cardId === cardId) return [];
  return [
    { ...row, cardId, isStandby: true },
    ...others.flatMap((one) => (one.part === 'link' ? arrowOn(cardId, one) : [])),
  ];
}

/** Marks rows as active on the given servers: a clone, or a resource in a split brain, runs on several servers at once. */
function activeOn(serverIds: readonly ElementId[]): (row: RowPart) => RowPart {
  return (row) => (row.isStandby && serverIds.includes(row.cardId ?? '') ? { ...row, isStandby: false } : row);
}

interface CardAddress {
  readonly elementId: ElementId;
  readonly cardId: ElementId;
  readonly networkId?: ElementId | undefined;
  readonly ip: string;
  readonly details?: readonly string[];
}

/** Draws an address as a line of text on its card, and the link from the card to the network. */
export function cardAddress(
  { elementId, cardId, networkId, ip, details = [] }: CardAddress,
  context: DrawContext,
): DiagramPart[] {
  const { index, colorOf } = context;
  const network = index.find(Network, networkId);
  const color = network && colorOf(network.id);
  const fact: RowPart = {
    part: 'row',
    elementId,
    ...(elementId === cardId && { key: 'address' }),
    cardId,
    section: 'fact',
    icon: 'network',
    label: ip,
    technicalName: ip,
    details: [...(network && mayName(network.id, context) ? [network.name] : []), ...details],
    color,
    layer: 'addresses',
    docs: false,
  };
  const facts = ip === '' ? [] : [fact];
  if (!network) return facts;
  const subnet = routedSubnetAt(cardId, network.id, index);
  const ends = subnet
    ? ({ from: subnet.id, to: cardId, meaning: 'plain', line: 'solid', heads: 'none' } as const)
    : ({ from: cardId, to: network.id, meaning: 'network', heads: 'none' } as const);
  const docs = { label: [ip, ...details].join(', '), labelLayer: 'addresses' };
  return [...facts, { part: 'link', elementId, key: 'network', ...ends, label: [], color, layer: 'networks', docs }];
}

function siteFrame({ id, name, siteId }: Site): DiagramPart {
  return {
    part: 'frame',
    elementId: id,
    role: 'site',
    name,
    title: name,
    memberIds: [],
    siteId,
    layer: 'sites',
    docs: { group: 'site' },
  };
}

function serverCard({ id, name, hostName, order, siteId }: Server): DiagramPart {
  const texts = { name, title: name, subtitles: [], technicalName: hostName };
  return { part: 'card', elementId: id, role: 'server', icon: 'server', ...texts, order, siteId };
}

function networkBus({ id, name, cidr, order }: Network, { colorOf }: DrawContext): DiagramPart {
  return {
    part: 'card',
    elementId: id,
    role: 'network',
    icon: 'network',
    name,
    title: name,
    subtitles: cidr === '' ? [] : [cidr],
    order,
    color: colorOf(id),
    layer: 'networks',
  };
}

/** A routed subnet is drawn as a router at its location, with the figures of its link. */
function subnetParts(subnet: Subnet): DiagramPart[] {
  const { id: elementId, name, networkId, locationId, cidr, speed, roundTrip, order } = subnet;
  const layer = 'networks';
  const link = [
    'routed',
    ...(speed === undefined ? [] : [`${speed} Mbit/s`]),
    ...(roundTrip === undefined ? [] : [`${roundTrip} ms`]),
  ];
  return [
    {
      part: 'card',
      elementId,
      role: 'box',
      icon: 'router',
      name,
      title: name,
      subtitles: [cidr, link.join(', ')],
      order,
      siteId: locationId,
      layer,
    },
    {
      part: 'link',
      elementId,
      key: 'network',
      from: elementId,
      to: networkId,
      meaning: 'network',
      heads: 'none',
      label: [],
      layer,
    },
  ];
}

function clientLinks(index: DesignIndex): DiagramPart[] {
  return index.all(Box).flatMap((box) =>
    storageServing(box, index).map(({ id }): DiagramPart => ({
      part: 'link',
      elementId: id,
      key: `client-${box.id}`,
      from: box.id,
      to: id,
      meaning: 'plain',
      heads: 'forward',
      line: 'solid',
      label: ['mounts'],
      docs: { label: 'mounts' },
    })),
  );
}

const DOMAIN_LABELS: Readonly<Record<FailureDomain['sort'], string>> = {
  'power-feed': 'power feed',
  switch: 'switch',
  hypervisor: 'hypervisor',
  enclosure: 'enclosure',
};

const DOMAIN_ICONS: Readonly<Record<FailureDomain['sort'], Icon>> = {
  'power-feed': 'power',
  switch: 'switch',
  hypervisor: 'controller',
  enclosure: 'controller',
};

/** Lists a power feed, switch, hypervisor or enclosure on each card or network that depends on it. */
function domainParts(domain: FailureDomain, context: DrawContext): DiagramPart[] {
  const { index } = context;
  const layer = 'failure-domains';
  const dependents = dependentsOf(domain, index);
  const owners = dependents.map((element) =>
    isA(Disk, element) || isA(Address, element) ? element.serverId : element.id,
  );
  // If networks are hidden, the failure domain's own card lists the networks that depend on it.
  const networks = owners
    .filter((id) => mayName(id, context))
    .flatMap((id) => index.find(Network, id) ?? [])
    .map(({ name }) => `on ${name}`);
  const rows = [undefined, ...new Set(owners)].map((cardId): RowPart => ({
    part: 'row',
    elementId: domain.id,
    cardId,
    siteId: domain.siteId,
    section: 'fact',
    icon: DOMAIN_ICONS[domain.sort],
    label: domain.name,
    details: [DOMAIN_LABELS[domain.sort], ...(cardId === undefined ? networks : [])],
    layer,
  }));
  const line = { part: 'arrow', elementId: domain.id, from: domain.id, heads: 'none', meaning: 'path', layer } as const;
  return [
    ...rows,
    ...dependents.map((one) => ({ ...line, key: one.id, to: isA(Address, one) ? one.serverId : one.id })),
  ];
}

function serviceParts(service: Service, context: DrawContext): DiagramPart[] {
  const { serverId } = currentHost(service, context);
  const hostIds = activeHosts(service, context);
  const { id: elementId, name: label } = service;
  const layer = `service-${presetOf(service).layer}`;
  const details = [
    ...(service.role === 'iscsi' && lunsOf(service).length > 0 ? [`LUN ${lunsOf(service).join(', ')}`] : []),
    ...rawStorageOf(service).flatMap((id) => volumeDetails(id, elementId, context)),
    ...(migratesLive(service) ? ['live migration'] : []),
    ...placementLabels(service, context.index, (id) => mayName(id, context)),
    ...failoverLabels(service, context.index),
  ];
  const description = failoverLabels(service, context.index);
  const docs = { description, ...(service.isTentative === true && { label: `${label}?`, name: label }) };
  const rows = floatingRows(
    { elementId, section: 'service', icon: 'service', label, details, layer, docs },
    serverId,
    candidateServersOf(service),
  ).map(activeOn(hostIds));
  const use = {
    part: 'link',
    elementId,
    from: elementId,
    serverId,
    meaning: 'use',
    heads: 'forward',
    label: [],
    layer,
  } as const;
  const usesOn = (hostId: ElementId): LinkPart[] => {
    const mount = dataMountOf(
      service,
      candidateServersOf(service).includes(hostId) ? hostId : service.serverId,
      context.index,
    );
    return [...rawStorageOf(service).map((to) => ({ ...use, key: to, to })), { ...use, to: mount?.id ?? hostId }];
  };
  return [
    ...rows,
    ...usesOn(serverId),
    ...rows.slice(1).flatMap(({ cardId = '' }) => usesOn(cardId).map((link) => arrowOn(cardId, link))),
    {
      part: 'mark',
      elementId,
      access:
        hostIds.some((id) => hasStorage(service, id, context)) && !isCorrupted(service, context)
          ? 'read-write'
          : 'none',
    },
  ];
}

function mountParts(mount: Mount, context: DrawContext): DiagramPart[] {
  const { serverId, runs } = currentHost(mount, context);
  const { id: elementId, name, path, sourceId } = mount;
  const filesystem = context.index.find(Filesystem, sourceId);
  const details = filesystem
    ? [FILESYSTEM_NAMES[filesystem.fsType], ...volumeDetails(filesystem.backingId, filesystem.id, context)]
    : [];
  // Only the type of a filesystem tells whether several servers may write to it.
  const isShared =
    filesystem && (isClusterFilesystem(filesystem) || context.index.by(Mount, 'sourceId', filesystem.id).length > 1);
  const row = {
    elementId,
    section: 'mount',
    icon: 'mount',
    label: name,
    details,
    technicalName: path,
    usedAs: path,
    docs: { description: isShared ? details.slice(0, 1).filter((type) => !name.includes(type)) : [] },
  } as const;
  const rows = floatingRows({ ...row, layer: 'mounts' }, serverId, candidateServersOf(mount)).map(
    activeOn(activeHosts(mount, context)),
  );
  const accessOn = (hostId: ElementId): NonNullable<DiagramMark['access']> => {
    const { access } = sourceOffer(mount, hostId, context);
    return access === 'read-write' && mount.options.includes('ro') ? 'read-only' : access;
  };
  const marks = rows.map(({ cardId = '', isStandby }, at): DiagramPart => ({
    part: 'mark',
    elementId: at === 0 ? elementId : `${elementId}~${cardId}`,
    access: runs && !isStandby && !isCorrupted(mount, context) ? accessOn(cardId) : 'none',
  }));
  if (sourceId === undefined) return [...rows, ...marks];
  const ends = { elementId, from: elementId, to: sourceId, layer: 'mounts' };
  // Without its mounts, a server still has a line to their storage.
  const servers = isLayerShown('mounts', context) ? [] : rows.filter(({ isStandby }) => !isStandby);
  return [
    ...rows,
    ...marks,
    { part: 'stand-in', elementId, drawnAs: sourceId },
    { part: 'link', ...ends, serverId, meaning: 'use', heads: 'forward', label: [path] },
    ...rows.slice(1).map(({ cardId = '' }) => arrowOn(cardId, ends)),
    ...servers.map(({ cardId = '' }) => arrowOn(cardId, { elementId, key: 'server', from: cardId, to: sourceId })),
  ];
}

/** The logical volumes of a filesystem or service, shown only if their volume group has several. */
function volumeDetails(storageId: ElementId, ownerId: ElementId, context: DrawContext): string[] {
  const volumes = logicalVolumesOn(storageId, context.index);
  return volumes.length < 2 || !mayName(ownerId, context)
    ? []
    : volumes.filter((volume) => volume.ownerId === ownerId).map(({ name }) => `LV ${name}`);
}

const FILESYSTEM_NAMES: Readonly<Record<Filesystem['fsType'], string>> = {
  ext4: 'ext4',
  xfs: 'XFS',
  gfs2: 'GFS2',
  ocfs2: 'OCFS2',
};

function diskParts({ id, serverId, name, size, purpose }: Disk, context: DrawContext): DiagramPart[] {
  const row: RowPart = {
    part: 'row',
    elementId: id,
    cardId: serverId,
    section: 'disk',
    icon: 'disk',
    label: name,
    details: sizeDetail(size, context),
    ...(purpose === 'os' && { layer: 'os-disks', docs: { isOnTop: true } }),
  };
  return [row, { part: 'mark', elementId: id, access: context.offerOf(id, serverId).access }];
}
