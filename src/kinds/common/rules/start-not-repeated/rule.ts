import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { staleLocksOf } from '../../model/services/staleLocks.ts';

export const rule = defineRule({
  id: 'common/start-not-repeated',
  title: 'A start that fails on stale locks is not repeated',
  severity: 'warning',
  remedy: 'Set the meta attribute failure-timeout to the lease time of the storage.',
  sources: [{ title: 'Pacemaker Explained, resource options' }],
  appliesTo: [Service],
  check(service, { paths }) {
    const { retrySeconds, ownRetrySeconds } = staleLocksOf(service, paths) ?? {};
    if (retrySeconds === undefined || ownRetrySeconds !== 0) return [];
    const metaOptions = service.metaOptions?.map((option) =>
      option.name === 'failure-timeout' ? { ...option, value: `${retrySeconds}s` } : option,
    );
    return [
      {
        message: `${service.name} can fail to start on the locks of a dead host, and its failure-timeout is disabled. It then stays stopped until an administrator cleans up the failure.`,
        fix: {
          label: `Repeat a failed start of ${service.name} after ${retrySeconds} seconds`,
          edit: (design) => patchElement(design, service.id, { metaOptions }),
        },
      },
    ];
  },
});
