import { formatFieldValue } from '#core/edits/formatFieldValue.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { printSize } from '#core/model/size.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { FailureDomain, formatBytes, formatSpeed, isOwned, locationsOf, Site } from '#kinds/common/index.ts';
import {
  HARDWARE_ITEMS,
  HARDWARE_TOPICS,
  specify,
  type Cable,
  type Device,
  type Feature,
  type HardwareContext,
  type HardwarePart,
  type HardwareTopic,
} from '#kinds/contract/hardware.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import { isPlaceholderHardware } from './components.ts';
import { connectHardware, siteOf } from './connectHardware.ts';
import { designWithImplied, isOfImpliedSite } from './withImplied.ts';

/** A quantity of one item. */
export interface Material {
  readonly item: string;
  readonly quantity: number;
}

/** One device of a row. */
export interface HardwareUnit {
  readonly name: string;
  readonly site: string | undefined;
  readonly isOwned: boolean;
  /** True if no element of the design stands for it, as for the switch of a network that specifies none. */
  readonly isImplied: boolean;
}

/** The devices that have the same specification. */
export interface HardwareRow {
  readonly item: string;
  readonly units: readonly HardwareUnit[];
  /** The phrases of each topic, for one device: "2 data disks of 500 GiB". */
  readonly specification: Readonly<Record<HardwareTopic, readonly string[]>>;
  /** What the design does not specify: "memory". */
  readonly unspecified: readonly string[];
  /** One device, and the parts in it that are counted. */
  readonly materials: readonly Material[];
}

/** Returns the text of a field's value, with a mark if the value is an example. */
export type MarkValue = (text: string, elementId: ElementId, field: string) => string;

const TOPICS = Object.keys(HARDWARE_TOPICS) as HardwareTopic[];
const POWERED: ReadonlySet<Device['item']> = new Set(['Server', 'SAN array', 'NAS filer']);

/** The hardware and the locations of a design, including what it only implies. Of an import's placeholders, only arrays are listed. */
export function listHardware(drawn: DesignIndex, mark: MarkValue = (text) => text): readonly HardwareRow[] {
  const index = indexDesign(withoutImpliedSite(drawn), drawn.catalog);
  const context: HardwareContext = { index, valueOf: (element, field) => valueOf(element, field, index, mark) };
  const given = index.elements
    .filter((element) => !isPlaceholderHardware(element, index))
    .flatMap((element) => resilienceOfKinds.flatMap((kind) => kind.hardware?.(element, context) ?? []));
  const devices = given.filter((part) => part.is === 'device');
  const hostOf = new Map(devices.flatMap(({ element, guestIds = [] }) => guestIds.map((id) => [id, element.id])));
  const { cables, hostPorts } = onHosts(
    given.filter((part) => part.is === 'cable'),
    hostOf,
  );
  const parts = [...given, ...hostPorts, ...connectHardware(cables, devices, context)];
  const byDevice = groupBy(parts, (part) => (part.is === 'device' ? undefined : part.deviceId));
  const rows = parts
    .filter((part) => part.is === 'device')
    .map((device): Device => (hostOf.has(device.element.id) ? { ...device, item: 'Virtual machine' } : device))
    .toSorted((a, b) => HARDWARE_ITEMS.indexOf(a.item) - HARDWARE_ITEMS.indexOf(b.item))
    .map((device) => rowOf(device, [...(byDevice.get(device.element.id) ?? []), ...commonParts(device, index)], index));
  const keyOf = ({ item, specification, unspecified }: HardwareRow): string =>
    JSON.stringify([item, specification, unspecified]);
  return [...groupBy(rows, keyOf).values()].map((alike) => ({
    ...alike[0],
    units: alike.flatMap(({ units }) => units),
  }));
}

/** The implied site is an assumption of the analysis, and nothing to provide. */
function withoutImpliedSite(index: DesignIndex): DesignIndex['design'] {
  const design = designWithImplied(index);
  return {
    ...design,
    elements: Object.fromEntries(Object.entries(design.elements).filter(([id]) => !isOfImpliedSite(id))),
  };
}

function valueOf(element: ElementBase, field: string, index: DesignIndex, mark: MarkValue): string | undefined {
  const [value, schema] = [fieldValue(element, field), index.catalog.get(element.type)?.fields[field]];
  if (value === undefined || hasPlaceholder(element, field)) return undefined;
  const unit = schema && metadataOf(schema)?.unit;
  const text =
    unit === 'bytes'
      ? formatSize(Number(value))
      : unit === 'Mbit/s'
        ? formatSpeed(Number(value))
        : formatFieldValue(value, schema, index);
  return text && mark(text, element.id, field);
}

/** A size in the unit in which it was entered, if that takes at most three digits. */
function formatSize(bytes: number): string {
  const exact = printSize(bytes);
  const amount = Number.parseFloat(exact);
  return Number(amount.toPrecision(3)) === amount ? exact : formatBytes(bytes);
}

