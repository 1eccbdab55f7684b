import { patchElement } from '#core/edits/edit.ts';
import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filer, NfsServer } from '../../model/elements.ts';
import { DEFAULT_GRACE_SECONDS, type NfsHost } from '../../model/nfsHosts.ts';

export const rule = defineRule<NfsHost>({
  id: 'nas/grace-below-lease',
  title: 'Grace period shorter than the lease time',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Set the grace period to at least the lease time.',
  sources: [
    { title: 'nfs.conf(5), grace-time and lease-time' },
    {
      title: 'RFC 8881, section 8.4.2: Server Failure and Recovery',
      url: 'https://www.rfc-editor.org/rfc/rfc8881#section-8.4.2',
    },
  ],
  appliesTo: [Filer, NfsServer],
  check(host) {
    const lease = host.leaseSeconds;
    const grace = host.graceSeconds ?? (isA(NfsServer, host) ? DEFAULT_GRACE_SECONDS : undefined);
    if (grace === undefined || lease === undefined || grace >= lease) return [];
    return [
      {
        message: `${host.name} has a grace period of ${grace} s but a lease time of ${lease} s, so some clients cannot reclaim their locks in time.`,
        fix: {
          label: `Set the grace period of ${host.name} to ${lease} s`,
          edit: (design) => patchElement(design, host.id, { graceSeconds: lease }),
        },
      },
    ];
  },
});
