import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { serviceTexts } from '../../model/services/serviceTexts.ts';

export const rule = defineRule({
  id: 'common/ldap-instance-name-malformed',
  title: 'Invalid LDAP instance name',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enter an instance name of at most 80 letters, digits, _ and -, without the prefix slapd-.',
  sources: [{ title: '389 Directory Server, lib389/instance/setup.py' }],
  appliesTo: [Service],
  check(service, { index }) {
    if (service.role !== 'ldap') return [];
    return serviceTexts(service, index.design.targetOs)
      .filter(({ field }) => field === 'instanceName')
      .flatMap((text) => reportMalformed({ ...text, owner: service, index }));
  },
});
