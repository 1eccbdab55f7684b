import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { RESOURCE_PORT } from '../../model/claims.ts';
import { Resource } from '../../model/elements.ts';

/** The start of the conventional DRBD port range (DRBD user's guide, preparing your network configuration). */
const FIRST_PORT = 7_788;

export const rule = defineRule({
  id: 'drbd/port-below-convention',
  title: 'Port below the conventional DRBD range',
  severity: 'info',
  remedy: 'Use port 7788 or higher, and open it in both directions in the firewalls.',
  sources: [
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.port'],
  check(resource, { index }) {
    if (resource.port >= FIRST_PORT) return [];
    return [
      {
        message: `${resource.name} replicates over TCP port ${resource.port}, but DRBD conventionally uses ports from ${FIRST_PORT} upward.`,
        fix: {
          label: `Move ${resource.name} to an unused port from ${FIRST_PORT} upward`,
          edit: takeFreeNumber(resource, RESOURCE_PORT, [FIRST_PORT, 65_535], index),
        },
      },
    ];
  },
});
