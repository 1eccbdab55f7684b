import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/io-error-passed-on',
  title: 'Failed disk remains attached',
  severity: 'info',
  remedy: 'Set the I/O error policy to detach the disk (on-io-error detach).',
  sources: [
    {
      title: "DRBD user's guide, configuring I/O error handling strategies",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configure-io-error-behavior',
    },
    { title: 'drbd.conf(5), on-io-error' },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.onIoError'],
  check(resource) {
    if (resource.onIoError !== 'pass_on') return [];
    return [
      {
        message: `${resource.name} keeps a failed disk attached (pass_on). If no peer is connected, I/O errors reach the filesystem.`,
        fix: {
          label: `Set the I/O error policy of ${resource.name} to detach`,
          edit: (design) => patchElement(design, resource.id, { onIoError: 'detach' }),
        },
      },
    ];
  },
});
