import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { FENCE_ADDRESS, FENCE_HOST_NAME } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';
import { isAtTarget } from '../isAtTarget.ts';

export const rule = defineConflictRule({
  id: 'cluster/fence-device-address-taken',
  title: 'Fence device address already in use',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Enter the address of the BMC, PDU or hypervisor.',
  sources: [{ title: 'fence_ipmilan(8), ip' }, { title: 'ip-address(8)' }],
  claims: [FENCE_ADDRESS, FENCE_HOST_NAME],
  originFields: ['fence-device.ip'],
  scope: 'design',
  reports: (conflict, index) => !isAtTarget(conflict) && !isUnderReactor(conflict.own.element, index),
});
