import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';

/** The subjects of a specification, in their order. */
export const HARDWARE_TOPICS = {
  memory: 'Memory',
  disks: 'Disks',
  ports: 'Network ports',
  adapters: 'Adapters',
  management: 'Management',
  power: 'Power supplies',
  other: 'Other requirements',
} as const;
export type HardwareTopic = keyof typeof HARDWARE_TOPICS;

/** The items that a buyer orders, in the order of the list. */
export const HARDWARE_ITEMS = [
  'Server',
  'Virtual machine',
  'Hypervisor',
  'OS disk',
  'Data disk',
  'Enclosure',
  'Switch',
  'Fibre Channel switch',
  'Switch port',
  'SAN array',
  'NAS filer',
  'Switched PDU',
  'Fencing device',
  'Link between sites',
  'Routed link',
  'Power feed',
  'Rack',
  'Room',
  'Site',
  'Other system',
] as const;

/** Something that is ordered by itself. Its element has the name and the location, and specifies whether it is owned. */
export interface Device {
  readonly is: 'device';
  readonly element: ElementBase;
  readonly item: (typeof HARDWARE_ITEMS)[number];
  /** Default: the name of the element. */
  readonly name?: string;
  /** The servers that run on it as virtual machines. */
  readonly guestIds?: readonly ElementId[];
  /** For a switch, the network whose ports it takes. */
  readonly networkId?: ElementId | undefined;
}

/** What a device must have. Equal features of a device are counted together. */
export interface Feature {
  readonly is: 'feature';
  readonly deviceId: ElementId;
  readonly topic: HardwareTopic;
  /** What is counted, in the singular: "data disk". */
  readonly noun?: string;
  /** The rest of the phrase: "of 500 GiB". Without a noun, the whole phrase. */
  readonly text?: string | undefined;
  /** What it adds to the totals. */
  readonly material?: { readonly item: string; readonly quantity: number };
}

/** What a buyer must know of a device, and the design does not specify: "memory". */
export interface Omission {
  readonly is: 'omission';
  readonly deviceId: ElementId;
  readonly subject: string;
}

/** A cable from a device to a switch. Without `switchId`, it goes to a switch of the network, which `ip` can identify. */
export interface Cable {
  readonly is: 'cable';
  readonly deviceId: ElementId;
  readonly switchId?: ElementId | undefined;
  readonly networkId?: ElementId | undefined;
  readonly ip?: string;
  /** What it connects, if that is not the device as a whole: "BMC". */
  readonly of?: string;
  /** True for a VLAN on another cable. It takes no port. */
  readonly isVlan?: boolean;
}

export type HardwarePart = Device | Feature | Omission | Cable;

export interface HardwareContext {
  readonly index: DesignIndex;
  /** A field's value as text, with the mark of an example. Undefined if it is empty or unknown. */
  valueOf<T extends ElementBase>(element: T, field: keyof T & string): string | undefined;
}

/** A feature if there is a text, and otherwise an omission, if it has a subject. */
export function specify(
  deviceId: ElementId,
  topic: HardwareTopic,
  text: string | false | undefined,
  subject?: string,
): HardwarePart[] {
  if (text) return [{ is: 'feature', deviceId, topic, text }];
  return subject === undefined ? [] : [{ is: 'omission', deviceId, subject }];
}

/** One network port of a server. */
export function networkPort(deviceId: ElementId, speed?: string): HardwarePart[] {
  const material = { item: 'Network port', quantity: 1 };
  return [
    { is: 'feature', deviceId, topic: 'ports', noun: 'network port', text: speed && `of ${speed}`, material },
    ...(speed ? [] : specify(deviceId, 'ports', undefined, 'port speed')),
  ];
}

/** "RAID 10" for `raid-10`. */
export function raidName(level: string): string {
  return level.replace('raid-', 'RAID ');
}
