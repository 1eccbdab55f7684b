import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

/** The lowest c-max-rate that DRBD 8.4 accepts, in KiB/s (drbdsetup-84(8), c-max-rate). */
const LEAST_MAX_RATE = 250;

export const rule = defineRule({
  id: 'drbd/setting-needs-drbd-9',
  title: 'Setting requires DRBD 9',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Clear the setting, or use DRBD 9 for the resource.',
  sources: [{ title: 'drbdsetup-84(8), rr-conflict' }, { title: 'drbdsetup-84(8), c-max-rate' }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.generation'],
  check(resource) {
    if (resource.generation !== '8.4') return [];
    const refused = refusedBy84(resource);
    if (refused.length === 0) return [];
    const names = refused.map(({ option, value }) => `${option} ${value}`).join(' and ');
    return [
      {
        message: `${resource.name} uses DRBD 8.4 with ${names}, which only DRBD 9 supports.`,
        fix: {
          label: `Clear ${names} in ${resource.name}`,
          edit: (design) =>
            refused.reduce((edited, { field }) => patchElement(edited, resource.id, { [field]: undefined }), design),
        },
      },
    ];
  },
});

interface Setting {
  readonly field: keyof Resource;
  readonly option: string;
  readonly value: string | number;
}

function refusedBy84({ rrConflict, cMaxRate }: Resource): readonly Setting[] {
  return [
    ...(rrConflict === 'retry-connect' || rrConflict === 'auto-discard'
      ? [{ field: 'rrConflict', option: 'rr-conflict', value: rrConflict } as const]
      : []),
    ...(cMaxRate !== undefined && cMaxRate < LEAST_MAX_RATE
      ? [{ field: 'cMaxRate', option: 'c-max-rate', value: cMaxRate } as const]
      : []),
  ];
}
