import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { hasNoAccessControl } from '../../model/services/iscsiTarget.ts';

export const rule = defineRule({
  id: 'common/iscsi-target-open',
  title: 'iSCSI target accepts any initiator',
  severity: 'warning',
  remedy: 'Enter the IQNs of the allowed initiators.',
  sources: [{ title: 'ocf_heartbeat_iSCSITarget(7)' }],
  field: 'allowedInitiators',
  appliesTo: [Service],
  check(service, { design }) {
    if (!service.anyInitiator || !hasNoAccessControl(service, design.targetOs)) return [];
    return [{ message: `${service.name} allows any initiator, so every host that reaches it can overwrite its LUNs.` }];
  },
});
