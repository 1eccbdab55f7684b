import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { FENCE_PLUGS } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';

export const rule = defineConflictRule({
  id: 'cluster/plug-used-twice',
  title: 'Same outlet assigned to two servers',
  severity: 'error',
  effect: 'fakes-fencing',
  remedy: 'Enter the outlets that actually power each server.',
  sources: [
    { title: 'fence_apc_snmp(8), plug' },
    { title: 'fence_virsh(8), plug' },
    { title: 'pacemaker-fenced(7), pcmk_host_map' },
  ],
  field: 'plugs',
  claims: [FENCE_PLUGS],
  scope: 'design',
  message({ name, agent }, { all, index }) {
    const plugs = [...new Set(all.map(({ own }) => own.text))].sort().join(', ');
    const serverIds = new Set(all.flatMap(({ own, other }) => [own.holder, other.holder]));
    return `${name} uses the same ${agent === 'fence_virsh' ? 'VM' : 'outlet'} (${plugs}) to fence ${formatNames([...serverIds].map((id) => index.get(id)))}.`;
  },
  reports: ({ own }, index) => !isUnderReactor(own.element, index),
});
