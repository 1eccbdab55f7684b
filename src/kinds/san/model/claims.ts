import { defineClaim, type Claim, type ClaimType } from '#core/claims/claim.ts';
import { memoizeText } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { DEVICES, FloatingAddress, IP_ADDRESSES, PORT_NAMES, Service, VOLUME_GROUPS } from '#kinds/common/index.ts';
import { backstoreOf } from './backstoreOf.ts';
import { Initiator, Lun, SanArray, SanController, SanSwitch } from './elements.ts';
import { isWildcardPortal } from './isWildcardPortal.ts';
import { isWwpn } from './isWwpn.ts';
import { lunDevice } from './lunDevice.ts';
import { initiatorsOf, lunNumberFor } from './sanPaths.ts';
import { wwidOf } from './wwidOf.ts';

export const TARGET_NAME = defineClaim({
  type: SanArray,
  namespace: PORT_NAMES,
  field: 'targetName',
  valuesOf: ({ transport, targetName }) => (transport === 'iscsi' ? [targetName] : []),
  tolerates: isDrawnTwice,
});

export const PORTAL_ADDRESS = defineClaim({
  type: SanController,
  namespace: IP_ADDRESSES,
  field: 'port',
  valuesOf: ({ port }) => (isWildcardPortal(port) || isWwpn(port) ? [] : [port.replace(/^([\d.]+):3260$/, '$1')]),
  tolerates: ({ arrayId }, other, index) => isDrawnTwice(index.find(SanArray, arrayId), other),
});

/** A Linux pair can be in a design both as a cluster with an iSCSI target, and as the array that its initiators see. */
function isDrawnTwice(array: SanArray | undefined, { element }: Claim): boolean {
  const mayBePair = array?.platform === 'linux-pair' || (array?.imported !== undefined && array.platform === undefined);
  return mayBePair && (isA(FloatingAddress, element) || isA(Service, element));
}

export const CONTROLLER_WWPN = defineClaim({
  type: SanController,
  namespace: PORT_NAMES,
  field: 'port',
  valuesOf: ({ port }) => (isWwpn(port) ? [port] : []),
});

export const INITIATOR_NAME = defineClaim({ type: Initiator, namespace: PORT_NAMES, field: 'wwn' });

export const FABRIC_NETWORK = defineClaim({
  type: SanSwitch,
  namespace: { label: 'network' },
  valuesOf: ({ networkId = '' }) => [networkId],
});

export const LUN_NUMBER = defineClaim({
  type: Lun,
  namespace: { label: 'LUN number' },
  field: 'number',
  scopesOf: ({ arrayId }) => [arrayId],
});

export const MAPPED_NUMBERS = defineClaim({
  type: Lun,
  namespace: { label: 'LUN number' },
  valuesOf: (lun) => lun.initiatorIds.map((id) => `${id} ${lunNumberFor(lun, id)}`),
  scopesOf: ({ arrayId }) => [arrayId],
});

export const LUN_WWID = defineClaim({
  type: Lun,
  namespace: { label: 'WWID', keyOf: memoizeText((wwid) => wwidOf({ wwid }).toLowerCase()) },
  field: 'wwid',
});

/** A Linux target sees the alias too, as the name of the backstore. */
export const LUN_ALIAS = defineClaim({
  type: Lun,
  namespace: { label: 'alias' },
  field: 'alias',
  scopesOf: (lun, index) => [
    index.find(SanArray, lun.arrayId)?.platform === 'linux-host' ? lun.arrayId : lun.id,
    ...mappedServers(lun, index),
  ],
  isAllocatedGlobally: true,
});

export const LUN_VOLUME_GROUP = defineClaim({
  type: Lun,
  namespace: VOLUME_GROUPS,
  field: 'volumeGroup',
  scopesOf: (lun, index) => [lun.id, ...mappedServers(lun, index)],
  isAllocatedGlobally: true,
});

const WWID_PREFIXES = ['mapper/', 'disk/by-id/scsi-', 'disk/by-id/dm-uuid-mpath-'];

const LUN_DEVICES = defineClaim({
  type: Lun,
  namespace: DEVICES,
  valuesOf: (lun, index) =>
    [
      lunDevice(lun, index) ?? '',
      ...(lun.wwid === '' ? [] : WWID_PREFIXES.map((prefix) => `/dev/${prefix}${wwidOf(lun)}`)),
    ].map((text) => ({ text, holder: 'SAN' })),
  scopesOf: mappedServers,
  hasPrecedence: true,
});

export const LUN_BACKSTORE = defineClaim({
  type: Lun,
  namespace: DEVICES,
  field: 'targetDevice',
  valuesOf: (lun, index) => (index.find(SanArray, lun.arrayId)?.platform === 'linux-host' ? [backstoreOf(lun)] : []),
  scopesOf: ({ arrayId }) => [arrayId],
});

function mappedServers(lun: Lun, index: DesignIndex): readonly ElementId[] {
  return [...new Set(initiatorsOf(index, lun).map(({ serverId }) => serverId))];
}

export const claims: readonly ClaimType[] = [
  TARGET_NAME,
  PORTAL_ADDRESS,
  CONTROLLER_WWPN,
  INITIATOR_NAME,
  FABRIC_NETWORK,
  LUN_NUMBER,
  MAPPED_NUMBERS,
  LUN_WWID,
  LUN_ALIAS,
  LUN_VOLUME_GROUP,
  LUN_DEVICES,
  LUN_BACKSTORE,
];
