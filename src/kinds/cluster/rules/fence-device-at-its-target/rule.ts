import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { FENCE_ADDRESS, FENCE_HOST_NAME } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';
import { isAtTarget } from '../isAtTarget.ts';

export const rule = defineConflictRule({
  id: 'cluster/fence-device-at-its-target',
  title: 'Fence device uses the address of its target',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Enter the address of the BMC, PDU or hypervisor.',
  sources: [
    { title: 'fence_ipmilan(8), ip' },
    {
      title: 'Clusters from Scratch, fencing',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/fencing.html',
    },
  ],
  field: 'ip',
  claims: [FENCE_ADDRESS, FENCE_HOST_NAME],
  reports: (conflict, index) => isAtTarget(conflict) && !isUnderReactor(conflict.own.element, index),
  message: ({ name, ip }, { names }) => `${name} has the address ${ip}, which belongs to its target ${names}.`,
});
