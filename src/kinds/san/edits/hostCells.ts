import type { DesignIndex } from '#core/model/designIndex.ts';
import { isInSubnet } from '#core/network/subnet.ts';
import { addressParts, COLUMN_RANK, hostRow, isDefaultAddress, Network, Server } from '#kinds/common/index.ts';
import type { CellSyntax, HostCell, HostColumn } from '#kinds/contract/hostCell.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from '../model/elements.ts';
import { isIscsiName } from '#core/network/isIscsiName.ts';
import { isWwid } from '../model/isWwid.ts';
import { isWwpn } from '../model/isWwpn.ts';
import { FIRST_DEVICE } from './arrays.ts';

/** The initiator names, target names and WWIDs that new elements get. */
const DEFAULT_NAME = /^iqn\.2024-05\.org\.example[.:]|^21:00:00:24:ff:00:00:|^360014050{20}/;

const PORT_NAME_COLUMN: HostColumn = {
  key: 'port-name',
  title: 'IQN or WWPN',
  rank: COLUMN_RANK.storageName,
  aliases: ['IQN', 'WWPN', 'WWN', 'Initiator', 'Initiator name'],
};

const ISCSI_NAME: CellSyntax = { expected: 'an iSCSI name, such as iqn.2025-01.com.acme:db1', test: isIscsiName };
const WWPN: CellSyntax = { expected: 'a WWPN of 16 hexadecimal digits', test: isWwpn };
const PORT_NAME: CellSyntax = {
  expected: 'an iSCSI name or a WWPN',
  test: (text) => isIscsiName(text) || isWwpn(text),
};

/** The host table cells for initiator and target names, portals and WWIDs. */
export function hostCells(index: DesignIndex): readonly HostCell[] {
  return [
    ...index.all(Initiator).map((initiator): HostCell => ({
      elementId: initiator.id,
      field: 'wwn',
      row: hostRow(index.get(initiator.serverId) ?? initiator),
      ...portNameParts(initiator.wwn, PORT_NAME),
    })),
    ...index.all(SanArray).flatMap((array) => arrayCells(array, index)),
  ];
}

function arrayCells(array: SanArray, index: DesignIndex): HostCell[] {
  const target = { elementId: array.id, field: 'targetName', row: hostRow(array) };
  return [
    ...(array.transport === 'iscsi' ? [{ ...target, ...portNameParts(array.targetName, ISCSI_NAME) }] : []),
    ...index.by(SanController, 'arrayId', array.id).map((controller) => controllerCell(controller, array, index)),
    ...index.by(Lun, 'arrayId', array.id).map((lun) => lunCell(lun, array)),
  ];
}

function controllerCell(controller: SanController, array: SanArray, index: DesignIndex): HostCell {
  const cell = {
    elementId: controller.id,
    field: 'port',
    row: hostRow(controller, `${array.name}, ${controller.name}`),
  };
  if (array.transport === 'fc') return { ...cell, ...portNameParts(controller.port, WWPN) };
  const [path] = index.by(SanPath, 'controllerId', controller.id);
  const network =
    index.all(Network).find(({ cidr }) => isInSubnet(controller.port, cidr)) ??
    index.find(Network, index.find(SanSwitch, path?.switchId)?.networkId);
  const count = index.all(SanController).length + index.all(Server).length;
  return {
    ...cell,
    ...addressParts(index, network?.id, 'shared'),
    isDefault: isDefaultAddress(controller.port, count, FIRST_DEVICE),
  };
}

function lunCell(lun: Lun, array: SanArray): HostCell {
  return {
    elementId: lun.id,
    field: 'wwid',
    row: hostRow(lun, `${array.name}, ${lun.name}`),
    column: { key: 'wwid', title: 'WWID', rank: COLUMN_RANK.storageName },
    syntax: { expected: 'a WWID as scsi_id prints it', test: isWwid },
    isDefault: DEFAULT_NAME.test(lun.wwid),
  };
}

function portNameParts(name: string, syntax: CellSyntax): Pick<HostCell, 'column' | 'syntax' | 'isDefault'> {
  return { column: PORT_NAME_COLUMN, syntax, isDefault: DEFAULT_NAME.test(name) };
}
