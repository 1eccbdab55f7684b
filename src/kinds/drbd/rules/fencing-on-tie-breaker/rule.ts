import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/fencing-on-tie-breaker',
  title: 'Loss of the tiebreaker suspends all writes',
  severity: 'error',
  remedy: 'Set fencing dont-care in the net section of each connection to the tiebreaker.',
  sources: [{ title: 'drbd.conf(5), fencing' }, { title: 'drbd-utils, crm-fence-peer.9.sh' }],
  // Every design generates these connections, so only the record of the mistake has to go.
  correct: () => ({ label: 'Exempt the tiebreaker from the fencing policy', edit: (design) => design }),
});
