import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Site } from '../../model/elements/index.ts';
import { LOCATION_RANK } from '../../model/servers/failureDomains.ts';

export const rule = defineRule({
  id: 'common/place-inside-smaller',
  title: 'Invalid nesting of sites, rooms and racks',
  severity: 'warning',
  remedy: 'Move the inner location out of the outer one, or correct its type.',
  sources: [{ title: 'Quorate: racks are located in rooms, and rooms in sites' }],
  appliesTo: [Site],
  check(site, { index }) {
    const around = index.find(Site, site.siteId);
    if (!around || LOCATION_RANK[around.scale] > LOCATION_RANK[site.scale]) return [];
    return [
      {
        message: `${site.name} is a ${site.scale} but is located in ${around.name}, which is ${around.scale === site.scale ? 'also' : 'only'} a ${around.scale}.`,
        related: [around.id],
        fix: {
          label: `Move ${site.name} out of ${around.name}`,
          edit: (design) => patchElement(design, site.id, { siteId: undefined }),
        },
      },
    ];
  },
});
