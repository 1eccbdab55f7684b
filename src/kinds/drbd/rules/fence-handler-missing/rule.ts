import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { reportHandlers } from '../reportHandlers.ts';

export const rule = defineFileRule({
  id: 'drbd/fence-handler-missing',
  title: 'Fencing policy without a matching handler',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Set fence-peer to crm-fence-peer.9.sh for DRBD 9, or to crm-fence-peer.sh for DRBD 8.4.',
  sources: [
    { title: 'drbd.conf(5), fencing' },
    { title: "DRBD user's guide, Integrating DRBD with Pacemaker clusters" },
  ],
  // Every design generates the handlers, so only the record of the mistake has to go.
  correct: () => ({ label: 'Use the standard fence handlers', edit: (design) => design }),
  checkTyped: (element) =>
    reportHandlers(element, ({ generation }) => [
      [
        /^fence-peer=\s*(?:(?:\/usr)?(?:\/bin\/)?(?:true|false)|exit \d+)?\s*$/,
        'This handler does not fence the peer.',
      ],
      [
        generation === '9' ? /^fence-peer=.*crm-fence-peer\.sh/ : /^fence-peer=.*crm-fence-peer\.9\.sh/,
        `This handler does not work with DRBD ${generation}.`,
      ],
    ]),
});
