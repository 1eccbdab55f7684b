import { defineRule } from '#core/rules/rule.ts';
import { NfsServer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/ganesha-time-too-long',
  title: 'Lease time or grace period too long for NFS-Ganesha',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the lease time to at most 120 seconds and the grace period to at most 180 seconds.',
  sources: [{ title: 'ganesha-core-config(8), Lease_Lifetime and Grace_Period' }],
  appliesTo: [NfsServer],
  check(server) {
    if (server.implementation !== 'ganesha') return [];
    const { leaseSeconds: lease = 0, graceSeconds: grace = 0 } = server;
    const said = [
      ...(lease > MAX_LEASE ? [`a lease time of ${lease} s (maximum ${MAX_LEASE})`] : []),
      ...(grace > MAX_GRACE ? [`a grace period of ${grace} s (maximum ${MAX_GRACE})`] : []),
    ];
    if (said.length === 0) return [];
    return [{ message: `${server.name} has ${said.join(' and ')}, so NFS-Ganesha does not start.` }];
  },
});

/** The limits of NFS-Ganesha 3 and 4, in seconds; later versions allow more. */
const MAX_LEASE = 120;
const MAX_GRACE = 180;
