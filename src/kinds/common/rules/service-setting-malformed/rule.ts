import { reportMalformed } from '../../../../core/rules/reportMalformed.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { serviceTexts } from '../../model/serviceTexts.ts';

export const rule = defineRule({
  id: 'common/service-setting-malformed',
  title: 'Invalid unit, agent or other service setting',
  severity: 'error',
  remedy: 'Correct the value, or clear it to use the default. A custom service needs a systemd unit or an OCF agent.',
  sources: [{ title: 'systemd.unit(5)' }, { title: 'Pacemaker Explained, resource standards' }],
  appliesTo: [Service],
  check(service, { index }) {
    // The LDAP instance name has its own rule.
    return serviceTexts(service, index.design.targetOs)
      .filter(({ field }) => field !== 'instanceName' || service.role !== 'ldap')
      .flatMap((text) => reportMalformed({ ...text, owner: service, index }));
  },
});
