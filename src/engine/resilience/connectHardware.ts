import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { subnetLookup } from '#core/network/subnet.ts';
import { formatName, joinNames } from '#core/rules/formatNames.ts';
import { locationsOf, Network, routedSubnetAt, Site, Subnet, switchesOf } from '#kinds/common/index.ts';
import { specify, type Cable, type Device, type HardwareContext, type HardwarePart } from '#kinds/contract/hardware.ts';

type SiteAt = (deviceId: ElementId | undefined) => Site | undefined;

/** The site of an element, or the element itself if it is one. */
export function siteOf(element: ElementBase | undefined, index: DesignIndex): Site | undefined {
  const places = element ? [...(isA(Site, element) ? [element] : []), ...locationsOf(element, index)] : [];
  return places.find(({ scale }) => scale === 'site');
}

/**
 * What the cables need: ports on the switches of the design, a switch at each site of a network that specifies none, and the links between
 * sites. The devices that it adds have the element of their network, server or subnet under another id.
 */
export function connectHardware(
  given: readonly Cable[],
  devices: readonly Device[],
  context: HardwareContext,
): HardwarePart[] {
  const { index } = context;
  // A hypervisor without a location is where its guests are.
  const guestOf = new Map(devices.map(({ element, guestIds }) => [element.id, guestIds?.[0]]));
  const siteAt: SiteAt = (id = '') => siteOf(index.get(id), index) ?? siteOf(index.get(guestOf.get(id)), index);
  const cables = withSwitches(given, devices, index, siteAt);
  const portsOn = (deviceId: ElementId, own: readonly Cable[]): HardwarePart[] =>
    own.flatMap(({ networkId, isVlan, of }): HardwarePart[] => {
      if (isVlan) return specify(deviceId, 'other', 'VLANs');
      const network = index.find(Network, networkId);
      const speed = network && context.valueOf(network, 'speed');
      const mtu = network?.mtu ?? 0;
      return [
        { is: 'omission', deviceId, subject: 'uplinks' },
        { is: 'feature', deviceId, topic: 'ports', noun: 'port', text: of ? `for a ${of}` : speed && `of ${speed}` },
        ...(speed || of ? [] : specify(deviceId, 'ports', undefined, 'port speed')),
        ...specify(deviceId, 'other', mtu > STANDARD_MTU && `MTU ${mtu}`),
      ];
    });
  // A device without a location needs no switch of its own.
  const placed = groupBy(
    cables.filter(({ deviceId }) => siteAt(deviceId)),
    ({ networkId }) => networkId,
  );
  const switchSiteOf = ({ deviceId, networkId }: Cable): ElementId | undefined =>
    (siteAt(deviceId) ?? (networkId === undefined ? undefined : siteAt(placed.get(networkId)?.[0].deviceId)))?.id;
  const placeOf = (cable: Cable): string =>
    cable.switchId ??
    (cable.networkId === undefined
      ? `port+${cable.deviceId}+${cable.of}`
      : `switch+${cable.networkId}+${switchSiteOf(cable)}`);
  const ports = [...groupBy(cables, placeOf)].flatMap(([id, own]): HardwarePart[] => {
    const [{ switchId, networkId, deviceId, of }] = own;
    if (switchId !== undefined) return portsOn(id, own);
    const source = index.get(networkId ?? deviceId);
    if (!source || own.every(({ isVlan }) => isVlan)) return [];
    const element = { ...source, id, siteId: switchSiteOf(own[0]), domainIds: [] };
    return networkId === undefined
      ? [
          { is: 'device', element, item: 'Switch port' },
          ...specify(id, 'other', of ? `for ${of} access from servers` : 'reachable from the servers'),
        ]
      : [{ is: 'device', element, item: 'Switch' }, ...portsOn(id, own)];
  });
  const stretched = [...groupBy(cables, ({ networkId, switchId }) => networkId ?? switchId)].flatMap(([id, own]) => {
    const source = index.get(id);
    const local = own.filter(({ deviceId }) => !source || !routedSubnetAt(deviceId, source.id, index));
    const [first, ...others] = new Set(
      local.flatMap(({ deviceId, switchId }) => [siteAt(deviceId) ?? [], siteAt(switchId) ?? []].flat()),
    );
    if (!source || !first) return [];
    const text = `${isA(Network, source) ? 'one subnet' : 'one fabric'} across ${joinNames([first, ...others].map(({ name }) => name))}`;
    return others.flatMap((site) =>
      link({ ...source, id: `link+${id}+${site.id}` }, 'Link between sites', text, context),
    );
  });
  const routed = index.all(Subnet).flatMap((subnet) => {
    const place = index.find(Site, subnet.locationId);
    const item = place?.scale === 'site' ? 'Link between sites' : 'Routed link';
    const element = { ...subnet, name: formatName(index, subnet.networkId) };
    return [
      ...link(element, item, `routed to ${place?.name ?? subnet.name}`, context),
      ...specify(subnet.id, 'other', undefined, 'routers'),
    ];
  });
  return [...ports, ...stretched, ...routed];
}

const STANDARD_MTU = 1500;

function link(source: ElementBase, item: Device['item'], text: string, { valueOf }: HardwareContext): HardwarePart[] {
  const element = { ...source, siteId: undefined, domainIds: [] };
  const figures = isA(Network, source) || isA(Subnet, source) ? source : undefined;
  const roundTrip = figures?.roundTrip;
  return [
    { is: 'device', element, item },
    ...specify(source.id, 'ports', figures && valueOf(figures, 'speed'), 'link speed'),
    ...specify(source.id, 'other', roundTrip !== undefined && `round trip of at most ${roundTrip} ms`),
    ...specify(source.id, 'other', text),
  ];
}

/** The cables with the network of their address, and with a switch of their network. The cables of one device take its switches in turn. */
function withSwitches(
  cables: readonly Cable[],
  devices: readonly Device[],
  index: DesignIndex,
  siteAt: SiteAt,
): Cable[] {
  const subnetsAt = subnetLookup([...index.all(Network), ...index.all(Subnet)], ({ cidr }) => cidr);
  const serving = groupBy(devices, ({ networkId }) => networkId);
  const networkOf = new Map(devices.map(({ element, networkId }) => [element.id, networkId]));
  const located = cables.map((cable): Cable => {
    const [subnet] = cable.ip ? subnetsAt(cable.ip) : [];
    const byAddress = isA(Subnet, subnet) ? subnet.networkId : subnet?.id;
    return { ...cable, networkId: cable.networkId ?? networkOf.get(cable.switchId ?? '') ?? byAddress };
  });
  return [...groupBy(located, ({ deviceId, networkId }) => `${deviceId} ${networkId}`).values()].flatMap((own) => {
    const network = index.find(Network, own[0].networkId);
    const all = network
      ? [...switchesOf(network, index), ...(serving.get(network.id) ?? []).map(({ element }) => element)]
      : [];
    const site = siteAt(own[0].deviceId);
    const near = all.filter((one) => siteOf(one, index) === site);
    const switches = near.length > 0 ? near : all;
    return own.map((cable, at) => ({ ...cable, switchId: cable.switchId ?? switches[at % switches.length]?.id }));
  });
}
