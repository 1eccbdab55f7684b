import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { isIscsiTarget } from '../../model/services/iscsiTarget.ts';
import { workloadOf } from '../../model/presets/workload.ts';

export const rule = defineRule({
  id: 'common/iscsi-target-open',
  title: 'iSCSI target accepts any initiator',
  severity: 'warning',
  remedy: 'Enter the IQNs of the allowed initiators.',
  sources: [{ title: 'ocf_heartbeat_iSCSITarget(7)' }],
  field: 'allowedInitiators',
  appliesTo: [Service],
  check(service, { design }) {
    if (!isIscsiTarget(service, design.targetOs)) return [];
    const { parameters } = workloadOf(service, design.targetOs);
    if (parameters['allowed_initiators'] || parameters['incoming_username']) return [];
    return [
      { message: `${service.name} has no allowed initiators, so every host that reaches it can overwrite its LUNs.` },
    ];
  },
});
