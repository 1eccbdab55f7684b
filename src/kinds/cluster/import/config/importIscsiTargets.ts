import { groupBy } from '#core/model/groupBy.ts';
import { isIpv4 } from '#core/network/isIpAddress.ts';
import { isLioName } from '#core/network/isIscsiName.ts';
import { settingOf } from '#formats/config/source.ts';
import { kindOf, parameterOf, virtualAddressOf } from '#formats/pacemaker/agents.ts';
import { printAgent } from '#formats/pacemaker/cib.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Device } from '#kinds/common/import/config/devices.ts';
import { ISCSI_PORT, type Server, type Service } from '#kinds/common/index.ts';
import { checkPromotionConstraints } from './checkConstraints.ts';
import type { ClusterScope } from './clusterScope.ts';
import { isBlockDevice, resolveDevice } from './resolveDevices.ts';
import type { Family } from './resourceGraph.ts';

/** The maximum values that a design can store. */
const MAX_UNITS = 50;
const MAX_LUN = 255;
const MAX_INITIATORS = 100;
const MAX_ADDRESSES = 20;

/** The resources that together become one iSCSI target service. */
export interface IscsiTarget {
  readonly family: Family;
  readonly units: readonly { readonly primitive: Primitive; readonly lun: number; readonly device: Device }[];
  readonly portBlocks: readonly Primitive[];
  /** The iSCSITarget primitive without the parameters that are stored in fields of the service. */
  readonly remainder: Primitive;
}

/** Finds the LIO targets in a resource family that export block devices. Other targets and LUNs become custom services. */
export function findIscsiTargets(
  scope: ClusterScope,
  family: Family,
  servers: readonly Server[],
): ReadonlyMap<Primitive, IscsiTarget> {
  const ofType = (type: string): readonly Primitive[] =>
    family.clone ? [] : family.primitives.filter(({ agent }) => printAgent(agent) === `ocf:heartbeat:${type}`);
  const byIqn = groupBy(ofType('iSCSITarget').filter(usesLio), (one) => parameterOf(one, 'iqn') ?? '');
  if (byIqn.size === 0) return new Map();
  const unitsByIqn = groupBy(ofType('iSCSILogicalUnit').filter(usesLio), (one) => parameterOf(one, 'target_iqn'));
  const addresses = family.primitives
    .flatMap((one) => (kindOf(one) === 'address' ? (virtualAddressOf(one)?.ip ?? []) : []))
    .filter(isIpv4)
    .slice(0, MAX_ADDRESSES);
  const portals = addresses.map((ip) => `${ip}:${ISCSI_PORT}`).join(' ');
  const portBlocks = byIqn.size === 1 ? portBlocksOf(ofType('portblock'), addresses) : [];
  return new Map(
    [...byIqn].flatMap(([iqn, [target]]) => {
      const candidates = isLioName(iqn) ? (unitsByIqn.get(iqn) ?? []) : [];
      const units = [...groupBy(candidates, lunOf)].slice(0, MAX_UNITS).flatMap(([lun, [primitive]]) => {
        const path = parameterOf(primitive, 'path') ?? '';
        const device =
          lun <= MAX_LUN && isBlockDevice(path)
            ? resolveDevice(scope, path, { primitive, family, servers })
            : undefined;
        return device ? [{ primitive, lun, device }] : [];
      });
      const parameters = target.parameters.filter(
        ({ name, value }) =>
          name !== 'iqn' &&
          !(name === 'allowed_initiators' && initiatorsOf(target)) &&
          !(name === 'portals' && value === portals),
      );
      return units.length > 0 ? [[target, { family, units, portBlocks, remainder: { ...target, parameters } }]] : [];
    }),
  );
}

/** Sets the fields that only an iSCSI target has. */
export function completeIscsiTarget(
  scope: ClusterScope,
  service: Service,
  [primitive, { family, units, portBlocks }]: readonly [Primitive, IscsiTarget],
  servers: readonly Server[],
): void {
  const { draft, storage } = scope;
  const atOf = (name: string): Primitive['at'] => settingOf(primitive.parameters, name)?.at ?? primitive.at;
  draft.set(service, 'iqn', parameterOf(primitive, 'iqn'), atOf('iqn'));
  const initiators = initiatorsOf(primitive);
  if (initiators) draft.set(service, 'allowedInitiators', initiators, atOf('allowed_initiators'));
  else if (!parameterOf(primitive, 'allowed_initiators') && !parameterOf(primitive, 'incoming_username'))
    draft.set(service, 'anyInitiator', true, primitive.at);
  if (portBlocks[0]) draft.set(service, 'blocksPort', true, portBlocks[0].at);
  const rows = units.map(({ lun, device: { storage, logicalVolume } }) => ({
    storageId: storage.id,
    ...(logicalVolume !== undefined && { logicalVolume }),
    lun,
  }));
  draft.set(service, 'rawVolumes', rows, (units[0]?.primitive ?? primitive).at);
  for (const unit of units) {
    storage.connect(unit.device.storage, servers, unit.primitive.at);
    checkPromotionConstraints(scope, { primitive: unit.primitive, family }, service, unit.device.storage.id);
  }
}

/** Without the `implementation` parameter, the agent uses the installed target software: LIO on every target OS. */
function usesLio(primitive: Primitive): boolean {
  return (parameterOf(primitive, 'implementation') ?? 'lio-t') === 'lio-t';
}

function lunOf(primitive: Primitive): number {
  const text = parameterOf(primitive, 'lun') ?? '';
  return /^(?:0|[1-9]\d{0,2})$/.test(text) ? Number(text) : Infinity;
}

/** The target's allowed initiators. Undefined if the service's field cannot store them. */
function initiatorsOf(target: Primitive): string[] | undefined {
  const names = parameterOf(target, 'allowed_initiators')?.split(/\s+/).filter(Boolean) ?? [];
  return names.length > 0 && names.length <= MAX_INITIATORS && names.every(isLioName) ? names : undefined;
}

/** The resources that block and unblock the iSCSI port, if each address has both. */
function portBlocksOf(candidates: readonly Primitive[], addresses: readonly string[]): readonly Primitive[] {
  const byRule = groupBy(candidates, (one) =>
    ['action', 'ip', 'portno'].map((name) => parameterOf(one, name)).join(' '),
  );
  const found = addresses.flatMap((ip) =>
    ['block', 'unblock'].flatMap((action) => byRule.get(`${action} ${ip} ${ISCSI_PORT}`)?.[0] ?? []),
  );
  return found.length === 2 * addresses.length ? found : [];
}
