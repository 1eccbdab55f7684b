import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { reportHandlers } from '../reportHandlers.ts';

export const rule = defineFileRule({
  id: 'drbd/unfence-handler-missing',
  title: 'No handler removes the fencing constraint',
  severity: 'warning',
  remedy:
    'Set unfence-peer to crm-unfence-peer.9.sh for DRBD 9, or after-resync-target to crm-unfence-peer.sh for DRBD 8.4.',
  sources: [{ title: "DRBD user's guide, Integrating DRBD with Pacemaker clusters" }],
  // Every design generates the handlers, so only the record of the mistake has to go.
  correct: () => ({ label: 'Use the standard fence handlers', edit: (design) => design }),
  checkTyped: (element) =>
    reportHandlers(element, ({ generation, extraOptions = [] }) => {
      const hasOwnFencing = extraOptions.some(
        ({ name, value }) => name === 'fence-peer' && !value.includes('crm-fence-peer'),
      );
      if (hasOwnFencing || extraOptions.some(({ value }) => value.includes('crm-unfence-peer'))) return [];
      const replaced = generation === '9' ? /^unfence-peer=/ : /^after-resync-target=/;
      return [
        [replaced, 'It replaces the handler that removes the fencing constraint, so the peer is never promoted again.'],
      ];
    }),
});
