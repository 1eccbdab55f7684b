import { defineRule } from '#core/rules/rule.ts';
import { addressGestures } from '../../edits/networks/addressGestures.ts';
import { Service } from '../../model/elements/index.ts';
import { isIscsiTarget, portalAddressesOf } from '../../model/services/iscsiTarget.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { workloadOf } from '../../model/presets/workload.ts';

export const rule = defineRule({
  id: 'common/iscsi-target-incomplete',
  title: 'iSCSI target has no LUN or no portal',
  severity: 'warning',
  remedy:
    'Link the target to a block device, and colocate a virtual IPv4 address with it or set the agent parameter portals.',
  sources: [{ title: 'ocf_heartbeat_iSCSITarget(7)' }],
  appliesTo: [Service],
  check(service, { design, index }) {
    if (!isIscsiTarget(service, design.targetOs)) return [];
    const hasPortal =
      portalAddressesOf(service, index).length > 0 || 'portals' in workloadOf(service, design.targetOs).parameters;
    const noLun = { message: `${service.name} has no raw volume, so it exports no LUN.`, field: 'rawVolumes' };
    const noPortal = {
      message: `${service.name} has no virtual IPv4 address, so the cluster configures no portal for it.`,
      gestures: addressGestures(service),
    };
    return [...(rawStorageOf(service).length > 0 ? [] : [noLun]), ...(hasPortal ? [] : [noPortal])];
  },
});
