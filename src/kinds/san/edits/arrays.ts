import { firstUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { firstFree } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { slugOf } from '#core/model/slug.ts';
import { isInSubnet } from '#core/network/subnet.ts';
import { addNetwork, Network, nextFreeAddress } from '#kinds/common/index.ts';
import {
  CONTROLLER_WWPN,
  INITIATOR_NAME,
  LUN_ALIAS,
  LUN_NUMBER,
  LUN_VOLUME_GROUP,
  LUN_WWID,
  TARGET_NAME,
} from '../model/claims.ts';
import { Lun, SanArray, SanController, SanSwitch } from '../model/elements.ts';
import { controllersBehind, switchesFor, type Transport } from './fabrics.ts';

/** The first host number for the addresses of storage devices. */
export const FIRST_DEVICE = 41;
const TIB = 1024 ** 4;

/** Adds an iSCSI array with two controllers, one in each fabric. Creates the two fabrics if there are none. */
export function addArray(builder: EditBuilder, siteId?: ElementId): SanArray {
  const { index } = builder;
  const count = index.all(SanArray).length;
  const array = builder.add(SanArray, count === 0 ? 'SAN Array' : `SAN Array ${count + 1}`, {
    transport: 'iscsi',
    targetName: newTargetName(index),
    failoverSeconds: 30,
    ...(siteId === undefined ? {} : { siteId }),
  });
  for (let known = switchesFor(index, 'iscsi').length; known < 2; known += 1) addSwitch(builder, 'iscsi');
  addController(builder, array);
  addController(builder, array);
  return array;
}

export function newTargetName(index: DesignIndex): string {
  return firstUnclaimed(index, TARGET_NAME, (at) => `iqn.2024-05.org.example.san:array${at + 1}`);
}

/** Adds a controller with a port on a switch, by default the one with the fewest controllers of the array. */
export function addController(builder: EditBuilder, array: SanArray, wanted?: SanSwitch): SanController {
  const { index } = builder;
  const names = index.by(SanController, 'arrayId', array.id).map(({ name }) => name);
  const load = (fabric: SanSwitch): number => controllersBehind(index, array, fabric).length;
  const fabric = wanted ?? switchesFor(index, array.transport).toSorted((a, b) => load(a) - load(b))[0];
  const name = firstFree(names, (at) => `Controller ${letterAt(at)}`);
  return builder.add(SanController, name, { arrayId: array.id, port: newPort(index, array.transport, fabric) });
}

/** An unused WWPN, or an unused portal address in the network of the switch. */
export function newPort(index: DesignIndex, transport: Transport, fabric: SanSwitch | undefined): string {
  if (transport === 'fc')
    return firstUnclaimed(index, CONTROLLER_WWPN, (at) => `50:06:01:60:00:00:${wwpnSuffix(at + 1)}`);
  return nextFreeAddress(index, index.find(Network, fabric?.networkId), FIRST_DEVICE) ?? '';
}

/** The last two bytes of a WWPN. */
function wwpnSuffix(number: number): string {
  return number.toString(16).padStart(4, '0').replace(/^../, '$&:');
}

/** Adds a switch. For iSCSI it has its own storage network, so that the fabrics fail independently. */
export function addSwitch(builder: EditBuilder, transport: Transport, siteId?: ElementId): SanSwitch {
  const names = builder.index.all(SanSwitch).map(({ name }) => name);
  const name = firstFree(names, (at) => `Switch ${letterAt(at)}`);
  const fabric = builder.add(SanSwitch, name, siteId === undefined ? {} : { siteId });
  if (transport === 'iscsi') giveNetwork(builder, fabric);
  else builder.patch(fabric, { zoning: 'single-initiator' });
  return builder.index.find(SanSwitch, fabric.id) ?? fabric;
}

/** Gives a switch the network of portals that have lost their switch, or else a new one. */
export function giveNetwork(builder: EditBuilder, fabric: SanSwitch): void {
  const { index } = builder;
  const orphan = index
    .all(Network)
    .filter(({ id }) => index.by(SanSwitch, 'networkId', id).length === 0)
    .find(({ cidr }) => index.all(SanController).some(({ port }) => isInSubnet(port, cidr)));
  const network = orphan ?? addNetwork(builder, 'storage');
  const name = `san-${slugOf(fabric.name.replace(/^Switch /, ''))}`;
  if (!orphan && index.all(Network).every((other) => other.name !== name)) builder.patch(network, { name });
  builder.patch(fabric, { networkId: network.id });
}

function letterAt(at: number): string {
  return at < 26 ? String.fromCharCode(65 + at) : String(at + 1);
}

/** An unused example WWID. */
export function newWwid(index: DesignIndex): string {
  const first = index.all(Lun).length + 0xa1;
  return firstUnclaimed(index, LUN_WWID, (at) => `36001405${(first + at).toString(16).padStart(25, '0')}`);
}

/** An unused example WWPN for a host adapter. */
export function newAdapterWwpn(index: DesignIndex): string {
  return firstUnclaimed(index, INITIATOR_NAME, (at) => `21:00:00:24:ff:00:${wwpnSuffix(at + 1)}`);
}

/** Adds a 1 TiB LUN with a unique number, alias and WWID, under HA-LVM (lvmsystemid(7)). */
export function addLun(builder: EditBuilder, arrayId: ElementId): Lun {
  const { index } = builder;
  const number = firstUnclaimed(index, { ...LUN_NUMBER, scopes: [arrayId] }, (at) => at);
  const alias = firstUnclaimed(index, LUN_ALIAS, (at) => `data${at}`);
  return builder.add(Lun, `LUN ${number}`, {
    arrayId,
    number,
    size: TIB,
    wwid: newWwid(index),
    alias,
    volumeGroup: firstUnclaimed(index, LUN_VOLUME_GROUP, (more) =>
      more === 0 ? `vg_${alias}` : `vg_${alias}_${more + 1}`,
    ),
    initiatorIds: [],
  });
}
