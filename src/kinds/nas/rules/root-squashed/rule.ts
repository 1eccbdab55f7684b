import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';
import { rootServicesOn } from '../../model/rootServices.ts';

export const rule = defineRule({
  id: 'nas/root-squashed',
  title: 'Root squashing blocks a service that starts as root',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'related',
  remedy: 'Export the directory with no_root_squash, and only to the servers that run the service.',
  sources: [{ title: 'exports(5), root_squash' }, { title: 'Postfix, master(8)' }],
  appliesTo: [Export],
  originFields: ['export.rootSquash'],
  check(element, { index }) {
    if (element.rootSquash === 'no_root_squash') return [];
    const services = rootServicesOn(element, index);
    if (services.length === 0) return [];
    return [
      {
        message: `${element.name} maps root to the user nobody, which blocks services that start as root: ${services.map(({ name }) => name).join(', ')}.`,
        related: services.map(({ id }) => id).sort(),
        fix: {
          label: `Disable root squashing on ${element.name}`,
          edit: (design) => patchElement(design, element.id, { rootSquash: 'no_root_squash' }),
        },
      },
    ];
  },
});
