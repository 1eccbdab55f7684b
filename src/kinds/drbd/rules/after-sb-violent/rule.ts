import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

/** Policies that change data on an active primary: field, option and value. */
const VIOLENT = [
  ['afterSb1pri', 'after-sb-1pri', 'violently-as0p'],
  ['afterSb2pri', 'after-sb-2pri', 'violently-as0p'],
  ['rrConflict', 'rr-conflict', 'violently'],
] as const;

export const rule = defineRule({
  id: 'drbd/after-sb-violent',
  title: 'Resync can overwrite a mounted primary',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Set the policy to disconnect and resolve conflicts manually.',
  sources: [
    { title: 'drbd.conf(5), after-sb-1pri: violently-as0p' },
    { title: 'drbd.conf(5), rr-conflict: violently' },
  ],
  appliesTo: [Resource],
  check(resource) {
    const violent = VIOLENT.filter(([field, , value]) => resource[field] === value);
    if (violent.length === 0) return [];
    const options = violent.map(([, option, value]) => `${option} ${value}`).join(' and ');
    return [
      {
        message: `${resource.name} sets ${options}, so a resync can overwrite the data of a primary while it is mounted.`,
        fix: {
          label: `Use manual split-brain recovery for ${resource.name}`,
          edit: (design) =>
            patchElement(design, resource.id, Object.fromEntries(violent.map(([field]) => [field, 'disconnect']))),
        },
      },
    ];
  },
});
