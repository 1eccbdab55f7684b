import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { FENCE_BMC } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';

export const rule = defineConflictRule({
  id: 'cluster/bmc-used-twice',
  title: 'One BMC fences several servers',
  severity: 'error',
  effect: 'fakes-fencing',
  remedy: 'Give each server its own fence device, with the address of its own BMC.',
  sources: [{ title: 'fence_ipmilan(8), ip, ipport and target' }],
  field: 'ip',
  claims: [FENCE_BMC],
  originFields: ['fence-device.ip'],
  scope: 'design',
  reports: ({ own }, index) => !isUnderReactor(own.element, index),
  message({ name, ip }, { all, others, names, index }) {
    const serverIds = new Set(all.flatMap(({ own, other }) => [own.holder, other.holder]));
    const who = others.length === 0 ? `${name} uses` : `${name} and ${names} use`;
    return `${who} the BMC at ${ip} to fence ${formatNames([...serverIds].map((id) => index.get(id)))}, but a BMC controls only one server.`;
  },
});