/** The virtual machines of a hypervisor share its ports: as many to each network and switch as one of them has. */
function onHosts(
  all: readonly Cable[],
  hostOf: ReadonlyMap<ElementId, ElementId>,
): { readonly cables: readonly Cable[]; readonly hostPorts: readonly Feature[] } {
  const virtual = all.filter(({ deviceId, of }) => hostOf.has(deviceId) && of === undefined);
  const shared = [
    ...groupBy(
      virtual,
      ({ deviceId, networkId, switchId }) => `${hostOf.get(deviceId)} ${networkId} ${switchId}`,
    ).values(),
  ].flatMap((alike) => {
    const [most = []] = [...groupBy(alike, ({ deviceId }) => deviceId).values()].sort((a, b) => b.length - a.length);
    return most.map((cable): Cable => ({ ...cable, deviceId: hostOf.get(cable.deviceId) ?? cable.deviceId }));
  });
  return {
    cables: [...all.filter(({ deviceId }) => !hostOf.has(deviceId)), ...shared],
    hostPorts: shared
      .filter(({ isVlan }) => !isVlan)
      .map(({ deviceId, networkId }) => {
        const [noun, item] = networkId === undefined ? ['SAN port', 'SAN port'] : ['network port', 'Network port'];
        return { is: 'feature', deviceId, topic: 'ports', noun, material: { item, quantity: 1 } };
      }),
  };
}

/** A device has a power supply for each of its feeds. A hypervisor has room for its guests. */
function commonParts({ element, item, guestIds = [] }: Device, index: DesignIndex): HardwarePart[] {
  const { id: deviceId, domainIds }: ElementBase & { readonly domainIds?: readonly ElementId[] } = element;
  const feeds = [...new Set(domainIds)].filter((id) => index.find(FailureDomain, id)?.sort === 'power-feed');
  const guests = joinFirstNames(
    [...new Set(guestIds)].flatMap((id) => index.get(id)?.name ?? []),
    Infinity,
  );
  const hasSupplies = item !== 'Virtual machine' && item !== 'Switched PDU' && item !== 'Hypervisor';
  return [
    ...(hasSupplies ? feeds : []).map((_, at): Feature => ({
      is: 'feature',
      deviceId,
      topic: 'power',
      noun: 'power supply',
      material: { item: 'Redundant power supply', quantity: Math.min(at, 1) },
    })),
    ...(POWERED.has(item) && feeds.length === 0 ? specify(deviceId, 'power', undefined, 'power supplies') : []),
    ...specify(deviceId, 'other', guests && `memory and disks for ${guests}`),
  ];
}

function rowOf(
  { element, item, name = element.name }: Device,
  parts: readonly HardwarePart[],
  index: DesignIndex,
): HardwareRow {
  const features = parts.filter((part) => part.is === 'feature');
  const phrasesOf = (topic: HardwareTopic): string[] =>
    [
      ...groupBy(
        features.filter((one) => one.topic === topic),
        ({ noun, text }) => `${noun} ${text ?? ''}`,
      ),
    ]
      // Devices with the same parts in another order share a row.
      .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
      .map(([, alike]) => phraseOf(alike[0], alike.length));
  const site = locationsOf(element, index).length === 0 ? undefined : siteOf(element, index);
  const isImplied = index.get(element.id) === undefined;
  return {
    item,
    units: [
      {
        name,
        site: site === element ? undefined : site?.name,
        isOwned: isOwned(element) || isInOwnedPlace(element, index),
        isImplied,
      },
    ],
    specification: Object.fromEntries(TOPICS.map((topic) => [topic, phrasesOf(topic)])) as Record<
      HardwareTopic,
      string[]
    >,
    unspecified: [...new Set(parts.flatMap((part) => (part.is === 'omission' ? part.subject : [])))].sort((a, b) =>
      a.localeCompare(b, 'en'),
    ),
    materials: [
      { item, quantity: 1 },
      ...(item === 'Virtual machine' ? [] : features.flatMap(({ material }) => material ?? [])),
    ],
  };
}

/** A rack is owned with the room or site around it, unless it says otherwise. */
function isInOwnedPlace(element: ElementBase, index: DesignIndex): boolean {
  return isA(Site, element) && element.procurement === undefined && locationsOf(element, index).some(isOwned);
}

/** The rows that a buyer orders. Sites and rooms are not among them. */
export function listPurchases(index: DesignIndex, mark?: MarkValue): readonly HardwareRow[] {
  return listHardware(index, mark).filter(({ item }) => item !== 'Site' && item !== 'Room');
}

function phraseOf({ noun, text = '' }: Feature, count: number): string {
  if (noun === undefined) return text;
  return `${count} ${count === 1 ? noun : `${noun.replace(/y$/, 'ie')}s`} ${text}`.trim();
}

/** The names of a row's devices by site: "alice and bob (North); carol (South)". */
export function formatUnits(units: readonly HardwareUnit[], most = Infinity): string {
  return [...groupBy(units, ({ site }) => site)]
    .map(([site, own]) => {
      const names = joinFirstNames([...new Set(own.map(({ name }) => name))], most);
      return site === undefined ? names : `${names} (${site})`;
    })
    .join('; ');
}
