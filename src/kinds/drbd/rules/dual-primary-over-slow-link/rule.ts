import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { replicationNetworks } from '../../model/replicationNetworks.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

/** The longest acceptable round-trip time in milliseconds; a rule of thumb. Each DLM lock and each protocol C write waits for a round trip. */
const LONGEST = 2;

export const rule = defineRule({
  id: 'drbd/dual-primary-over-slow-link',
  title: 'Dual-primary over a high-latency link',
  severity: 'warning',
  remedy: 'Make the resource single-primary, and use asynchronous replication to a remote site.',
  sources: [
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
    { title: 'dlm_controld(8)' },
  ],
  appliesTo: [Resource],
  check(resource, context) {
    const { index } = context;
    if (!runsDualPrimary(resource, context)) return [];
    const slow = replicationNetworks(resource, index).filter(
      ({ roundTrip }) => roundTrip !== undefined && roundTrip > LONGEST,
    );
    if (slow.length === 0) return [];
    const longest = Math.max(...slow.map(({ roundTrip }) => roundTrip ?? 0));
    return [
      {
        message: `${resource.name} is dual-primary over ${formatNames(slow)}, where every write and lock request can take ${longest} milliseconds.`,
        related: slow.map(({ id }) => id),
      },
    ];
  },
});
