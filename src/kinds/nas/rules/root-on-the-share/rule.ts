import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';
import { rootServicesOn } from '../../model/rootServices.ts';

export const rule = defineRule({
  id: 'nas/root-on-the-share',
  title: 'Root squashing is disabled',
  severity: 'warning',
  remedy: 'Export the directory with root_squash.',
  sources: [{ title: 'exports(5), no_root_squash' }],
  appliesTo: [Export],
  originFields: ['export.rootSquash'],
  check(element, { index }) {
    if (element.rootSquash === 'root_squash' || rootServicesOn(element, index).length > 0) return [];
    return [
      {
        message: `${element.name} grants root access to the root user of every client.`,
        fix: {
          label: `Enable root squashing on ${element.name}`,
          edit: (design) => patchElement(design, element.id, { rootSquash: 'root_squash' }),
        },
      },
    ];
  },
});
