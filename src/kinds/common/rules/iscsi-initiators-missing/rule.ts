import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { hasNoAccessControl } from '../../model/services/iscsiTarget.ts';

export const rule = defineRule({
  id: 'common/iscsi-initiators-missing',
  title: 'iSCSI target has no allowed initiators',
  severity: 'error',
  remedy: 'Enter the IQNs of the allowed initiators, or turn on “Allow any initiator”.',
  sources: [{ title: 'ocf_heartbeat_iSCSITarget(7)' }],
  field: 'allowedInitiators',
  appliesTo: [Service],
  check(service, { design }) {
    if (service.anyInitiator || !hasNoAccessControl(service, design.targetOs)) return [];
    return [{ message: `${service.name} has no allowed initiators.`, isMissingValue: true }];
  },
});
