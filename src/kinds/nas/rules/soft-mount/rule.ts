import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/soft-mount',
  title: 'Soft NFS mount',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Use a hard mount.',
  sources: [{ title: 'nfs(5), soft and hard' }],
  appliesTo: [Export],
  originFields: ['export.recovery'],
  check(element) {
    if (element.recovery === 'hard') return [];
    return [
      {
        message: `${element.name} is soft-mounted, so writes are dropped if the filer does not respond in time.`,
        fix: {
          label: `Use a hard mount for ${element.name}`,
          edit: (design) => patchElement(design, element.id, { recovery: 'hard' }),
        },
      },
    ];
  },
});
