import { identify } from '#core/model/identifiers.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { needsPseudoPortStatus } from '../model/system/agentFaults.ts';
import type { Service } from '../model/elements/index.ts';
import { ISCSI_PORT, logicalUnitsOf, portalAddressesOf } from '../model/services/iscsiTarget.ts';
import { GROUP_RANK } from '../model/services/managedIds.ts';
import { serialNumberOf } from '../model/services/serialNumberOf.ts';

/**
 * The resources of an iSCSI service: target, LUNs and port blocks. Target and LUNs start before the virtual IP address and stop after it, because
 * an initiator that reached a target without LUNs would get I/O errors instead of waiting.
 */
export function manageIscsiTarget(
  base: ManagedResource,
  service: Service,
  paths: PathContext,
  unique: (id: string) => string,
): readonly [ManagedResource, ...ManagedResource[]] {
  if (base.form.type !== 'member') return [base];
  const { group } = base.form;
  const addresses = portalAddressesOf(service, paths.index);
  // If a group has several targets, keep each target's resources together, in service order.
  const offset = (base.form.rank - GROUP_RANK.service) / 2;
  const portals = addresses.map((ip) => `${ip}:${ISCSI_PORT}`).join(' ');
  const target: ManagedResource = {
    ...base,
    parameters: { ...(portals !== '' && { portals }), ...base.parameters },
    form: { type: 'member', group, rank: GROUP_RANK.share + offset },
  };
  const partOf = (
    part: string,
    key: string,
    type: string,
    rank: number,
  ): Omit<ManagedResource, 'parameters' | 'title'> => ({
    ...identify(paths.index, [service], `resource:${key}`, unique(`${base.id}_${part}`)),
    part,
    agent: { standard: 'ocf', provider: 'heartbeat', type },
    operations: base.operations,
    omitsOperations: true,
    form: { type: 'member', group, rank },
    serverIds: base.serverIds,
    prefersFirst: base.prefersFirst,
    needs: [],
    elementIds: base.elementIds,
    isAuxiliary: true,
  });
  const { iqn = '', implementation = '' } = target.parameters;
  const units = logicalUnitsOf(service, paths).map(({ lun, device }) => ({
    ...partOf(`lun${lun}`, `lun${lun}`, 'iSCSILogicalUnit', GROUP_RANK.share + offset + 0.25),
    parameters: {
      implementation,
      target_iqn: iqn,
      lun: String(lun),
      path: device,
      scsi_sn: serialNumberOf(service, { lun, device }, paths.index).id,
    },
    title: `LUN ${lun} of ${service.name}`,
  }));
  const statusCheck = needsPseudoPortStatus(paths.index.design.targetOs) && { status_check: 'pseudo' };
  const blocks = (service.blocksPort === true ? addresses : []).flatMap((ip, at) =>
    PORT_ACTIONS.map(({ action, rank, title }) => ({
      ...partOf(`${action}${at === 0 ? '' : at + 1}`, `${action} ${ip}`, 'portblock', rank),
      parameters: { action, ip, portno: String(ISCSI_PORT), protocol: 'tcp', ...statusCheck },
      title: `${title} ${ip}:${ISCSI_PORT}`,
    })),
  );
  return [target, ...units, ...blocks];
}

const PORT_ACTIONS = [
  { action: 'block', rank: GROUP_RANK.share - 1, title: 'Block of' },
  { action: 'unblock', rank: GROUP_RANK.notice, title: 'Release of' },
] as const;
