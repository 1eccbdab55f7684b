import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { stopResources } from '../stopResources.ts';

export const rule = defineFileRule({
  id: 'cluster/agent-parameter-missing',
  title: 'Required agent parameter is missing',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the parameter, or correct its spelling. Then import the files again, or waive this finding.',
  sources: [{ title: 'ocf_linbit_drbd(7)' }, { title: 'ocf_heartbeat_Filesystem(7)' }],
  effectOf: stopResources,
});
